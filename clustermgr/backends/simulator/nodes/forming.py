"""Nodes join the cluster, form it again, or return after their quarantine."""

from collections.abc import Sequence

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import discovery, failback, lost_roles, membership
from clustermgr.backends.simulator.quorum import services, votes, witness
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say


def join(engine: Engine, node: str) -> None:
    """Timer: a node has joined; its vote returns, and what waited for it continues."""
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("node-joined", node=node))):
        services.set_service(engine, node, Service.MEMBER)
        engine.log(1062, Key("node", node), node, node=engine.facts.node(node).name)
        votes.membership_changed(engine)
        # The node may have restarted so quickly that the cluster did not notice, but its machines have stopped.
        lost_roles.check_processes(engine, node)
    volumes.refresh(engine)
    membership.check_heartbeats(engine)
    failback.nodes_available(engine, node)
    for handler in engine.tables.on_join:
        handler(engine)


def form(engine: Engine) -> None:
    """Timer: enough nodes can communicate, and form the cluster again."""
    side = discovery.forming_nodes(engine)
    if not side:
        return
    engine.change(engine.facts.cluster, has_quorum=True)
    start_cluster(engine, side)


def force(engine: Engine, node: str) -> None:
    """Form the cluster with one node and its configuration, whatever the votes say (Q13)."""
    engine.change(engine.facts.cluster, has_quorum=True, forced=True, current_host=node)
    start_cluster(engine, [node])


def start_cluster(engine: Engine, side: Sequence[str]) -> None:
    """Form the cluster with these nodes, and start all roles that should run."""
    engine.memo.pop(votes.LEFT_IN_ORDER, None)
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("cluster-formed"))):
        for node in side:
            services.set_service(engine, node, Service.MEMBER)
            engine.log(1061 if node == side[0] else 1062, Key("node", node), node, node=engine.facts.node(node).name)
        witness.health_checked(engine)  # forming a cluster includes a check of the witness
        votes.membership_changed(engine)
        volumes.refresh(engine)
        lost_roles.cluster_formed(engine)
    membership.check_heartbeats(engine)
    failback.nodes_available(engine, *side)


def clear_quarantine(engine: Engine, node: str) -> None:
    """End the quarantine, early or by its timer, so that the node can join (R05)."""
    engine.timeline.stop(f"quarantine:{node}")
    engine.departures.pop(node, None)
    services.refresh_node(engine, node)
    membership.check_heartbeats(engine)
