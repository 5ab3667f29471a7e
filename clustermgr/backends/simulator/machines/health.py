"""The health of guests, and how their node and the cluster notice a problem (F19, P19, P20)."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import guests
from clustermgr.backends.simulator.machines.lookup import healthy_heartbeat, machine_of, resource_of
from clustermgr.backends.simulator.roles import failures, status
from clusters.domain.faults import Fault
from clusters.domain.items import ActiveFault
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say
from clusters.domain.states import ResourceState
from vms.domain.items import GuestService, Heartbeat, Power, VirtualMachine

SILENCE_MS = 20_000  # without heartbeats, until the guest counts as not responding
GUEST_RECOVERY_MS = 10_000  # between the attempts of the guest to restart its service
GUEST_RECOVERIES = 2


def machine_started(engine: Engine, role: str) -> None:
    """Update a machine that has started: it responds again, but a service with a fault fails again."""
    # A restart repairs a guest that does not respond.
    if engine.facts.find(ActiveFault, f"guest-hang:{role}"):
        engine.remove(Key("fault", f"guest-hang:{role}"))
    if engine.facts.find(ActiveFault, f"guest-service:{role}"):
        engine.after(GUEST_RECOVERY_MS, f"guest-service:{role}", "guest-service-fails", role, 1)


def machine_stopped(engine: Engine, role: str) -> None:
    """Stop the timers of a machine that has stopped."""
    for timer in ("guest-silent", "guest-service", "guest-crashed"):
        engine.timeline.stop(f"{timer}:{role}")


def stop_heartbeats(engine: Engine, fault: Fault, on: bool) -> None:
    """Stop or resume the heartbeats; the machine continues to run."""
    vm = engine.facts.find(VirtualMachine, fault.target)
    if vm is None:
        return
    if on and vm.power is Power.RUNNING:
        engine.change(vm, heartbeat=Heartbeat.NO_CONTACT)
        engine.after(SILENCE_MS, f"guest-silent:{vm.role}", "guest-silent", vm.role)
    elif not on:
        engine.timeline.stop(f"guest-silent:{vm.role}")
        engine.change(vm, heartbeat=healthy_heartbeat(engine, vm) if vm.power is Power.RUNNING else Heartbeat.NONE)


def not_responding(engine: Engine, role: str) -> None:
    """Timer: the guest sent no heartbeats for too long; if it is monitored, the cluster reacts (P19)."""
    vm = machine_of(engine, role)
    if vm.power is not Power.RUNNING:
        return
    engine.change(vm, heartbeat=Heartbeat.LOST)
    if vm.monitor_heartbeat:
        failures.fail(engine, resource_of(engine, role).id, say("heartbeat-lost"))


def crash(engine: Engine, fault: Fault, on: bool) -> None:
    """Let the machine crash; the next health check notices (F19)."""
    vm = engine.facts.find(VirtualMachine, fault.target)
    if vm is None or not on or vm.power is not Power.RUNNING:
        return
    resource = resource_of(engine, vm.role)
    engine.world.stop(vm.owner, resource.id)
    engine.log(18560, Key("role", vm.role), vm.owner, vm=vm.name)
    engine.after(resource.looks_alive_ms, f"guest-crashed:{vm.role}", "guest-crashed", vm.role)


def crashed(engine: Engine, role: str) -> None:
    """Timer: the health check has noticed the crash."""
    resource = resource_of(engine, role)
    if resource.state is ResourceState.ONLINE:
        failures.fail(engine, resource.id, say("guest-crashed"))


def fail_service(engine: Engine, fault: Fault, on: bool) -> None:
    """Let a service fail. The guest cluster restarts a clustered service (F20). If a monitored service keeps failing,
    the cluster restarts the machine (P20)."""
    if engine.facts.find(GuestService, fault.target):
        guests.set_fault(engine, fault.target, on)
        return
    vm = engine.facts.find(VirtualMachine, fault.target)
    if vm is None:
        return
    if on and vm.power is Power.RUNNING:
        engine.after(GUEST_RECOVERY_MS, f"guest-service:{vm.role}", "guest-service-fails", vm.role, 1)
    elif not on:
        engine.timeline.stop(f"guest-service:{vm.role}")
        if vm.heartbeat is Heartbeat.APPLICATION_CRITICAL:
            engine.change(vm, heartbeat=healthy_heartbeat(engine, vm))
            status.refresh(engine, vm.role)


def service_fails(engine: Engine, role: str, attempt: int) -> None:
    """Timer: the service has failed again; the guest restarts it a few times."""
    vm = machine_of(engine, role)
    if vm.power is not Power.RUNNING or not engine.profile.application_monitoring or not vm.monitor_applications:
        return
    if attempt <= GUEST_RECOVERIES:
        engine.after(GUEST_RECOVERY_MS, f"guest-service:{role}", "guest-service-fails", role, attempt + 1)
        return
    engine.log(1250, Key("role", role), vm.owner, vm=vm.name)
    with engine.caused_by(ChangeReason(Cause.RESTART, say("application-critical"))):
        engine.change(vm, heartbeat=Heartbeat.APPLICATION_CRITICAL)
        status.refresh(engine, role)
    # A machine that is migrated is not restarted, because its progress would be lost.
    if role not in engine.transfers:
        failures.fail(engine, resource_of(engine, role).id, say("application-critical"))
