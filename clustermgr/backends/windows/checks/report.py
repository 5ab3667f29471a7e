"""Tests all nodes: one at a time until the password has been accepted, then a few at a time."""

import asyncio
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace

from clustermgr.backends.windows.checks import findings
from clustermgr.backends.windows.checks.contacts import contacts, obstacle
from clustermgr.backends.windows.checks.findings import LOGON, POWERSHELL, REACH
from clustermgr.backends.windows.checks.membership import membership
from clustermgr.backends.windows.checks.reading import ReadAccessTest
from clustermgr.backends.windows.options import Address, Settings
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.remoting.session import short_session
from clusters.contract.access_checks import AccessFinding, AccessVerdict, Secrets
from clusters.contract.member_checks import Member, MemberReport, NodeContact
from clusters.domain.messages import say
from clusters.domain.states import NodeState

AT_A_TIME = 6
MAX_SECONDS = 120
REFUSED = "windows-password-refused"


async def report(settings: Settings, secrets: Secrets) -> MemberReport:
    """Return the results for the nodes with an address, and a warning for each member without one."""
    tests = NodeTests(settings, secrets, await contacts(settings))
    with suppress(TimeoutError):
        async with asyncio.timeout(MAX_SECONDS):
            await tests.run()
    snapshot = tests.reading.snapshot
    members = {member.name.casefold(): member for member in membership(snapshot).members} if snapshot else {}
    results = {name: _judged(tests.results(name), members.pop(name.casefold(), None)) for name in tests.found}
    for member in members.values():
        no_address = AccessFinding(REACH, AccessVerdict.WARNING, say("check-address-missing", node=member.name))
        results[member.name] = findings.complete([no_address])
    return MemberReport(results, tests.is_refused)


class NodeTests:
    """One run of the tests. `found` has the results so far, by node."""

    def __init__(self, settings: Settings, secrets: Secrets, responses: Mapping[str, NodeContact]) -> None:
        self.reading = ReadAccessTest(settings)
        self.found = {address.name: _before_logon(responses[address.name], address) for address in settings.nodes}
        self.is_refused = False
        self._account = Account(settings, secrets)
        self._waiting = [address for address in settings.nodes if not obstacle(responses[address.name], address)]
        self._is_accepted = False

    async def run(self) -> None:
        queue = iter(tuple(self._waiting))
        while not self._is_accepted and (address := next(queue, None)):
            await self._test(address)
        await asyncio.gather(*(self._work(queue) for _ in range(AT_A_TIME)))

    def results(self, node: str) -> tuple[AccessFinding, ...]:
        """Return the results of a node. If time ran out, the first test without a result has failed."""
        results = list(findings.complete(self.found[node]))
        if not self.is_refused and any(address.name == node for address in self._waiting):
            late = next((result for result in results[2:] if result.verdict is AccessVerdict.SKIPPED), results[0])
            results.append(
                AccessFinding(late.check, AccessVerdict.FAILED, say("check-too-slow", node=node, seconds=MAX_SECONDS))
            )
        return findings.complete(results)

    async def _work(self, queue: Iterator[Address]) -> None:
        for address in queue:
            await self._test(address)

    async def _test(self, address: Address) -> None:
        if self.is_refused:
            return
        found = self.found[address.name]
        try:
            async with short_session(address, self._account) as session:
                self._is_accepted = True
                found += (AccessFinding(LOGON, AccessVerdict.WELL), _powershell(session.powershell))
                async for finding in self.reading.findings(session):
                    found.append(finding)
        except RemotingError as error:
            *passed, failed = findings.up_to(error.message)
            found += (*(finding for finding in passed if finding.check == LOGON), failed)
            self._is_accepted |= failed.check == POWERSHELL
        self.is_refused |= any(finding.message.code == REFUSED for finding in found)
        self._waiting.remove(address)


def _before_logon(contact: NodeContact, address: Address) -> list[AccessFinding]:
    if reason := obstacle(contact, address):
        return findings.up_to(reason)
    return [AccessFinding(REACH, AccessVerdict.WELL), findings.of_certificate(contact.certificate, address.name)]


def _powershell(version: str) -> AccessFinding:
    passed = AccessFinding(POWERSHELL, AccessVerdict.WELL)
    short = ".".join(version.split(".")[:2])
    return replace(passed, message=say("check-powershell-version", version=short)) if version else passed


def _judged(results: tuple[AccessFinding, ...], member: Member | None) -> tuple[AccessFinding, ...]:
    """Return the results without failures that do not keep the console from reading this member through the others."""
    failed = next((result for result in results if result.verdict is AccessVerdict.FAILED), None)
    if member is None or failed is None:
        return results
    if failed.message.code == "windows-name-unknown":
        return findings.complete([*results, replace(failed, verdict=AccessVerdict.WARNING)])
    is_expected = failed.check == REACH or failed.message.code == "windows-cluster-service-stopped"
    if member.state is NodeState.DOWN and is_expected:
        down = AccessFinding(failed.check, AccessVerdict.WARNING, say("check-node-down", node=member.name))
        return findings.complete([*results, down])
    return results
