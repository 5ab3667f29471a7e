"""Reads and writes the definition file of a machine of the cluster."""

from collections.abc import Iterable
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting import membership
from clustermgr.backends.pacemaker.libvirt.acting.definition_check import require_accepted
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster
from clustermgr.backends.pacemaker.libvirt.pools import common_pools, pools_of
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits
from clustermgr.backends.pacemaker.libvirt.xml.hardware import DiskFile, Hardware, read_hardware
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Refused
from clusters.domain.messages import say


async def read_definition(machine: Machine, cluster: ManagedCluster) -> Element:
    """Return the definition, to be changed. Raises Refused or Unreachable."""
    return parsed(await hosts.output_of(cluster.host(machine.config), ("cat", "--", machine.config)), machine.config)


async def read_running(machine: Machine) -> Element | None:
    """Return the definition of the present run, or None if the machine is off."""
    if machine.host is None:
        return None
    argv = (*hosts.VIRSH_READ, "dumpxml", "--domain", machine.name)
    return parsed(await hosts.output_of(machine.host, argv), machine.name)


async def read_disks(top: Element, cluster: ManagedCluster) -> Hardware:
    """Return the hardware with the present paths of disks in pools. A pool that no node reports, or that differs
    between them, leaves its disks without a path."""
    hardware = read_hardware(top)
    asked = cluster.transports.values() if any(disk.pool for disk in hardware.disks) else ()
    return hardware.with_pools(common_pools(await pools_of(asked)))


def require_paths(disks: Iterable[DiskFile]) -> None:
    """Raise Refused for a disk that the console cannot open, because it is on a server or in an unknown pool."""
    for disk in disks:
        if not disk.path:
            raise Refused(say("disk-without-path", disk=disk.label))


async def accepted_text(machine: Machine, top: Element, cluster: ManagedCluster) -> str:
    """Return the new definition of a machine as text. Raises Refused if libvirt would not start it."""
    text, before = (definition_edits.write_definition(one) for one in (top, await read_definition(machine, cluster)))
    await require_accepted(text, machine.host or cluster.host(machine.config), before)
    return text


async def write_definition(machine: Machine, top: Element, cluster: ManagedCluster) -> None:
    """Replace the definition, also on nodes that have a copy of their own. Raises Refused if libvirt refuses it."""
    text = await accepted_text(machine, top, cluster)
    await membership.write_definition(machine.config, text, cluster.host(machine.config), cluster.transports)
    cluster.storage.forget(machine.config, text)
    cluster.changed(machine.name)


def parsed(text: str, source: str) -> Element:
    """Return the root of a definition. Raises Refused if it is none."""
    try:
        return definition_edits.read_definition(text)
    except UnreadableOutput as unreadable:
        raise Refused(say("no-domain-there", file=source, reason=unreadable)) from unreadable
