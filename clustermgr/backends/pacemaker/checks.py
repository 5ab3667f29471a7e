"""Tests of the connection to each node: address, host key, login, programs, permissions.

If a test fails, the tests that depend on it are skipped. Nothing on the nodes is changed.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress

from clustermgr.backends.pacemaker.observing.queries import query_node
from clustermgr.backends.pacemaker.options import transports
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.access_checks import AccessFinding, AccessVerdict, Options, Secrets
from clusters.contract.ssh.errors import NoTerminal, TransportError
from clusters.contract.ssh.transport import Local, Transport
from clusters.domain.messages import NOTHING, Message, say

DEADLINE_SECONDS = 8.0
REACH = "check-reach"
HOST_KEY = "check-host-key"
LOGIN = "check-login"
PROGRAMS = "check-programs"
ACCOUNT = "check-account"
NAME = "check-name"
RIGHTS = "check-rights"
MEMBERS = "check-members"
QUORUM = "check-quorum"
# The test that fails with each error. All other errors belong to the first test.
FAILED_TEST = {
    "ssh-wrong-host-key": HOST_KEY,
    "ssh-host-key-changed": HOST_KEY,
    "ssh-host-key-unconfirmed": HOST_KEY,
    "ssh-refused": LOGIN,
    "ssh-key-refused": LOGIN,
    "ssh-no-key": LOGIN,
    "ssh-agent": LOGIN,
    "ssh-file": LOGIN,
    "credential-key-lost": LOGIN,
    "credential-damaged": LOGIN,
    "credential-missing": LOGIN,
    "credential-keys-unreadable": LOGIN,
}
# These errors show that the machine responded, so earlier tests have succeeded.
MACHINE_RESPONDED = frozenset({"ssh-wrong-host-key", "ssh-host-key-changed", "ssh-refused", "ssh-key-refused"})
AWKWARD_TEXT = "a!b\n\\\\c"  # csh and fish change it between single quotes
VERSIONS = (
    ("crm_mon", "--version"),
    ("cibadmin", "--version"),
    ("crm_resource", "--version"),
    ("crm_attribute", "--version"),
    ("corosync-quorumtool", "-V"),
    ("virsh", "--version"),
)

FurtherTest = tuple[str, Callable[[Transport], Awaitable[Message | AccessFinding]]]
"""A further test, such as that of libvirt: its name, and a function that returns the finding, or the message of a test
that has passed. Raises TransportError."""


async def check_nodes(
    options: Options, secrets: Secrets, further: Sequence[FurtherTest] = ()
) -> dict[str, tuple[AccessFinding, ...]]:
    """Test all nodes at the same time. Raises Refused."""
    nodes = transports(options, secrets)
    names = frozenset(transport.node for transport in nodes)
    try:
        findings = await asyncio.gather(*(_check_node(transport, names, further) for transport in nodes))
    finally:
        for transport in nodes:
            await transport.close()
    return {transport.node: results for transport, results in zip(nodes, findings, strict=True)}


async def _check_node(
    transport: Transport, names: frozenset[str], further: Sequence[FurtherTest]
) -> tuple[AccessFinding, ...]:
    later_tests = (PROGRAMS, ACCOUNT, NAME, RIGHTS, MEMBERS, QUORUM, *(name for name, _ask in further))
    login_findings = await _check_login(transport)
    if any(finding.verdict is AccessVerdict.FAILED for finding in login_findings):
        return (*login_findings, *_skipped(later_tests))
    # At the same time, because a user is waiting.
    tests = _run_test(PROGRAMS, _check_programs(transport)), _check_account(transport), _check_name(transport)
    further_tests = (_run_test(name, ask(transport)) for name, ask in further)
    cluster_findings, findings = await asyncio.gather(
        _check_cluster(transport, names), asyncio.gather(*tests, *further_tests)
    )
    return (*login_findings, *findings[: len(tests)], *cluster_findings, *findings[len(tests) :])


async def _check_login(transport: Transport) -> list[AccessFinding]:
    """Test address, host key and login with one connection."""
    tests = (REACH,) if isinstance(transport, Local) else (REACH, HOST_KEY, LOGIN)
    try:
        await transport.run(("true",), DEADLINE_SECONDS)
    except TransportError as error:
        code = error.message.code
        failed = tests.index(stop) if (stop := FAILED_TEST.get(code, REACH)) in tests else 0
        verdict = AccessVerdict.WELL if code in MACHINE_RESPONDED else AccessVerdict.SKIPPED
        earlier = [AccessFinding(name, verdict) for name in tests[:failed]]
        return [
            *earlier,
            AccessFinding(tests[failed], AccessVerdict.FAILED, error.message),
            *_skipped(tests[failed + 1 :]),
        ]
    return [AccessFinding(name, AccessVerdict.WELL) for name in tests]


async def _run_test(name: str, question: Awaitable[Message | AccessFinding]) -> AccessFinding:
    try:
        answer = await question
        return answer if isinstance(answer, AccessFinding) else AccessFinding(name, AccessVerdict.WELL, answer)
    except TransportError as error:
        return AccessFinding(name, AccessVerdict.FAILED, error.message)


async def _check_programs(transport: Transport) -> Message:
    """Test whether the necessary programs are installed, in supported versions."""
    results = [await transport.run(argv, DEADLINE_SECONDS) for argv in VERSIONS]
    first_lines = [finished.out.strip().splitlines()[:1] for finished in results]
    versions = [lines[0][:60] if lines else "" for lines in first_lines]
    return say("check-versions", pacemaker=versions[0], libvirt=versions[-1])


async def _check_account(transport: Transport) -> AccessFinding:
    """Report the account. An account that may change the cluster has the same power as root."""
    try:
        user = (await transport.run(("id", "-u", "-n"), DEADLINE_SECONDS)).out.strip()
        groups = (await transport.run(("id", "-G", "-n"), DEADLINE_SECONDS)).out.split()
    except TransportError as error:
        return AccessFinding(ACCOUNT, AccessVerdict.FAILED, error.message)
    if fault := await _session_fault(transport, user):
        return AccessFinding(ACCOUNT, AccessVerdict.WARNING, fault)
    if user == "root":
        return AccessFinding(ACCOUNT, AccessVerdict.WARNING, say("account-root", node=transport.node))
    if "haclient" in groups:
        return AccessFinding(ACCOUNT, AccessVerdict.WELL, say("account-in-haclient", user=user, node=transport.node))
    return AccessFinding(ACCOUNT, AccessVerdict.WELL, say("account-plain", user=user, node=transport.node))


async def _session_fault(transport: Transport, user: str) -> Message:
    """Return what is wrong with the account's login shell or terminal, or NOTHING. Other tests report other errors."""
    with suppress(TransportError):
        if (await transport.run(("printf", "%s", AWKWARD_TEXT), DEADLINE_SECONDS)).out != AWKWARD_TEXT:
            return say("account-shell", user=user, node=transport.node)
    try:
        async with asyncio.timeout(DEADLINE_SECONDS):
            await transport.follow(("true",), lambda: None, lambda _line: None)
    except NoTerminal as error:
        return error.message
    except TransportError, TimeoutError:
        pass
    return NOTHING


async def _check_name(transport: Transport) -> AccessFinding:
    """Test whether the node has the configured name."""
    try:
        finished = await transport.run(("crm_node", "-n"), DEADLINE_SECONDS)
    except TransportError as error:
        return AccessFinding(NAME, AccessVerdict.FAILED, error.message)
    reported = finished.out.strip()
    if finished.code or not reported:
        return AccessFinding(NAME, AccessVerdict.WARNING, say("check-name-not-reported", node=transport.node))
    if reported != transport.node:
        return AccessFinding(
            NAME, AccessVerdict.FAILED, say("check-name-differs", node=transport.node, own=reported[:100])
        )
    return AccessFinding(NAME, AccessVerdict.WELL)


async def _check_cluster(transport: Transport, names: frozenset[str]) -> list[AccessFinding]:
    """Test whether the account may read the cluster, which nodes it has, and whether it has quorum."""
    try:
        view = await query_node(transport)
    except TransportError as error:
        return [AccessFinding(RIGHTS, AccessVerdict.FAILED, error.message), *_skipped((MEMBERS, QUORUM))]
    return [AccessFinding(RIGHTS, AccessVerdict.WELL), _check_members(view, names), _check_quorum(view)]


def _check_members(view: View, names: frozenset[str]) -> AccessFinding:
    members = {node.name for node in view.monitor.nodes if node.type != "remote"}
    if unknown := names - members:
        return AccessFinding(MEMBERS, AccessVerdict.FAILED, say("check-not-members", nodes=", ".join(sorted(unknown))))
    if missing := members - names:
        nodes = ", ".join(_node_lines(missing, view))
        return AccessFinding(MEMBERS, AccessVerdict.WARNING, say("check-nodes-left-out", nodes=nodes))
    return AccessFinding(MEMBERS, AccessVerdict.WELL)


def _node_lines(names: set[str], view: View) -> list[str]:
    """Return the nodes as lines for the form, with their addresses from corosync.conf if known."""
    addresses = {node.name: view.addresses.get((0, node.id), "") for node in view.monitor.nodes}
    return [f"{name} {addresses[name]}".strip() for name in sorted(names)]


def _check_quorum(view: View) -> AccessFinding:
    if view.quorate:
        return AccessFinding(QUORUM, AccessVerdict.WELL)
    if view.quorate is None:
        return AccessFinding(QUORUM, AccessVerdict.WARNING, say("no-coordinator-yet", nodes=view.node))
    return AccessFinding(QUORUM, AccessVerdict.WARNING, say("check-no-quorum", node=view.node))


def _skipped(names: Sequence[str]) -> list[AccessFinding]:
    return [AccessFinding(name, AccessVerdict.SKIPPED) for name in names]
