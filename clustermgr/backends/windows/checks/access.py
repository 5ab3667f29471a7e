"""The checks of a Windows cluster, as the wizard, the Connection page and `addcluster` use them."""

import asyncio
from collections.abc import Mapping

from clustermgr.backends.windows.checks.completeness import LIMIT_SECONDS
from clustermgr.backends.windows.checks.contacts import contacts, obstacle
from clustermgr.backends.windows.checks.membership import membership
from clustermgr.backends.windows.checks.reading import ReadAccessTest
from clustermgr.backends.windows.checks.report import MAX_SECONDS, REFUSED, report
from clustermgr.backends.windows.options import Address, Settings, parse_options
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.account import Account, is_kerberos_installed
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.remoting.session import short_session
from clusters.contract.access_checks import AccessFinding, HostKey, Options, Secrets
from clusters.contract.backend import Refused
from clusters.contract.member_checks import MemberReport, Membership, NodeContact, PasswordRefused
from clusters.domain.messages import NOTHING, Message, say


class WindowsAccess:
    """Follows the protocol `MemberTests`."""

    async def host_keys(self, options: Options, secrets: Secrets) -> Mapping[str, HostKey | Message]:
        """Return nothing: Windows nodes have certificates instead."""
        return {}

    async def tests(self, options: Options, secrets: Secrets) -> Mapping[str, tuple[AccessFinding, ...]]:
        return (await self.report(options, secrets)).findings

    async def contacts(self, options: Options) -> Mapping[str, NodeContact]:
        return await contacts(parse_options({**options, "user": "-"}))  # the account is not known yet, nor needed

    async def report(self, options: Options, secrets: Secrets) -> MemberReport:
        return await report(parse_options(options), secrets)

    async def membership(self, options: Options, secrets: Secrets) -> Membership:
        try:
            async with asyncio.timeout(MAX_SECONDS):
                return await _from_any_node(parse_options(options), secrets)
        except TimeoutError as error:
            raise Refused(say("tests-too-slow", seconds=MAX_SECONDS)) from error

    def kerberos_error(self) -> Message:
        return NOTHING if is_kerberos_installed() else say("windows-kerberos-not-installed")


async def _from_any_node(settings: Settings, secrets: Secrets) -> Membership:
    """Try one node after the other. Raises Refused, preferably with the error of a node that responded."""
    responses = await contacts(settings)
    account = Account(settings, secrets)
    obstacles = {address: obstacle(responses[address.name], address) for address in settings.nodes}
    errors = []
    for address in (address for address, reason in obstacles.items() if not reason):
        try:
            return await _from_node(address, account)
        except RemotingError as error:
            if error.message.code == REFUSED:
                raise PasswordRefused(error.message) from None
            errors.append(ReadAccessTest(settings).cluster_failure(error, address.name))
    raise Refused([*errors, *obstacles.values()][0])


async def _from_node(address: Address, account: Account) -> Membership:
    async with short_session(address, account) as session:
        return membership(await session.read(Read(Part.CLUSTER), LIMIT_SECONDS))
