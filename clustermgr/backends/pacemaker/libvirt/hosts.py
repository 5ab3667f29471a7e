"""Runs programs on the hosts of a cluster: queries to libvirt, and reading and writing shared files."""

import asyncio
import re
from collections.abc import Container, Iterable, Mapping, Sequence
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt.domain_stats import read_domstats
from clustermgr.backends.pacemaker.observing.queries import program_error
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Finished, Transport
from clusters.domain.messages import say
from vms.domain.items import Power
from vms.domain.libvirt_rules import READ_ONLY

VIRSH_READ = ("virsh", "--readonly", "--connect", "qemu:///system")
VIRSH = ("virsh", "--connect", "qemu:///system")
DEADLINE_SECONDS = 10.0
NEW = ".console-new"  # the ending of a file until it is complete
BUSY = "cannot acquire state change lock"
NO_SUCH_MACHINE = re.compile("failed to get domain|Domain not found")
NO_SUCH_FILE = re.compile("No such file or directory|Not a directory")
NOT_RUNNING = frozenset({Power.OFF, Power.SAVED})


def transport_of(node: str, transports: Mapping[str, Transport]) -> Transport:
    """Return the connection to a node. Raises Refused if the console has no address for it."""
    if node not in transports:
        raise Refused(say("node-address-missing", node=node))
    return transports[node]


async def run(
    transport: Transport, argv: Sequence[str], stdin: str = "", deadline_s: float = DEADLINE_SECONDS
) -> Finished:
    """Run a program and return its result, also if it fails. Raises Unreachable."""
    try:
        return await transport.run(argv, deadline_s, stdin)
    except TransportError as error:
        raise Unreachable(error.message) from error


async def output_of(
    transport: Transport, argv: Sequence[str], stdin: str = "", deadline_s: float = DEADLINE_SECONDS
) -> str:
    """Run a program and return its output. Raises Refused with its error message, or Unreachable."""
    finished = await run(transport, argv, stdin, deadline_s)
    require_success(transport, argv, finished)
    return finished.out


def require_success(transport: Transport, argv: Sequence[str], finished: Finished) -> None:
    """Raise Refused with the error message of a program that has failed, or Unreachable if it can be repeated."""
    if finished.code != 0:
        reason = program_error(transport.node, argv, finished).message
        # libvirt is still busy with an earlier request for this machine.
        raise Unreachable(reason) if BUSY in finished.err else Refused(reason)


async def nodes_where(transports: Iterable[Transport], argv: Sequence[str]) -> list[str]:
    """Return the names of the nodes on which the program succeeds. Raises Unreachable if a node does not respond."""
    nodes = list(transports)
    results = await asyncio.gather(*(run(transport, argv) for transport in nodes))
    return [transport.node for transport, finished in zip(nodes, results, strict=True) if finished.code == 0]


async def read_file(transports: Mapping[str, Transport], path: str, strict: bool = True) -> dict[str, str | None]:
    """Return the content of a file on each node, or None where it cannot be read.

    If a node does not respond, this raises Unreachable, or leaves the node out if it is not `strict`.
    """
    queries = (run(transport, ("cat", "--", path)) for transport in transports.values())
    answers = dict(zip(transports, await asyncio.gather(*queries, return_exceptions=True), strict=True))
    for error in answers.values():
        if isinstance(error, BaseException) and (strict or not isinstance(error, Unreachable)):
            raise error
    results = {node: answer for node, answer in answers.items() if isinstance(answer, Finished)}
    return {node: result.out if result.code == 0 else None for node, result in results.items()}


async def nodes_running(transports: Mapping[str, Transport], name: str, off: Container[str] = ()) -> list[str]:
    """Return the names of the nodes that run the machine now. Raises Unreachable if a node does not respond, unless
    the cluster knows that it is `off`."""
    argv = (*VIRSH_READ, "domstats", "--nowait", "--state", name)
    queries = (run(transport, argv) for transport in transports.values())
    machines = {}
    for node, answer in zip(transports, await asyncio.gather(*queries, return_exceptions=True), strict=True):
        if not isinstance(answer, Finished):
            if node not in off or not isinstance(answer, Unreachable):
                raise answer
        elif answer.code == 0 or NO_SUCH_MACHINE.search(answer.err):
            machines[node] = read_domstats(answer.out).get(name)
        elif node not in off:
            raise Unreachable(program_error(node, argv, answer).message)
    return [node for node, stats in machines.items() if stats is not None and stats.power not in NOT_RUNNING]


async def nodes_defining(transports: Mapping[str, Transport], name: str) -> list[str]:
    """Return the names of the nodes where libvirt has its own definition of the machine, and might start it."""
    argv = (*VIRSH_READ, "list", "--all", "--persistent", "--name")
    answers = await asyncio.gather(*(output_of(transport, argv) for transport in transports.values()))
    return [node for node, answer in zip(transports, answers, strict=True) if name in answer.splitlines()]


def is_found(transport: Transport, argv: Sequence[str], finished: Finished) -> bool:
    """Return whether a program found its file. Raises Refused if it has failed for another reason."""
    if finished.code != 0 and NO_SUCH_FILE.search(finished.err):
        return False
    require_success(transport, argv, finished)
    return True


async def write_file(transport: Transport, path: str, text: str) -> None:
    """Create a file, or replace it. A file with that name is always complete."""
    await output_of(transport, ("tee", "--", f"{path}{NEW}"), text)
    # Without --data, the sync of uutils waits for all file systems.
    await output_of(transport, ("sync", "--data", "--", f"{path}{NEW}"))
    await output_of(transport, ("mv", "--no-target-directory", "--", f"{path}{NEW}", path))


async def prepare_replacement(transport: Transport, path: str, text: str) -> None:
    """Write the new content of a file beside it, with the same owner and permissions."""
    copy = ("cp", "--preserve=mode,ownership", "--no-target-directory", "--", path, f"{path}{NEW}")
    finished = await run(transport, copy)
    if finished.code != 0 and "Permission denied" in finished.err:
        raise Refused(say(READ_ONLY, folder=str(PurePosixPath(path).parent)))
    require_success(transport, copy, finished)
    await output_of(transport, ("tee", "--", f"{path}{NEW}"), text)
    await output_of(transport, ("sync", "--data", "--", f"{path}{NEW}"))


async def replace_file(transport: Transport, path: str, text: str) -> None:
    """Replace a file in one step, and keep its owner and permissions."""
    await prepare_replacement(transport, path, text)
    await output_of(transport, ("mv", "--no-target-directory", "--", f"{path}{NEW}", path))
