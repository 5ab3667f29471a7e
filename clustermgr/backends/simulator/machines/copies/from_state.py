"""The virtual machines in the copy of an observed cluster, and what forecasts assume about them."""

from collections.abc import Iterator

from clustermgr.backends.simulator.copies.unknowns import Prediction
from clustermgr.backends.simulator.engine.engine import GENERIC_TYPE, Engine
from clustermgr.backends.simulator.machines import balancer
from clustermgr.backends.simulator.machines.lookup import MACHINE
from clustermgr.backends.simulator.machines.storage import MAX_PAUSE_MS
from clusters.domain.bookings import INACTIVE
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Disk, Resource, Role, key_of
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.values.item_copies import updated
from vms.domain.items import OfflineAction, Power, StopAction, VirtualMachine
from vms.domain.volumes import volumes_of

POWERS = {
    ResourceState.ONLINE: (Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL),
    ResourceState.UNKNOWN: (Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL, Power.OFF, Power.SAVED),
    ResourceState.ONLINE_PENDING: (Power.STARTING, Power.RESTORING),
    ResourceState.OFFLINE_PENDING: (Power.STOPPING, Power.SAVING),
    ResourceState.OFFLINE: (Power.OFF, Power.SAVED),
    ResourceState.FAILED: (Power.OFF, Power.SAVED),
}
"""The states that a machine can have with each state of its resource. The first replaces any other."""
SHUTS_DOWN = (OfflineAction.SHUT_DOWN, OfflineAction.SHUT_DOWN_FORCED)


def adopt(engine: Engine) -> None:
    """Make each machine agree with its role. A role that lacks the machine or its resource becomes an ordinary one."""
    facts = engine.facts
    complete = set()
    machines = {machine.id: machine for machine in facts.all(VirtualMachine)}
    for role in facts.all(Role):
        machine = machines.get(role.id)
        resources = [resource for resource in facts.resources_of(role.id) if resource.type == MACHINE]
        if machine and resources:
            complete.add(role.id)
            if (agreeing := _machine(machine, role, resources[0])) is not machine:
                facts.put(agreeing)
            continue
        for resource in resources:
            facts.put(updated(resource, type=GENERIC_TYPE))
        if role.type is RoleType.VIRTUAL_MACHINE:
            facts.put(updated(role, type=RoleType.OTHER))
    for machine in facts.all(VirtualMachine):
        if machine.id not in complete:
            facts.remove(key_of(machine))
        elif machine.power is Power.PAUSED_CRITICAL:
            _resume_pause(engine, machine)
    balancer.start(engine)


def unread_machines(state: State) -> list[Role]:
    """Return the roles of virtual machines whose host has not been read."""
    running = {resource.role for resource in state.all(Resource) if resource.type == MACHINE}
    roles = (role for role in state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE and role.id in running)
    read = {machine.id for machine in state.all(VirtualMachine)}
    return [role for role in roles if role.id not in read]


def with_all_machines(state: State) -> State:
    """Return the state with a machine for each such role. It has only what the role says about it."""
    machines = (
        VirtualMachine(
            role.id, role.name, role.id, owner=role.owner, memory_mb=role.memory_mb, cpus=None,
            power=Power.OFF if role.state in INACTIVE else Power.RUNNING, is_hardware_known=False,
        )
        for role in unread_machines(state)
    )  # fmt: skip
    return state.with_changes((key_of(machine), machine) for machine in machines)


def assumptions(comparison: Prediction) -> Iterator[Message]:
    """Yield the assumptions about machines on which this result depends."""
    before = comparison.before
    if any(command.subject.kind == Disk.kind for command in comparison.commands):
        unread = [machine for machine in before.all(VirtualMachine) if not (machine.is_hardware_known or machine.disk)]
        if unread:
            yield say("forecast-assumes-other-disks", names=listed(unread))
    if asked := [machine for machine in _shut_down(comparison) if machine.guest_shutdown is None]:
        yield say("forecast-assumes-shutdown", names=listed(asked))


def _resume_pause(engine: Engine, machine: VirtualMachine) -> None:
    """Let a machine without storage wait for the rest of its time. Only a simulated fault says when that began."""
    faults = (engine.facts.find(ActiveFault, fault_id(Fault(FaultType.VOLUME, disk))) for disk in volumes_of(machine))
    since = min((fault.since for fault in faults if fault and fault.since), default=engine.moment())
    passed_ms = int((engine.moment() - since).total_seconds() * 1000)
    engine.after(MAX_PAUSE_MS - passed_ms, f"storage-given-up:{machine.role}", "storage-given-up", machine.role)


def _machine(machine: VirtualMachine, role: Role, resource: Resource) -> VirtualMachine:
    """Return the machine with a state that its resource allows, and with the defaults for unknown settings."""
    powers = POWERS[resource.state]
    return updated(
        machine, power=machine.power if machine.power in powers else powers[0], owner=role.owner,
        guest_shutdown=machine.guest_shutdown is not False, stop_action=machine.stop_action or StopAction.SAVE,
    )  # fmt: skip


def _shut_down(comparison: Prediction) -> Iterator[VirtualMachine]:
    """Yield the machines that would be shut down."""
    changes = (change for change in comparison.transitions if change.key.kind == VirtualMachine.kind)
    for identity in {change.key.id for change in changes if (change.what, change.after) == ("power", Power.STOPPING)}:
        machine = comparison.before.find(VirtualMachine, identity)
        if machine and machine.offline_action in SHUTS_DOWN:
            yield machine
