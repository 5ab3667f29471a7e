"""Guest clusters: services that are clustered inside virtual machines, which the guests move themselves (F20).

The host cluster only shows them.
"""

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, say
from vms.domain.items import GuestService, Power, VirtualMachine

CHECK_MS = 3_000
RESTART_MS = 5_000
MAX_RESTARTS = 1  # on the same machine, then the service fails over


def machine_changed(engine: Engine, vm: str) -> None:
    """Let the guest clusters of a machine check their services, because it has started or stopped."""
    for service in engine.facts.all(GuestService):
        if vm in service.nodes:
            engine.after(CHECK_MS, f"guest-cluster:{service.id}", "guest-cluster", service.id)


def set_fault(engine: Engine, service_id: str, on: bool) -> None:
    """Let the service fail on its present machine while the fault lasts; it works on others."""
    service = engine.facts.find(GuestService, service_id)
    if service is None:
        return
    if not on:
        engine.memo.pop(f"guest-broken:{service_id}", None)
    else:
        engine.memo[f"guest-broken:{service_id}"] = service.owner
        engine.change(service, state="failed", information=say("service-failed"))
    engine.after(CHECK_MS, f"guest-cluster:{service_id}", "guest-cluster", service_id)


def check_service(engine: Engine, service_id: str) -> None:
    """Timer: the guest cluster restarts the service, moves it, or waits for a machine."""
    service = engine.facts.find(GuestService, service_id)
    if service is None:
        return
    alive = [vm for vm in service.nodes if _runs(engine, vm)]
    if service.owner in alive and service.state == "online":
        return
    if not alive:
        engine.change(service, state="offline", information=say("no-guest-node-up"))
    elif service.owner in alive and service.restarts < MAX_RESTARTS:
        with engine.caused_by(ChangeReason(Cause.RESTART, say("guest-cluster-handles-failure"))):
            engine.change(service, state="pending", restarts=service.restarts + 1)
        engine.after(RESTART_MS, f"guest-cluster:{service_id}", "guest-service-online", service_id)
    else:
        # With a single running machine, the service is tried there again.
        others = [vm for vm in alive if vm != service.owner] or alive
        with engine.caused_by(ChangeReason(Cause.FAILOVER, say("guest-cluster-handles-failure"))):
            engine.change(service, state="pending", owner=others[0], failovers=service.failovers + 1)
        engine.after(RESTART_MS, f"guest-cluster:{service_id}", "guest-service-online", service_id)


def online(engine: Engine, service_id: str) -> None:
    """Timer: the service should be online now; with a fault it fails again."""
    service = engine.facts.find(GuestService, service_id)
    if service is None:
        return
    if not _runs(engine, service.owner) or engine.memo.get(f"guest-broken:{service_id}") == service.owner:
        engine.change(service, state="failed", information=say("service-failed"))
        engine.after(CHECK_MS, f"guest-cluster:{service_id}", "guest-cluster", service_id)
        return
    engine.change(service, state="online", information=NOTHING, restarts=0)


def _runs(engine: Engine, vm: str) -> bool:
    machine = engine.facts.find(VirtualMachine, vm)
    return machine is not None and machine.power is Power.RUNNING
