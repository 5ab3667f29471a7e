"""Whether a virtual machine can be cloned now, with the settings of the command."""

from collections.abc import Iterator

from clusters.domain.actions.conditions import GONE
from clusters.domain.commands import Command
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.state import State
from clusters.domain.values.legible import legible
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.replication import ReplicationMode
from clusters.domain.values.traits import Trait
from vms.domain import sizing
from vms.domain.cloning import plan
from vms.domain.commands import CloneMachine
from vms.domain.items import Power, VirtualMachine
from vms.domain.windows import windows_clones, windows_paths

WITH_OWN_DISKS = (ReplicationMode.NONE, ReplicationMode.PRIMARY)
MAX_NAME = 100
RESERVE_MB = 1024
"""What must stay free on the volume. When it is full, the machines on it pause."""


def refusal(state: State, command: Command) -> Message:
    """Return why the clone cannot be made now, or NOTHING."""
    if not isinstance(command, CloneMachine):
        return NOTHING
    return original_refusal(state, command.role) or next(filter(None, _of_clone(state, command)), NOTHING)


def original_refusal(state: State, role: str) -> Message:
    """Return why the machine cannot be copied consistently now, or NOTHING."""
    original = state.find(VirtualMachine, role)
    if original is None:
        return GONE
    if (owner := state.find(Role, role)) and owner.replication_mode not in WITH_OWN_DISKS:
        return say("clone-of-replica")
    return power_refusal(original) or next(filter(None, _of_original(state, original)), NOTHING)


def power_refusal(original: VirtualMachine) -> Message:
    """Only the disks of a machine that is off contain all that it has written."""
    if original.power is Power.OFF:
        return NOTHING
    if original.power is Power.UNKNOWN:
        return say("state-unknown")
    return say("clone-of-saved" if original.power is Power.SAVED else "clone-needs-off")


def name_refusal(state: State, name: str) -> Message:
    if not name.strip():
        return say("name-missing")
    if len(name) > MAX_NAME or legible(name) != name or {"/", "\\"} & set(name):
        return say("clone-name-invalid", most=MAX_NAME)
    if name.casefold() in sizing.names_in_use(state):
        return say("name-in-use", name=name, free=sizing.free_name(state, name))
    return windows_paths.name_refusal(name) if Trait.WINDOWS in state.cluster.traits else NOTHING


def volume_refusal(state: State, command: CloneMachine) -> Message:
    """Return why the copies do not certainly fit on their volume, or NOTHING."""
    volume = plan.volume_for(state, command)
    if volume is None:
        return say("no-shared-volume")
    if volume not in sizing.shared_volumes(state):
        return say("volume-not-online", disk=volume.name)
    if volume.space is None:
        return say("clone-space-unknown", disk=volume.id)
    return sizing.volume_refusal(volume, plan.needed_mb(plan.original_of(state, command)) + RESERVE_MB)


def _of_original(state: State, original: VirtualMachine) -> Iterator[Message]:
    yield backups.refusal(backups.of_role(state, original.id))
    if Trait.WINDOWS in state.cluster.traits:
        # Sizes are read only on demand, and nothing while the configuration is offline. The operation reads them first.
        yield from windows_clones.clone_refusals(original)
        return
    if not original.is_hardware_known or not original.memory_mb or not original.cpus:
        yield say("machine-not-read")
    if not original.disks:
        yield say("clone-without-disks")
    is_measured_later = Trait.MACHINE_FILES in state.cluster.traits  # also files without a known ending, and bases
    for disk in original.disks:
        if not disk.size_mb and disk.used_mb is None and not (is_measured_later and disk.volume):
            yield say("clone-size-unknown", name=disk.name)


def _of_clone(state: State, command: CloneMachine) -> Iterator[Message]:
    yield name_refusal(state, command.machine)
    if command.new_identity and not plan.offers_new_identity(state, command.role):
        yield say("clone-identity-impossible")
    yield from _shared_disks(state, plan.original_of(state, command))
    yield volume_refusal(state, command)
    node = state.find(Node, command.node)
    if command.node and node is None:
        yield say("no-such-node", node=command.node)
    if node and node.state not in IN_SERVICE:
        yield say("node-down")
    if command.start:
        yield plan.fit(state, command).refusal


def _shared_disks(state: State, original: VirtualMachine) -> Iterator[Message]:
    """Another machine could write to such a disk while it is copied."""
    others = (machine for machine in state.all(VirtualMachine) if machine.id != original.id)
    used = {disk.path.casefold() for machine in others for disk in machine.disks if disk.path}
    return (say("clone-disk-shared", name=disk.name) for disk in original.disks if disk.path.casefold() in used)
