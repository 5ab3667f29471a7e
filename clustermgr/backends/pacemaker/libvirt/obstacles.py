"""Finds reasons why a machine cannot be added to the cluster without loss, before anything is changed.

The resource agent runs a machine as a transient domain, so its host has to delete its own definition. libvirt refuses
that for a machine with saved memory, snapshots or checkpoints, and may delete the state of an emulated TPM.
"""

import asyncio
from collections.abc import Iterator, Mapping, Sequence

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import NOTHING, Message, say
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed

STATE_OPTIONS = {
    "--with-managed-save": "machine-has-saved-memory",
    "--with-snapshot": "machine-has-snapshots",
    "--with-checkpoint": "machine-has-checkpoints",
}
"""Options of `virsh list` that find machines with such state, and the messages about it."""
SHARED_FILE_SYSTEMS = frozenset({
    "nfs", "nfs4", "cifs", "smb3", "gfs2", "ocfs2", "ceph", "lustre", "gpfs", "beegfs", "9p", "virtiofs",
    "fuse.ceph", "fuse.ceph-fuse", "fuse.glusterfs",
})  # fmt: skip
"""File systems that several nodes can use at the same time. The agent has the same list."""


async def forget_refusal(name: str, nodes: Mapping[str, Transport]) -> Message:
    """Return why a host cannot delete its definition of the machine, or NOTHING. Raises Unreachable."""
    queries = [(node, option) for node in nodes for option in STATE_OPTIONS]
    results = await asyncio.gather(*(_listed(nodes[node], option) for node, option in queries))
    for (node, option), names in zip(queries, results, strict=True):
        if name in names:
            return say(STATE_OPTIONS[option], name=name, node=node)
    return NOTHING


async def old_memory_refusal(name: str, file: str, nodes: Mapping[str, Transport]) -> Message:
    """Return an error if there is saved memory from an earlier time in the cluster, or NOTHING.

    The first start would restore it, although the disks may have changed since. Raises Unreachable.
    """
    found = await hosts.nodes_where(nodes.values(), ("test", "-e", file))
    return say("old-memory-there", name=name, file=file, nodes=", ".join(found)) if found else NOTHING


async def tpm_loss_refusal(domain: Domain, nodes: Mapping[str, Transport]) -> Message:
    """Return why the state of an emulated TPM would be lost, or NOTHING. Raises Unreachable."""
    if domain.tpm is None:
        return NOTHING
    argv = ("df", "--output=fstype", "--", domain.tpm.folder)
    results = await asyncio.gather(*(hosts.run(node, argv) for node in nodes.values()))
    types = {name: result.out.strip().rpartition("\n")[2].strip() for name, result in zip(nodes, results, strict=True)}
    obstacle = next(tpm_obstacles(domain, types), None)
    if obstacle is None:
        return NOTHING
    if obstacle.shortfall is Shortfall.LOST:
        return say("tpm-not-persistent", name=domain.name)
    return say("tpm-not-shared", name=domain.name, folder=obstacle.name, nodes=", ".join(obstacle.nodes))


def tpm_obstacles(
    domain: Domain, file_systems: Mapping[str, str | None], running: Domain | None = None, owner: str = ""
) -> Iterator[UnmetNeed]:
    """Yield why a start would lack the keys of the TPM. This judges new machines, and those that are roles already.

    `file_systems` has the type of the keys' folder on each node, or None if the node has not reported it.
    """
    if domain.tpm is None:
        return
    folder = domain.tpm.folder
    if not domain.tpm.persistent:
        yield UnmetNeed(folder, NeedKind.TPM_KEYS, Shortfall.LOST)
    elif running and running.tpm and not running.tpm.persistent:
        yield UnmetNeed(running.tpm.folder, NeedKind.TPM_KEYS, Shortfall.LOST_ONCE)
    unshared = {node: kind for node, kind in file_systems.items() if kind not in SHARED_FILE_SYSTEMS}
    lacking = tuple(node for node in file_systems if node != owner and unshared.keys() & {node, owner})
    if lacking:
        is_unread = all(kind is None for kind in unshared.values())
        yield UnmetNeed(folder, NeedKind.TPM_KEYS, Shortfall.UNREAD if is_unread else Shortfall.LOCAL, lacking)


async def _listed(host: Transport, option: str) -> Sequence[str]:
    """Return the names of the machines with that state. An old virsh without this option returns none."""
    return (await hosts.run(host, (*hosts.VIRSH_READ, "list", "--all", "--name", option))).out.splitlines()
