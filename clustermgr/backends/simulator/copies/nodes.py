"""The nodes of a copy: their power, their Cluster service, and the votes."""

from datetime import timedelta

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import discovery, lost_roles
from clustermgr.backends.simulator.quorum import votes
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.items import Interface, Node, Witness
from clusters.domain.states import NetworkState, NodeState, WitnessState
from clusters.domain.values.item_copies import updated
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import RoleStatus

SERVICES = {NodeState.JOINING: Service.JOINING, NodeState.ISOLATED: Service.ISOLATED}


def adopt(engine: Engine) -> None:
    """Give each node the power and the service that its state shows."""
    facts = engine.facts
    is_running = bool(facts.cluster.has_quorum) and any(node.state in IN_SERVICE for node in facts.all(Node))
    facts.put(updated(facts.cluster, has_quorum=is_running))
    linked = {interface.node for interface in facts.all(Interface) if interface.state is NetworkState.UP}
    for node in facts.all(Node):
        # Whether the nodes of a stopped cluster have power is unknown. With power, they can be started.
        service = _service(engine, node, node.id in linked) if is_running else Service.STOPPED
        engine.services[node.id] = service
        if service is not Service.OFF:
            engine.world.powered.add(node.id)
        facts.put(updated(node, paused=node.paused or node.state is NodeState.PAUSED))
        _start_timers(engine, node, service)
    if witness := facts.find(Witness, "witness"):
        engine.world.witness_reachable = witness.state is WitnessState.ONLINE or not is_running


def complete(engine: Engine) -> None:
    """Count the memory in use, and correct votes with which the running cluster would have no quorum."""
    facts = engine.facts
    present = members(engine)
    for node in facts.all(Node):
        facts.put(updated(node, memory_used_mb=facts.bookings.memory_mb[node.id]))
    if present and facts.cluster.current_host not in present:
        facts.put(updated(facts.cluster, current_host=present[0]))
    # Votes and states are not read at the same moment.
    if present and not facts.cluster.forced and not votes.side_with_quorum(engine, present):
        votes.adjust(engine)


def _service(engine: Engine, node: Node, is_linked: bool) -> Service:
    if node.state in IN_SERVICE:
        return Service.MEMBER
    if node.state is NodeState.QUARANTINED:
        is_cut_off = any(role.status == RoleStatus.UNMONITORED for role in engine.facts.roles_on(node.id))
        return Service.ISOLATED if is_cut_off else Service.TRYING
    return SERVICES.get(node.state, Service.STOPPED if is_linked else Service.OFF)


def _start_timers(engine: Engine, node: Node, service: Service) -> None:
    is_quarantined = node.state is NodeState.QUARANTINED
    left_ms = (node.until - engine.moment()) // timedelta(milliseconds=1) if node.until else None
    if is_quarantined:
        duration_ms = engine.setting("QuarantineDuration", 7200) * 1000
        engine.after(duration_ms if left_ms is None else left_ms, f"quarantine:{node.id}", "quarantine-over", node.id)
    if service is Service.ISOLATED:
        engine.world.isolated.add(node.id)
        isolated_ms = lost_roles.resiliency_ms(engine) if is_quarantined or left_ms is None else left_ms
        engine.after(isolated_ms, f"isolation:{node.id}", "isolation-over", node.id)
    if service is Service.JOINING:
        engine.after(discovery.JOIN_MS, f"join:{node.id}", "join", node.id)
