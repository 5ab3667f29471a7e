"""Remembers the clones that have never been on a network. Their guests may still have the addresses of the original.

A clone is known by its name until its identity has been read. It then stays known under another name, and while it is
outside the cluster.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from clusters.domain.commands import Command
from clusters.domain.observing.changes import ItemChange
from clusters.domain.operations import OPEN, Operation, Status
from clusters.domain.state import State
from vms.domain.commands import CloneMachine, CreateMachine, DeleteMachine, SetMachine
from vms.domain.identities import identity_of
from vms.domain.items import Power, UnconnectedClone, VirtualMachine

LEAVING_A_CLONE = frozenset({"clone-left", "created-not-started", "hyperv-created-incompletely"})
"""The failures after which a clone may exist, although no observation has shown it yet."""


def find(state: State, role: str) -> UnconnectedClone | None:
    """Return what is remembered about the machine of this role, or None if it is no such clone."""
    clones = state.all(UnconnectedClone)
    machine = state.find(VirtualMachine, role) if clones else None
    return next((clone for clone in clones if _is_same(state, clone, machine)), None) if machine else None


def connects(command: SetMachine) -> bool:
    return any(switch for _adapter, switch in command.switches) or any(new.switch for new in command.new_adapters)


def is_connected(machine: VirtualMachine) -> bool:
    return any(adapter.switch for adapter in machine.adapters)


def remembered(state: State, changes: Sequence[ItemChange], operations: Sequence[Operation]) -> list[UnconnectedClone]:
    """Return the clones after these changes and operations."""
    clones = {clone.id: clone for clone in state.all(UnconnectedClone)}
    for operation in operations:
        if operation.status is not Status.QUEUED:
            clones = {clone.id: clone for clone in _after(operation, clones.values(), state)}
    if not clones:
        return []
    on_network = [
        change.after
        for change in changes
        if isinstance(change.after, VirtualMachine) and change.after.power is Power.RUNNING
        if is_connected(change.after)
    ]
    return [
        _as_observed(state, clone)
        for clone in clones.values()
        if not any(_is_same(state, clone, machine) for machine in on_network)
    ]


def _after(operation: Operation, clones: Iterable[UnconnectedClone], state: State) -> Iterator[UnconnectedClone]:
    command = operation.command
    is_known = False
    for clone in clones:
        is_known = is_known or clone.id == operation.key
        if not _ends(operation, clone, state):
            yield clone
    if isinstance(command, CloneMachine) and not command.connect and not is_known:
        original = state.find(VirtualMachine, command.role)
        new = UnconnectedClone(operation.key, command.machine, original.name if original else command.role)
        if not _ends(operation, new, state):
            yield new


def _ends(operation: Operation, clone: UnconnectedClone, state: State) -> bool:
    """Return whether the operation has connected the clone, or shows that there is none."""
    if operation.key == clone.id:
        has_failed = operation.status in (Status.FAILED, Status.CANCELLED)
        return has_failed and operation.message.code not in LEAVING_A_CLONE and not _machine_of(state, clone)
    if isinstance(operation.command, CreateMachine | CloneMachine):  # another machine gets a name that stayed free
        is_open = operation.status in OPEN
        return is_open and operation.command.machine == clone.name and not clone.role and not _machine_of(state, clone)
    return operation.status is Status.SUCCEEDED and _is_settled_by(operation.command, clone, state)


def _is_settled_by(command: Command, clone: UnconnectedClone, state: State) -> bool:
    match command:
        case SetMachine():
            return connects(command) and find(state, command.role) == clone
        case DeleteMachine():
            return command.role == clone.role and not _machine_of(state, clone)
    return False


def _as_observed(state: State, clone: UnconnectedClone) -> UnconnectedClone:
    machine = None if clone.identity else _machine_of(state, clone)
    return replace(clone, role=machine.id, identity=identity_of(state, machine.id)) if machine else clone


def _machine_of(state: State, clone: UnconnectedClone) -> VirtualMachine | None:
    return next((machine for machine in state.all(VirtualMachine) if _is_same(state, clone, machine)), None)


def _is_same(state: State, clone: UnconnectedClone, machine: VirtualMachine) -> bool:
    if clone.identity and (identity := identity_of(state, machine.id)):
        return identity == clone.identity
    return machine.id == clone.role or clone.name in (machine.id, machine.name)
