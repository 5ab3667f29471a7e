"""The machines with files on a volume that no running role stands for: stopped and unread ones, and those outside the
cluster. Whoever empties or retires the volume must be told about them."""

from collections.abc import Iterator

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Item, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.traits import Trait
from vms.domain.hosted_machines import unread_hosts
from vms.domain.items import UnclusteredMachine, VirtualMachine
from vms.domain.volumes import has_files_on, has_other_files_on, machines_on, outside_machines_on, unread_machines


def offline_warnings(state: State, volume: str) -> Iterator[Message]:
    """Yield who else needs the volume, besides the running roles."""
    if outside := outside_machines_on(state, volume):
        yield say("outside-machines-need-volume", disk=volume, machines=listed(outside))
    stopped = {role.id for role in state.all(Role) if role.state in INACTIVE}
    machines = (machine for machine in state.all(VirtualMachine) if machine.role in stopped)
    if users := [machine for machine in machines if has_files_on(state, machine, volume)]:
        yield say("stopped-machines-need-volume", disk=volume, machines=listed(users))
    yield from _doubts(state)


def staying_outside(state: State, volume: str) -> Message:
    """Return the machines that an evacuation leaves on the volume because they are no roles, or NOTHING."""
    outside = outside_machines_on(state, volume)
    return say("outside-machines-stay", machines=listed(outside)) if outside else NOTHING


def evacuation_warnings(state: State, volume: str) -> Iterator[Message]:
    """Yield what an evacuation leaves on the volume, or may leave, although its plan has no line for it."""
    if users := [machine for machine in state.all(VirtualMachine) if has_other_files_on(state, machine, volume)]:
        yield say("other-files-stay", machines=listed(users))
    if Trait.MACHINE_FILES in state.cluster.traits and machines_on(state, volume):
        yield say("definitions-do-not-move")
    yield from _doubts(state)


def _doubts(state: State) -> Iterator[Message]:
    """Yield why further machines may have files on any volume."""
    unread: list[Item] = list(unread_machines(state))
    unread += (other for other in state.all(UnclusteredMachine) if not other.machine.is_hardware_known)
    if unread:
        yield say("machines-may-be-on-volume", machines=listed(unread))
    if hosts := unread_outside(state):
        yield hosts


def unread_outside(state: State) -> Message:
    """Return the nodes that have not listed their machines outside the cluster, or NOTHING."""
    hosts = unread_hosts(state)
    nodes = [node for node in state.nodes() if node.id in hosts]
    return say("outside-machines-unread", names=listed(nodes)) if nodes else NOTHING
