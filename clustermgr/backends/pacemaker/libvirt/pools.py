"""Reads the storage pools of a host. A disk can be named by pool and volume instead of its path."""

import contextlib
from collections.abc import Iterable, Mapping

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Transport, query

WITH_PATHS = ("dir", "fs", "netfs", "vstorage", "logical")
"""Types of pools in whose folder each volume is a file, or a device, of that name."""
Pools = Mapping[str, str]
"""The folder of each pool by name, or "" if its volumes have no such paths."""


async def read_pools(host: Transport) -> Pools:
    """Return the pools of a host, also the inactive ones. Raises Refused or Unreachable."""
    argv = query(*hosts.VIRSH_READ, "pool-list", "--all", "--name")
    names = filter(None, map(str.strip, (await hosts.output_of(host, argv)).splitlines()))
    return {name: await _folder(host, name) for name in names}


async def pools_of(transports: Iterable[Transport]) -> list[Pools]:
    """Return the pools of each host that reports them."""
    found = []
    for host in transports:
        with contextlib.suppress(Refused, Unreachable):
            found.append(await read_pools(host))
    return found


def common_pools(of_hosts: Iterable[Pools]) -> dict[str, str]:
    """Return the pools that are the same on all hosts that have them."""
    folders: dict[str, set[str]] = {}
    for pools in of_hosts:
        for name, folder in pools.items():
            folders.setdefault(name, set()).add(folder)
    return {name: found.pop() for name, found in folders.items() if len(found) == 1}


async def _folder(host: Transport, name: str) -> str:
    try:
        top = parse_xml(await hosts.output_of(host, query(*hosts.VIRSH_READ, "pool-dumpxml", "--pool", name)), "pool")
    except UnreadableOutput as unreadable:
        raise Refused(unreadable.message) from unreadable
    return top.findtext("target/path", "").strip().rstrip("/") if top.get("type") in WITH_PATHS else ""
