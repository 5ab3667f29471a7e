"""What commands for virtual machines delete or remove, for delete protection."""

from collections.abc import Iterator

from clusters.domain.items import Disk, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.protections import role_with_disks
from clusters.domain.state import State
from vms.domain.commands import DeleteMachine, DiscardMachine, StopTestFailover
from vms.domain.items import VirtualMachine
from vms.domain.volumes import may_own_files_on


def machines_on(state: State, disk: str) -> Iterator[Key]:
    """Yield the roles of the machines that have files on the disk, or may have."""
    machines = (machine for machine in state.all(VirtualMachine) if may_own_files_on(state, machine, disk))
    return (Key("role", machine.id) for machine in machines)


def deleted(state: State, command: DeleteMachine) -> Iterator[Key]:
    """Yield the role, and every disk from which files of the machine would be deleted."""
    yield from role_with_disks(state, command.role)
    machine = state.find(VirtualMachine, command.role)
    yield from (
        key_of(disk) for disk in state.all(Disk) if machine is None or may_own_files_on(state, machine, disk.id)
    )


def discarded(state: State, command: DiscardMachine) -> Iterator[Key]:
    """Yield the roles with the name of the incomplete machine, because its files are found by that name."""
    yield command.subject
    yield from (key_of(role) for role in state.all(Role) if role.name.casefold() == command.machine.casefold())


def tested(state: State, command: StopTestFailover) -> Iterator[Key]:
    replica = state.find(Role, command.role)
    if replica and replica.replication and replica.replication.test:
        yield Key(Role.kind, replica.replication.test.role)
