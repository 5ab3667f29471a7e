"""A random event of demo clusters: a clustered service in a guest fails once."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import guests
from clusters.domain.messages import say
from vms.domain.items import GuestService


def fail_service(engine: Engine) -> None:
    """Let a clustered service fail once, so that its guest cluster restarts it."""
    services = [service for service in engine.facts.all(GuestService) if service.state == "online"]
    if services:
        service = engine.random.choice(services)
        engine.change(service, state="failed", information=say("service-failed"))
        engine.after(guests.CHECK_MS, f"guest-cluster:{service.id}", "guest-cluster", service.id)
