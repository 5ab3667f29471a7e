"""Switches nodes on and off. The cluster notices the effects later."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import isolation, lost_roles, membership, networks, system_log
from clustermgr.backends.simulator.quorum import services
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, say

BOOT_MS = 60_000
SHUTTING_DOWN = "shutting-down"
"""In `Engine.memo`: the node whose operating system is shutting down in order at this moment."""


def switch_off(engine: Engine, node: str, stop_code: int = 0) -> None:
    """Switch the power off, or crash with a stop code: everything on the node ends immediately, and the cluster notices
    missing heartbeats."""
    system_log.halting(engine, node, stop_code)
    engine.world.powered.discard(node)
    engine.world.running.pop(node, None)
    engine.timeline.stop(f"boot:{node}")
    engine.timeline.stop(f"join:{node}")
    _report_power(engine, node)
    # A member stays one until its heartbeats are missed.
    if engine.services[node] in (Service.TRYING, Service.JOINING, Service.STOPPED, Service.RIVAL):
        services.set_service(engine, node, Service.OFF)
    refresh_all(engine)


def switch_on(engine: Engine, node: str) -> None:
    """Switch the power on; the operating system needs time to start."""
    if node in engine.services and node not in engine.world.powered:
        engine.after(engine.with_jitter(BOOT_MS), f"boot:{node}", "booted", node)


def booted(engine: Engine, node: str) -> None:
    """Timer: the operating system and the Cluster service have started."""
    engine.world.powered.add(node)
    system_log.booted(engine, node)
    _report_power(engine, node)
    if engine.services[node] is Service.MEMBER:  # the cluster had not noticed yet
        with engine.caused_by(ChangeReason(Cause.CLUSTER, say("node-restarted", node=node))):
            membership.leave(engine, node, Service.TRYING)
    elif engine.services[node] is Service.ISOLATED:
        membership.isolation_over(engine, node)
    elif lost_roles.is_running_roles(engine, node):
        lost_roles.node_lost(engine, node)
    information = NOTHING if engine.facts.cluster.has_quorum else services.why_not_member(engine)
    services.set_service(engine, node, Service.TRYING, information)
    refresh_all(engine)


def shut_down(
    engine: Engine, node: str, *, restart: bool, program: str = system_log.SHUTDOWN_PROGRAM, account: str = ""
) -> None:
    """Shut down the operating system in order, with the Cluster service first."""
    engine.memo[SHUTTING_DOWN] = node
    if engine.services[node] is Service.MEMBER:
        membership.leave(engine, node, Service.OFF)
    else:
        isolation.stop_outside(engine, node, Service.OFF)
    system_log.shutting_down(engine, node, program, account)
    switch_off(engine, node)
    del engine.memo[SHUTTING_DOWN]
    services.set_service(engine, node, Service.OFF)
    if restart:
        switch_on(engine, node)


def _report_power(engine: Engine, node: str) -> None:
    for handler in engine.tables.on_power:
        handler(engine, node)


def refresh_all(engine: Engine) -> None:
    """Update networks, storage and membership after a change of power, links or paths."""
    # In this order: coordinators depend on links, and missing heartbeats on both.
    networks.refresh(engine)
    volumes.refresh(engine)
    membership.check_heartbeats(engine)
