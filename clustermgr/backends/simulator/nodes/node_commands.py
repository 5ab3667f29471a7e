"""Commands for nodes: pause, drain, resume, start, stop, shut down, evict, vote."""

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import Drain, Service
from clustermgr.backends.simulator.nodes import (
    drains,
    failback,
    forming,
    isolation,
    lost_roles,
    membership,
    power,
    starting,
)
from clustermgr.backends.simulator.quorum import services, votes
from clustermgr.backends.simulator.storage import maintenance_mode, ownership, volumes
from clusters.domain import commands, quorum
from clusters.domain.actions import conditions as when
from clusters.domain.actions.definition import ActionContext, Check
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Interface, Resource, Role, VolumeAccess
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.placement.leaving_nodes import marked_as_shutting_down
from clusters.domain.states import DrainState, NodeState

AFTER_DRAINS = {
    "stop": commands.StopNode, "evict": commands.EvictNode, "shut-down": commands.ShutDownNode,
    "restart": commands.ShutDownNode,
}  # fmt: skip


@handles(commands.PauseNode)
def pause(engine: Engine, key: str, command: commands.PauseNode) -> None:
    """Pause the node, and with `drain` move its roles away (D05-D10, D13)."""
    refused = _first_refusal(engine, command.node, when.node_in_service, when.node_not_draining)
    if command.target and engine.facts.node(command.target).state is not NodeState.UP:
        refused = refused or say("target-not-up", node=command.target)
    if command.drain:
        refused = refused or maintenance_mode.degraded_refusal(engine)
    if refused:
        engine.finish(key, refused)
        return
    why = ChangeReason(Cause.DRAIN if command.drain else Cause.USER, say("node-was-paused", node=command.node), key)
    with engine.caused_by(why):
        engine.change(engine.facts.node(command.node), paused=True)
        services.refresh_node(engine, command.node)
    volumes.refresh_pools(engine)
    if command.drain:
        drains.begin(engine, Drain(command.node, why, key, command.target))
    else:
        engine.finish(key)


@handles(commands.ResumeNode)
def resume(engine: Engine, key: str, command: commands.ResumeNode) -> None:
    """Let the node host roles again, with or without failback of drained roles (D11, D12)."""
    refused = _first_refusal(engine, command.node, when.node_paused)
    if refused:
        engine.finish(key, refused)
        return
    if command.node in engine.drains:
        drains.cancel(engine, engine.drains[command.node])
    with engine.caused_by(ChangeReason(Cause.USER, say("node-resumed", node=command.node), key)):
        node = engine.facts.node(command.node)
        engine.change(node, paused=False, drain=DrainState.NONE, drain_done=0, drain_total=0)
        services.refresh_node(engine, command.node)
        drains.forget_reasons(engine, command.node)
        maintenance_mode.node_resumed(engine, command.node)
        if command.failback is commands.Failback.IMMEDIATE:
            ownership.return_disks(engine, command.node)
        else:
            ownership.forget_drained_disks(engine, command.node)
    if command.failback is commands.Failback.IMMEDIATE:
        failback.return_drained(engine, command.node, key)
    else:
        if command.failback is commands.Failback.NONE:
            failback.forget_drained(engine, command.node)
        engine.finish(key)
    failback.nodes_available(engine, command.node)


@handles(commands.StartNode)
def start(engine: Engine, key: str, command: commands.StartNode) -> None:
    """Start the Cluster service, if requested with forced quorum, without forming a cluster, or out of quarantine (Q13,
    R05)."""
    node = command.node
    if node not in engine.world.powered:
        _switch_on(engine, key, command)
        return
    if command.force_quorum and engine.facts.cluster.has_quorum:
        engine.finish(key, say("already-quorum"))
        return
    if services.quarantined(engine, node) and not (command.clear_quarantine or command.force_quorum):
        engine.finish(key, say("node-quarantined"))
        return
    # Starting one node ends the stop of the cluster: it may form one with other nodes that try to.
    engine.memo.pop("stopped", None)
    with engine.caused_by(ChangeReason(Cause.USER, say("node-started", node=node), key)):
        if services.quarantined(engine, node):
            forming.clear_quarantine(engine, node)
        if engine.services[node] in (Service.STOPPED, Service.OFF):
            services.set_service(engine, node, Service.TRYING)
            services.report_waiting_nodes(engine)
        _set_join_only(engine, command)
        if command.force_quorum:
            forming.force(engine, node)
        else:
            membership.check_heartbeats(engine)
    starting.check_node_start(engine, node, key)


@handles(commands.StopNode)
def stop(engine: Engine, key: str, command: commands.StopNode) -> None:
    """Stop the Cluster service after its roles have moved away (D14)."""
    if engine.services[command.node] is not Service.MEMBER:
        _stop_outside(engine, key, command.node)
        return
    _leave(engine, key, command.node, "stop", drained=False)


@handles(commands.ShutDownNode)
def shut_down(engine: Engine, key: str, command: commands.ShutDownNode) -> None:
    """Shut down the operating system; DrainOnShutdown drains the node first."""
    if command.node not in engine.world.powered:
        engine.finish(key, say("node-has-no-power", node=command.node))
        return
    what = "restart" if command.restart else "shut-down"
    if engine.services[command.node] is not Service.MEMBER:
        power.shut_down(engine, command.node, restart=command.restart)
        if command.restart:
            starting.check_node_start(engine, command.node, key)
        else:
            engine.finish(key)
        return
    drained = bool(engine.setting("DrainOnShutdown", 0)) and engine.profile.drain
    _leave(engine, key, command.node, what, drained=drained)


def drained(engine: Engine, node: str, afterwards: str, task: str) -> None:
    """Timer: the drain has ended; continue with `afterwards`."""
    with engine.caused_by(ChangeReason(Cause.USER, say("node-stopped", node=node), task)):
        engine.change(engine.facts.node(node), drain=DrainState.NONE, drain_done=0, drain_total=0)
        if afterwards == "evict" and services.members(engine) == (node,):
            engine.finish(task, say("last-node"))  # the others have left meanwhile
            return
        if refused := gate.last_refusal(engine, task, AFTER_DRAINS[afterwards](node)):
            drains.forget_reasons(engine, node)
            services.refresh_node(engine, node)
            engine.finish(task, refused)
            return
        if engine.services[node] is Service.MEMBER and afterwards in ("stop", "evict"):
            membership.leave(engine, node, Service.STOPPED)
        elif afterwards not in ("stop", "evict"):
            power.shut_down(engine, node, restart=afterwards == "restart")
        if afterwards == "evict":
            _remove(engine, node)
    if afterwards == "restart":
        starting.follow_restart(engine, node, task)
    else:
        engine.finish(task)


@handles(commands.EvictNode)
def evict(engine: Engine, key: str, command: commands.EvictNode) -> None:
    """Remove the node from the cluster."""
    if len(engine.facts.nodes()) == 1 or services.members(engine) == (command.node,):
        engine.finish(key, say("last-node"))
    elif refused := _first_refusal(engine, command.node, when.has_quorum):
        engine.finish(key, refused)
    elif engine.services[command.node] is Service.MEMBER:
        if refused := votes.eviction_refusal(engine, command.node):
            engine.finish(key, refused)
        else:
            _leave(engine, key, command.node, "evict", drained=False)
    else:
        with engine.caused_by(ChangeReason(Cause.USER, say("node-evicted", node=command.node), key)):
            if engine.services[command.node] is Service.ISOLATED:
                services.set_service(engine, command.node, Service.STOPPED)
                isolation.stop_machines(engine, command.node)
            else:
                lost_roles.node_lost(engine, command.node)
            _remove(engine, command.node)
        engine.finish(key)


@handles(commands.SetNode)
def set_node(engine: Engine, key: str, command: commands.SetNode) -> None:
    """Set the assigned vote of the node. Dynamic quorum never gives a removed vote back (Q11)."""
    refused = _first_refusal(engine, command.node, when.has_quorum)
    if refused:
        engine.finish(key, refused)
        return
    for name, value in command.values:
        if name != "assigned_vote" or value not in ("0", "1"):
            engine.finish(key, say("no-such-property", name=name))
            return
        after = quorum.assign(votes.present_votes(engine), command.node, int(value))
        if refused := votes.refusal(engine, after):
            engine.finish(key, refused)
            return
        with engine.caused_by(ChangeReason(Cause.USER, NOTHING, key)):
            engine.change(engine.facts.node(command.node), assigned_vote=int(value))
            votes.apply(engine, after)
    engine.finish(key)
    membership.check_heartbeats(engine)


def _first_refusal(engine: Engine, node: str, *checks: Check) -> Message:
    context = ActionContext(engine.facts)
    key = Key("node", node)
    return next((reason for check in checks if (reason := check(context, key))), NOTHING)


def _leave(engine: Engine, key: str, node: str, afterwards: str, *, drained: bool) -> None:
    """Move the roles away, by a drain or by their offline actions, then continue with `afterwards`."""
    cause = Cause.DRAIN if drained else Cause.FAILOVER
    why = ChangeReason(cause, say("node-stopped", node=node), key)
    drain = Drain(node, why, key, afterwards=afterwards, gentle=drained, remember=False)
    # Stopping replaces the drain: two drains would move the same roles twice.
    if node in engine.drains:
        engine.finish(engine.drains.pop(node).task, say("interrupted-by-operation", by=cause))
    with engine.caused_by(why):
        engine.put(marked_as_shutting_down(engine.facts.node(node)))
    drains.begin(engine, drain)


def _switch_on(engine: Engine, key: str, command: commands.StartNode) -> None:
    """Switch on a node that was shut down, which also starts its service; one with a power fault stays off."""
    broken = engine.facts.find(ActiveFault, fault_id(Fault(FaultType.POWER, command.node)))
    if broken or command.force_quorum:
        engine.finish(key, say("node-has-no-power", node=command.node))
        return
    power.switch_on(engine, command.node)
    _set_join_only(engine, command)
    starting.check_node_start(engine, command.node, key)


def _set_join_only(engine: Engine, command: commands.StartNode) -> None:
    """Record whether the node may only join a cluster, and not form one. This is necessary beside forced quorum."""
    if command.prevent_quorum and not command.force_quorum:
        engine.memo[f"joins-only:{command.node}"] = True
    else:
        engine.memo.pop(f"joins-only:{command.node}", None)


def _stop_outside(engine: Engine, key: str, node: str) -> None:
    if engine.services[node] is Service.OFF:
        engine.finish(key, say("already-stopped"))
        return
    engine.timeline.stop(f"join:{node}")
    isolation.stop_outside(engine, node, Service.STOPPED)
    services.report_waiting_nodes(engine)
    membership.check_heartbeats(engine)
    engine.finish(key)


def _remove_from_owners(engine: Engine, node: str) -> None:
    """Remove the node from the preferred owners of roles and the possible owners of resources."""
    for role in engine.facts.all(Role):
        if node in role.preferred_owners:
            engine.change(role, preferred_owners=tuple(owner for owner in role.preferred_owners if owner != node))
    for resource in engine.facts.all(Resource):
        owners = resource.possible_owners or ()
        if node in owners:
            engine.change(resource, possible_owners=tuple(owner for owner in owners if owner != node))


def _remove(engine: Engine, node: str) -> None:
    """Delete the node; roles that could not leave it get another owner."""
    others = [other for other in engine.facts.nodes() if other.id != node]
    # Every role needs an owner, even if its possible owners say that it cannot run there. A node that takes no roles is
    # the last choice.
    owner = min(others, key=lambda other: bool(node_refusal(other))).id
    for role in engine.facts.roles_on(node):
        role = engine.change(role, owner=owner)
        if migration := engine.migration_of(role):
            migration.changed(engine, role)
    _remove_from_owners(engine, node)
    gone = [Key("interface", adapter.id) for adapter in engine.facts.all(Interface) if adapter.node == node]
    gone += [Key("access", access.id) for access in engine.facts.all(VolumeAccess) if access.node == node]
    for key in gone:
        engine.remove(key)
    engine.log(1011, Key("node", node), owner, node=engine.facts.node(node).name)
    engine.remove(Key("node", node))
    del engine.services[node]
    for timer in ("boot", "join", "isolation", "quarantine", "flap", "outsider"):
        engine.timeline.stop(f"{timer}:{node}")
    engine.world.powered.discard(node)
    engine.world.running.pop(node, None)
    for nodes in engine.world.links.values():
        if node in nodes:
            nodes.remove(node)
    engine.nodes_changed()
    # The vote itself is gone, so the majority is counted again.
    votes.adjust(engine)
    membership.check_heartbeats(engine)
