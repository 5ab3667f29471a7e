"""Commands for the whole cluster: start and stop it on all nodes (D15)."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import drains, membership, starting
from clustermgr.backends.simulator.quorum import services, votes, witness
from clustermgr.backends.simulator.quorum.services import members
from clustermgr.backends.simulator.roles import role_changes, role_commands, start_order, transfers
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.commands import StartCluster, StopCluster
from clusters.domain.items import Resource, Role
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, say
from clusters.domain.placement.recovery import by_priority
from clusters.domain.states import ResourceState, RoleState

CHECK_MS = 1_000


@handles(StartCluster)
def start(engine: Engine, key: str, command: StartCluster) -> None:
    """Start the Cluster service on all nodes; the cluster forms when enough nodes can communicate."""
    engine.memo.pop("stopped", None)
    waiting = NOTHING if engine.facts.cluster.has_quorum else services.why_not_member(engine)
    with engine.caused_by(ChangeReason(Cause.USER, NOTHING, key)):
        for node, service in sorted(engine.services.items()):
            engine.memo.pop(f"joins-only:{node}", None)
            if service is Service.STOPPED:
                services.set_service(engine, node, Service.TRYING, waiting)
        membership.check_heartbeats(engine)
    starting.check_cluster_start(engine, key)


@handles(StopCluster)
def stop(engine: Engine, key: str, command: StopCluster) -> None:
    """Take every role offline with its offline action, then stop the service on all nodes."""
    if not engine.facts.cluster.has_quorum:
        engine.finish(key, say("no-quorum"))
        return
    why = ChangeReason(Cause.USER, say("cluster-stopped"), key)
    for drain in list(engine.drains.values()):
        drains.cancel(engine, drain)
    _take_roles_offline(engine, why)
    engine.memo["stopping"] = key
    engine.after(CHECK_MS, "stop-cluster", "stop-cluster")


def _take_roles_offline(engine: Engine, why: ChangeReason) -> None:
    """Take all roles offline, the least important first, and remember which were running."""
    engine.waiting.clear()
    for role in reversed(by_priority(engine.facts.all(Role))):
        transfers.abort(engine, role.id, say("cluster-stopped"))
        if change := start_order.stop_waiting(engine, role.id):
            role_changes.release(engine, change, say("cluster-stopped"))
        if role.state is not RoleState.OFFLINE:
            # Roles that were running start again with the cluster.
            wanted = {r.id: engine.wanted.get(r.id, False) for r in engine.facts.resources_of(role.id)}
            role_commands.take_role_offline(engine, role, why)
            engine.memo |= {f"was-wanted:{resource}": True for resource, was in wanted.items() if was}


def finish_stop(engine: Engine) -> None:
    """Timer: stop the service on all nodes when all roles are offline."""
    key = str(engine.memo.get("stopping", ""))
    why = ChangeReason(Cause.USER, say("cluster-stopped"), key)
    # Some resources of a failed role may be online.
    may_run = (RoleState.ONLINE, RoleState.PARTIAL, RoleState.FAILED)
    running = [role for role in engine.facts.all(Role) if role.state in may_run]
    if any(role.id not in engine.role_changes for role in running):
        _take_roles_offline(engine, why)  # a user has started one meanwhile
    # If quorum is lost, no role can go offline in order any more.
    if engine.role_changes and engine.facts.cluster.has_quorum:
        engine.after(CHECK_MS, "stop-cluster", "stop-cluster")
        return
    engine.memo.pop("stopping", None)
    outcome = services.without_quorum(engine)
    engine.memo["stopped"] = True
    with engine.caused_by(why):
        engine.change(engine.facts.cluster, has_quorum=False, forced=False, current_host="")
        for node in members(engine):
            services.set_service(engine, node, Service.STOPPED, say("service-stopped"))
            volumes.node_left(engine, node)
        votes.apply(engine, votes.present_votes(engine))
        witness.cluster_stopped(engine)
        for name in [name for name in engine.memo if name.startswith("was-wanted:")]:
            del engine.memo[name]
            engine.wanted[name.removeprefix("was-wanted:")] = True
        for resource in engine.facts.all(Resource):
            if resource.state is ResourceState.FAILED:
                engine.change(resource, state=ResourceState.OFFLINE, information=NOTHING)
        for role in engine.facts.all(Role):
            role_changes.settle(engine, role.id)
        membership.check_heartbeats(engine)
    engine.finish(key, outcome)
