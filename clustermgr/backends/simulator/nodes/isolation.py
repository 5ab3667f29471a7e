"""Compute resiliency and quarantine, since 2016 (R01-R06): the machines of an isolated node continue to run for a
while."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import failback, lost_roles
from clustermgr.backends.simulator.quorum import services, votes
from clustermgr.backends.simulator.roles import status
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say

HOUR_MS = 3_600_000
MAX_QUARANTINED = 0.25  # share of all nodes (R06)


def isolate(engine: Engine, node: str) -> None:
    """Remove the node from the cluster, and let its machines run without monitoring (R01)."""
    period = lost_roles.resiliency_ms(engine)
    engine.change(engine.facts.node(node), until=engine.moment(period))
    services.set_service(engine, node, Service.ISOLATED, say("incident-node-isolated"))
    name = engine.facts.node(node).name
    engine.log(1673, Key("node", node), engine.facts.cluster.current_host, node=name)
    engine.log(1681, Key("node", node), engine.facts.cluster.current_host, node=name)
    engine.after(period, f"isolation:{node}", "isolation-over", node)
    lost_roles.node_isolated(engine, node)


def stop_machines(engine: Engine, node: str) -> None:
    """Stop the machines of an isolated node; they fail over."""
    engine.timeline.stop(f"isolation:{node}")
    volumes.node_left(engine, node)
    engine.log(1682, Key("node", node), engine.facts.cluster.current_host, node=engine.facts.node(node).name)
    lost_roles.node_lost(engine, node)


def stop_outside(engine: Engine, node: str, service: Service) -> None:
    """Stop the service of a node that is no member; what still runs on it fails over."""
    isolated = engine.services[node] is Service.ISOLATED
    services.set_service(engine, node, service)
    if isolated:
        stop_machines(engine, node)
    elif lost_roles.is_running_roles(engine, node):
        lost_roles.node_lost(engine, node)


def reconnect(engine: Engine, node: str) -> None:
    """Make an isolated node a member again (R02); a quarantined one is drained first (R04)."""
    engine.timeline.stop(f"isolation:{node}")
    if services.quarantined(engine, node):
        services.set_service(engine, node, Service.TRYING)
        volumes.node_left(engine, node)
        lost_roles.drain_quarantined(engine, node)
        return
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("node-returned", node=node))):
        services.set_service(engine, node, Service.MEMBER)
        name = engine.facts.node(node).name
        engine.log(1680, Key("node", node), node, node=name)
        engine.log(1682, Key("node", node), node, node=name)
        votes.membership_changed(engine)
        for role in engine.facts.roles_on(node):
            status.refresh(engine, role.id)
        lost_roles.check_processes(engine, node)
        volumes.refresh(engine)
    failback.nodes_available(engine, node)
    engine.after(0, "sense", "sense")


def quarantine_if_unstable(engine: Engine, node: str) -> None:
    """Quarantine a node that has left the cluster unexpectedly too often within an hour (R04, R06)."""
    threshold = engine.setting("QuarantineThreshold", 0)
    recent = [at for at in engine.departures.get(node, []) if at > engine.now - HOUR_MS]
    engine.departures[node] = recent
    nodes = engine.facts.all(Node)
    # Including this node, because quarantine of more than a quarter could cost the quorum. A single node is always
    # possible.
    quarantined = sum(services.quarantined(engine, other.id) for other in nodes)
    if not threshold or len(recent) < threshold or quarantined + 1 > max(MAX_QUARANTINED * len(nodes), 1):
        return
    duration = engine.setting("QuarantineDuration", 0) * 1000
    engine.after(duration, f"quarantine:{node}", "quarantine-over", node)
    engine.change(engine.facts.node(node), until=engine.moment(duration))
    services.refresh_node(engine, node, say("quarantined", leaves=len(recent)))
    engine.log(1672, Key("node", node), engine.facts.cluster.current_host, node=engine.facts.node(node).name)
