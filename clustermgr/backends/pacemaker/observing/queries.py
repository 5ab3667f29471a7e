"""Queries one node: runs programs, and reads their output and errors."""

import asyncio
from collections.abc import Callable, Sequence

from clustermgr.backends.pacemaker.parsing.cib import Cib, read_cib
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clustermgr.backends.pacemaker.parsing.links import read_addresses, read_links
from clustermgr.backends.pacemaker.parsing.monitor import Monitor, read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.parsing.votes import read_device, read_quorum_options, read_votes
from clusters.contract.ssh.errors import (
    AnswerUnreadable,
    ChangesForbidden,
    ConfigurationHidden,
    ProgramFailed,
    ProgramForbidden,
    ProgramMissing,
    ServiceStopped,
    TransportError,
)
from clusters.contract.ssh.transport import Finished, Transport, query

MONITOR = query("crm_mon", "-1", "--output-as=xml")
CIB = query("cibadmin", "--query")
STAMP = query("cibadmin", "--query", "--no-children")
STATUS = query("cibadmin", "--query", "--scope=status")
QUORUM = query("corosync-quorumtool", "-s")
LINKS = query("corosync-cfgtool", "-s")
COROSYNC_CONF = query("cat", "--", "/etc/corosync/corosync.conf")
DEVICE = query("corosync-qdevice-tool", "-s")
DEADLINE_SECONDS = 10.0
# Exit codes of Pacemaker's programs (crm_exit_t)
OK = 0
PERMISSION_DENIED = frozenset({4, 13})
NOT_CONNECTED = 102
NO_SUCH_OBJECT = 105
EXISTS = 108


async def query_node(transport: Transport) -> View:
    """Return the full view of a node. Raises TransportError."""
    monitor, cib, votes, links, rings = await asyncio.gather(
        *(run_or_error(transport, argv) for argv in (MONITOR, CIB, QUORUM, LINKS, COROSYNC_CONF))
    )
    texts = successful_output(transport.node, MONITOR, monitor), _cib_output(transport.node, cib)
    addresses = read_addresses(output_or_empty(rings))
    return View(
        transport.node,
        await parse_in_thread(transport, read_monitor, texts[0]),
        await parse_in_thread(transport, read_cib, texts[1]),
        read_votes(output_or_empty(votes)),
        read_links(output_or_empty(links), addresses),
        addresses,
        read_device(output_or_empty(rings)),
        quorum_options=read_quorum_options(output_or_empty(rings)),
    )


async def query_monitor(transport: Transport, deadline_s: float) -> Monitor:
    """Return the state of the cluster from `crm_mon`. Raises TransportError."""
    text = successful_output(transport.node, MONITOR, await run_or_error(transport, MONITOR, deadline_s))
    return await parse_in_thread(transport, read_monitor, text)


async def query_cib(transport: Transport, deadline_s: float) -> Cib:
    """Return the configuration of the cluster. Raises TransportError."""
    text = _cib_output(transport.node, await run_or_error(transport, CIB, deadline_s))
    return await parse_in_thread(transport, read_cib, text)


async def query_corosync_conf(transport: Transport) -> Finished:
    """Print corosync.conf. An account that may not do so gets no output. Raises TransportError."""
    try:
        return await transport.run(COROSYNC_CONF, DEADLINE_SECONDS)
    except ProgramMissing, ProgramForbidden:
        return Finished(OK, "", "")


async def run_or_error(
    transport: Transport, argv: Sequence[str], deadline_s: float = DEADLINE_SECONDS, stdin: str = ""
) -> Finished | TransportError:
    """Run a program and return its result or its error, so that the caller can choose between errors."""
    try:
        return await transport.run(argv, deadline_s, stdin)
    except TransportError as error:
        return error


def successful_output(node: str, argv: Sequence[str], finished: Finished | TransportError) -> str:
    """Return the output of a program. Raises TransportError if it failed."""
    if isinstance(finished, TransportError):
        raise finished
    if finished.code != OK:
        raise program_error(node, argv, finished)
    return finished.out


def _cib_output(node: str, finished: Finished | TransportError) -> str:
    """Return the configuration. If it is missing, Pacemaker's access rules hide it from the account."""
    if isinstance(finished, Finished) and finished.code in PERMISSION_DENIED:
        raise ConfigurationHidden(node)
    return successful_output(node, CIB, finished)


def output_or_empty(finished: Finished | TransportError) -> str:
    """Return the output of a program of corosync, or "". Exit codes are ignored, because they report the state of links
    and quorum. Accounts without permission get no output."""
    return finished.out if isinstance(finished, Finished) else ""


def program_error(node: str, argv: Sequence[str], finished: Finished) -> TransportError:
    """Return the error for the exit code of a Pacemaker program."""
    if finished.code in PERMISSION_DENIED:
        return ProgramForbidden(node, program=argv[0])
    if finished.code == NOT_CONNECTED:
        return ServiceStopped(node)
    lines = [line for line in finished.err.splitlines() if line.strip()]
    return ProgramFailed(node, program=argv[0], exit=finished.code, reason=lines[-1][:300] if lines else "")


def change_error(node: str, argv: Sequence[str], finished: Finished) -> TransportError:
    """Return the error of a failed change. The account may be allowed to read only."""
    if finished.code in PERMISSION_DENIED:
        return ChangesForbidden(node, program=argv[0])
    return program_error(node, argv, finished)


async def parse_in_thread[T](transport: Transport, reader: Callable[[str], T], text: str) -> T:
    """Parse the output in another thread, because large ones take long."""
    try:
        return await asyncio.to_thread(reader, text)
    except UnreadableOutput as unreadable:
        raise AnswerUnreadable(transport.node, reason=str(unreadable)) from unreadable
