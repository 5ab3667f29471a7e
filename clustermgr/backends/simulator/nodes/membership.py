"""Cluster membership. Nodes that send no heartbeats are removed after delay × threshold, if the others have quorum.

If the cluster splits, at most one side continues. On the others, the Cluster service stops and tries to join (Q12).
"""

from collections.abc import Mapping, Sequence

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import discovery, isolation, lost_roles, system_log
from clustermgr.backends.simulator.quorum import services, votes, witness
from clustermgr.backends.simulator.quorum.services import members
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say


def check_heartbeats(engine: Engine) -> None:
    """Check after a change of links or services which members send heartbeats, and which nodes can join."""
    now_members = members(engine)
    main = main_side(engine, now_members)
    silent = {node for node in now_members if node not in main}
    # The time of nodes that were missing already continues, so that a second failure does not extend it.
    engine.silent = {node: engine.silent.get(node, engine.now) for node in sorted(silent)}
    if engine.silent:
        left = min(engine.silent.values()) + heartbeat_timeout_ms(engine) - engine.now
        engine.after(left, "regroup", "regroup")
    else:
        engine.timeline.stop("regroup")
    discovery.find_cluster(engine, main)
    _watch_quarantined(engine, main)


def _watch_quarantined(engine: Engine, main: Sequence[str]) -> None:
    """Start timers for unreachable nodes that run roles without being members, such as quarantined nodes (R04)."""
    for node, service in sorted(engine.services.items()):
        timer = f"outsider:{node}"
        watched = service not in (Service.MEMBER, Service.ISOLATED) and bool(main)
        if not watched or discovery.reaches_member(engine, node, main):
            engine.timeline.stop(timer)
        elif lost_roles.is_running_roles(engine, node) and not engine.timeline.is_running(timer):
            engine.after(heartbeat_timeout_ms(engine), timer, "outsider-lost", node)


def quarantined_lost(engine: Engine, node: str) -> None:
    """Timer: a quarantined node sent no heartbeats for too long; roles that have not left it fail over."""
    lost_roles.node_lost(engine, node)


def main_side(engine: Engine, nodes: Sequence[str]) -> list[str]:
    """Return the members that continue: those on the side of a forced node, otherwise those with quorum."""
    if engine.facts.cluster.forced:
        host = engine.facts.cluster.current_host
        return next((group for group in engine.world.connected_groups(nodes) if host in group), [])
    return votes.side_with_quorum(engine, nodes)


def heartbeat_timeout_ms(engine: Engine) -> int:
    """Return how long a node may send no heartbeats: delay × threshold."""
    profile = engine.profile
    delay = engine.setting("SameSubnetDelay", profile.heartbeat_delay_ms)
    return delay * engine.setting("SameSubnetThreshold", profile.heartbeat_threshold)


def regroup(engine: Engine) -> None:
    """Timer: a node sent no heartbeats for too long; remove all that do not respond now."""
    now_members = members(engine)
    main = main_side(engine, now_members)
    silent = engine.silent
    engine.silent = {}
    # Also those whose time is not over yet, because all nodes are checked together.
    gone = [node for node in now_members if node not in main]
    if main:
        _remove(engine, {node: engine.now - silent.get(node, engine.now) for node in gone})
    elif now_members:
        lose_quorum(engine)
    check_heartbeats(engine)


def isolation_over(engine: Engine, node: str) -> None:
    """Timer: the node was isolated for too long; it stops its machines, and they fail over (R03)."""
    if engine.services[node] is not Service.ISOLATED:
        return
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("isolated-too-long", node=node))):
        alive = node in engine.world.powered
        service = Service.TRYING if alive else Service.OFF
        services.set_service(engine, node, service, say("node-isolated-too-long"))
        isolation.stop_machines(engine, node)
    check_heartbeats(engine)


def lose_quorum(engine: Engine) -> None:
    """End the Cluster service on all nodes, because no side has a majority (Q12)."""
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("quorum-lost"))):
        lost_roles.cancel_moves(engine)
        gone = members(engine)
        engine.change(engine.facts.cluster, has_quorum=False, forced=False, current_host="")
        for node in gone:
            if node in engine.world.powered:
                engine.log(1177, Key("node", node), node, node=engine.facts.node(node).name)
                system_log.lost_quorum(engine, node, gone)
                services.set_service(engine, node, Service.TRYING, say("waiting-for-quorum"))
            else:
                services.set_service(engine, node, Service.OFF)
            volumes.node_left(engine, node)
        services.report_waiting_nodes(engine)
        votes.apply(engine, votes.present_votes(engine))
        witness.cluster_stopped(engine)
        lost_roles.quorum_lost(engine)


def _remove(engine: Engine, gone: Mapping[str, int]) -> None:
    """Remove these nodes: write event 1135 for each, adjust the votes, and start their roles on others.

    `gone` has the time without heartbeats in milliseconds, by node.
    """
    for node, silent_ms in gone.items():
        with engine.caused_by(ChangeReason(Cause.CLUSTER, say("heartbeats-lost", silent_s=silent_ms / 1000))):
            _remove_node(engine, node)
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("heartbeats-lost"))):
        votes.membership_changed(engine)
        volumes.refresh(engine)
        # After votes and storage are updated, so that no role is placed where it cannot start.
        for node in gone:
            if engine.services[node] is not Service.ISOLATED:
                lost_roles.node_lost(engine, node)


def _remove_node(engine: Engine, node: str) -> None:
    alive = node in engine.world.powered
    engine.log(1135, Key("node", node), engine.facts.cluster.current_host, node=engine.facts.node(node).name)
    engine.departures.setdefault(node, []).append(engine.now)
    if alive:
        engine.log(1177, Key("node", node), node, node=engine.facts.node(node).name)
        system_log.lost_quorum(engine, node, members(engine))
    # A node without power has no machines that could continue.
    if alive and lost_roles.resiliency_ms(engine):
        isolation.isolate(engine, node)
    else:
        services.set_service(engine, node, Service.TRYING if alive else Service.OFF, say("node-without-heartbeats"))
    isolation.quarantine_if_unstable(engine, node)


def leave(engine: Engine, node: str, service: Service) -> None:
    """Let a node leave in order: first its vote, then its service; what it still owned fails over."""
    votes.give_up_vote(engine, node)
    services.set_service(engine, node, service)
    votes.membership_changed(engine)
    left = members(engine)
    if not left and service is not Service.TRYING:  # TRYING: the node restarted unexpectedly
        engine.memo[votes.LEFT_IN_ORDER] = True
    if not main_side(engine, left):
        lose_quorum(engine)
    volumes.refresh(engine)  # before its roles start elsewhere, because they need the new coordinator
    lost_roles.node_lost(engine, node)
    check_heartbeats(engine)
