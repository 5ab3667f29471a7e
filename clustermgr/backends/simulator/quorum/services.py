"""The state of the Cluster service on each node, and the node state that follows from it."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import NodeState

NODE_STATES: dict[Service, NodeState] = {
    Service.OFF: NodeState.DOWN,
    Service.STOPPED: NodeState.DOWN,
    Service.TRYING: NodeState.DOWN,
    Service.JOINING: NodeState.JOINING,
    Service.MEMBER: NodeState.UP,
    Service.ISOLATED: NodeState.ISOLATED,
    Service.RIVAL: NodeState.DOWN,
}


def set_service(engine: Engine, node_id: str, service: Service, information: Message = NOTHING) -> None:
    """Change the state of the node's Cluster service."""
    engine.services[node_id] = service
    if service not in (Service.TRYING, Service.JOINING):
        engine.memo.pop(f"joins-only:{node_id}", None)  # this option of a start ends with it
    refresh_node(engine, node_id, information)


def refresh_node(engine: Engine, node_id: str, information: Message = NOTHING) -> None:
    """Update the state that is shown for the node; paused and quarantined have priority (D09, R04)."""
    node = engine.facts.node(node_id)
    service = engine.services[node_id]
    state = NODE_STATES[service]
    if quarantined(engine, node_id) and service is not Service.MEMBER:
        state = NodeState.QUARANTINED
    elif service is Service.MEMBER and node.paused:
        state = NodeState.PAUSED
    until = node.until if state in (NodeState.ISOLATED, NodeState.QUARANTINED) else None
    engine.change(node, state=state, until=until, information=information)


def report_waiting_nodes(engine: Engine) -> None:
    """Let the nodes with power say why they are down while there is no cluster. Otherwise they count as silent."""
    if engine.facts.cluster.has_quorum:
        return
    for node, service in sorted(engine.services.items()):
        if node not in engine.world.powered or engine.facts.node(node).information:
            continue
        if service is Service.STOPPED:
            refresh_node(engine, node, say("service-stopped"))
        elif service is Service.TRYING:
            refresh_node(engine, node, why_not_member(engine))


def members(engine: Engine) -> tuple[str, ...]:
    """Return the nodes that are members of the cluster, by id."""
    return tuple(sorted(node for node, service in engine.services.items() if service is Service.MEMBER))


def may_form(engine: Engine, node: str) -> bool:
    """Return whether the node may help to form a cluster when there is none."""
    return node in engine.world.powered and not quarantined(engine, node) and f"joins-only:{node}" not in engine.memo


def quarantined(engine: Engine, node: str) -> bool:
    """Return whether the node is in quarantine."""
    return engine.timeline.is_running(f"quarantine:{node}")


def is_missing(engine: Engine, node: str) -> bool:
    """Return whether the node sends no heartbeats, so that the others will soon remove it."""
    return node in engine.silent or engine.timeline.is_running(f"outsider:{node}")


def without_quorum(engine: Engine) -> Message:
    """Return that the cluster has no quorum, or NOTHING."""
    return NOTHING if engine.facts.cluster.has_quorum else say("no-quorum")


def why_not_member(engine: Engine) -> Message:
    """Return what a node with power says without a cluster. One that was shut down waits for its start."""
    return say("service-stopped" if engine.memo.get("stopped") else "waiting-for-quorum")
