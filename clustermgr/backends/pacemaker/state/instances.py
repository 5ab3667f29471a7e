"""The state of each instance of a resource, from one view. Pure.

The state on unreliable nodes is unknown, whatever Pacemaker reports.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from itertools import chain

from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING, ResourceOperation
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Failure, Instance, ReportedNode
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state import failure_causes, fencing, first_starts
from clustermgr.backends.pacemaker.state.nodes import is_only_in_corosync, is_reliable, lost_nodes, unreliable_nodes
from clustermgr.backends.pacemaker.state.probes import is_unprobed_on
from clustermgr.backends.pacemaker.state.staying_roles import MOVABLE
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import ResourceState

MIGRATING = "Migrating"
STATES = {
    "Started": ResourceState.ONLINE,
    "Promoted": ResourceState.ONLINE,
    "Unpromoted": ResourceState.ONLINE,
    "Master": ResourceState.ONLINE,
    "Slave": ResourceState.ONLINE,
    "Stopped": ResourceState.OFFLINE,
    "Starting": ResourceState.ONLINE_PENDING,
    "Promoting": ResourceState.ONLINE_PENDING,
    MIGRATING: ResourceState.ONLINE_PENDING,
    "Stopping": ResourceState.OFFLINE_PENDING,
    "Demoting": ResourceState.OFFLINE_PENDING,
}
"""States of a resource, by Pacemaker's name. All others are unknown."""
RUNNING_TASKS = frozenset({"start", "migrate_from", "monitor"})  # succeed only where the resource is running
ACTIVE_STATES = frozenset(word for word, state in STATES.items() if state is ResourceState.ONLINE)
HELD_STOPPED = say("resource-held-stopped")


@dataclass(frozen=True, slots=True)
class InstanceStatus:
    """An instance of a resource, with its state."""

    instance: Instance
    state: ResourceState
    information: Message

    @property
    def owner(self) -> str:
        return self.instance.nodes[0] if self.instance.nodes else ""


def instance_status(instance: Instance, chosen: ChosenView, wanted: bool, spread: bool) -> InstanceStatus:
    """Return the state of an instance. `wanted`: it should run. `spread`: it may run on several nodes."""
    if not chosen.trusted:
        return InstanceStatus(instance, ResourceState.UNKNOWN, chosen.reason)
    instance = _one_owner(instance, chosen.view)
    state = STATES.get(instance.role, ResourceState.UNKNOWN)
    failures = _unresolved(instance, chosen.view)
    reason = _failure_reason(failures)
    cause = failure_causes.common_cause(failures)
    if unreliable := _unreliable_owners(instance, chosen):
        return InstanceStatus(instance, ResourceState.UNKNOWN, _owner_message(unreliable, chosen.view))
    if len(instance.nodes) > 1 and not spread and instance.role != MIGRATING:
        return InstanceStatus(instance, ResourceState.FAILED, say("several-owners", nodes=", ".join(instance.nodes)))
    if instance.blocked is True:
        runs = is_blocked_by_migration(instance, chosen.view)
        message = say("migration-blocked" if runs else "resource-blocked", reason=reason, cause=cause)
        return InstanceStatus(instance, ResourceState.FAILED, message)
    if state is ResourceState.OFFLINE and not spread and is_unprobed(instance, chosen.view):
        return InstanceStatus(instance, ResourceState.UNKNOWN, say("resource-not-probed"))
    if state is ResourceState.OFFLINE and (lost := lost_nodes(chosen.view)):
        return InstanceStatus(instance, ResourceState.UNKNOWN, say("may-run-on-lost-nodes", nodes=", ".join(lost)))
    ignored = instance.failed is True and instance.failure_ignored is True and state is ResourceState.ONLINE
    if (instance.failed is True and not ignored) or (state is ResourceState.OFFLINE and wanted and failures):
        message = say("resource-failed-because", reason=reason, cause=cause)
        return InstanceStatus(instance, ResourceState.FAILED, message)
    missing = None in (instance.managed, instance.failed, instance.blocked)
    if missing or (state is ResourceState.ONLINE and not instance.nodes):
        return InstanceStatus(instance, ResourceState.UNKNOWN, say("resource-facts-missing"))
    if ignored:
        return InstanceStatus(instance, state, say("resource-failure-ignored", reason=reason, cause=cause))
    return _without_failure(instance, state, _remark(instance, state, wanted, chosen.view), chosen, spread=spread)


def _without_failure(
    instance: Instance, state: ResourceState, remark: Message, chosen: ChosenView, *, spread: bool
) -> InstanceStatus:
    if spread and remark == HELD_STOPPED and _is_about_to_start(instance, chosen):
        return InstanceStatus(instance, ResourceState.ONLINE_PENDING, NOTHING)
    return InstanceStatus(instance, state, remark)


def _is_about_to_start(instance: Instance, chosen: ChosenView) -> bool:
    """A clone that runs in part says which members it lacks."""
    view = chosen.view
    if any(unit.nodes and instance in unit.members for unit in view.monitor.units if unit.kind not in MOVABLE):
        return False
    if view.cib.operations.get(instance.id):
        return first_starts.is_start_expected(instance, chosen)
    return is_unprobed(instance, view)


def is_blocked_by_migration(instance: Instance, view: View) -> bool:
    """Return whether only a failed live migration blocks the resource, which continues to run on its node."""
    if instance.blocked is not True or instance.role not in ACTIVE_STATES:
        return False
    failed_tasks = {failure.task for failure in _unresolved(instance, view)}
    if failed_tasks == {"migrate_to"}:
        return True
    # Pacemaker also lists failures from which it has recovered since.
    newest = max(view.cib.operations.get(instance.id, ()), key=_when, default=None)
    has_failed_last = newest is not None and newest.task == "migrate_to" and newest.rc not in (0, RC_PENDING)
    return has_failed_last and "stop" not in failed_tasks


def _unresolved(instance: Instance, view: View) -> list[Failure]:
    """Return the failures since the last successful operation. Earlier ones do not explain the state."""
    successes = (operation for operation in view.cib.operations.get(instance.id, ()) if operation.rc == 0)
    last_success = max((done.at for done in successes if done.task in RUNNING_TASKS and done.at), default=None)
    failures = [failure for failure in view.monitor.failures if failure.resource == instance.id]
    if instance.failed or not last_success:
        return failures
    return [failure for failure in failures if not failure.at or failure.at >= last_success]


def _owner_message(owners: list[str], view: View) -> Message:
    """Return why the state of resources on these nodes is unknown: the node is joining, unclean, or was stopped with
    unmanaged resources, which may still be running there."""
    nodes = [node for node in view.monitor.nodes if node.id in owners]
    names = ", ".join(owners)
    if nodes and all(node.pending is True and not is_only_in_corosync(node) for node in nodes):
        return say("owner-joining", node=names)
    if nodes and all(_has_left_cleanly(node) for node in nodes):
        return say("owner-left-running", node=names)
    return say("owner-unclean", node=names)


def _has_left_cleanly(node: ReportedNode) -> bool:
    """A node on which only Corosync still runs is reported as pending."""
    return node.unclean is False and (node.online is False or node.pending is True)


def with_several_owners(view: View) -> frozenset[str]:
    """Return the resources that seem to run on several nodes, although they may run on only one."""
    members = (member for unit in view.monitor.units if unit.kind in MOVABLE for member in unit.members)
    owned = (_one_owner(member, view) for member in members if len(member.nodes) > 1)
    return frozenset(member.id for member in owned if len(member.nodes) > 1 and member.role != MIGRATING)


def real_owners(instance: Instance, view: View) -> tuple[str, ...]:
    """Return the ids of the nodes on which the resource runs, also at the end of a migration or after its failure."""
    return _one_owner(instance, view).nodes


def _one_owner(instance: Instance, view: View) -> Instance:
    """Return a migrating resource with only its real owner. At the end of a migration Pacemaker reports both nodes; the
    records of operations tell which one is right."""
    if len(instance.nodes) != 2:
        return instance
    names = {node.name: node.id for node in view.monitor.nodes}
    operations = view.cib.operations.get(instance.id, ())
    migrations = (operation for operation in operations if operation.task == "migrate_to" and operation.at)
    last = max(migrations, key=_when, default=None)
    if last is None or {names.get(last.source), names.get(last.target)} != set(instance.nodes):
        return instance
    if last.rc not in (0, RC_PENDING):
        return replace(instance, nodes=(names[last.source],)) if instance.blocked else instance
    successes = [operation for operation in operations if operation.rc == 0]
    stopped = (operation for operation in successes if (operation.task, operation.node) == ("stop", last.source))
    if any(_is_later(operation, last) for operation in stopped):
        return instance
    finished = (done for done in successes if (done.task, done.node) == ("migrate_from", last.target))
    arrived = any(_when(operation) >= _when(last) for operation in finished)
    return replace(instance, role=MIGRATING, nodes=(names[last.target if arrived else last.source],))


def is_unprobed(instance: Instance, view: View) -> bool:
    """Return whether Pacemaker has not yet checked the resource on every node. After a clean-up it reports resources as
    stopped until then. Guests and containers are not checked."""
    nodes = (node for node in view.monitor.nodes if is_reliable(node, view) and node.type in MEMBERS)
    return any(node.pending is False and is_unprobed_on(instance, node.name, view) for node in nodes)


def _is_later(operation: ResourceOperation, other: ResourceOperation) -> bool:
    """Return whether one operation is later than another on the same node. Their numbers are compared, because times
    only have seconds."""
    if (operation.call or 0) > 0 and (other.call or 0) > 0:
        return (operation.call or 0) > (other.call or 0)
    return _when(operation) > _when(other)


def _when(operation: ResourceOperation) -> float:
    return operation.at.timestamp() if operation.at else 0.0


def _unreliable_owners(instance: Instance, chosen: ChosenView) -> list[str]:
    nodes = {node.id: node for node in chosen.view.monitor.nodes}
    groups = (unreliable_nodes(nodes[node], chosen.view) if node in nodes else (node,) for node in instance.nodes)
    return list(dict.fromkeys(chain.from_iterable(groups)))


def _failure_reason(failures: Iterable[Failure]) -> str:
    reasons = {f"{failure.task}: {failure.output or failure.reason} ({failure.node})" for failure in failures}
    return "; ".join(sorted(reasons))


def _remark(instance: Instance, state: ResourceState, wanted: bool, view: View) -> Message:
    if instance.orphaned:
        return say("resource-orphaned")
    if instance.managed is False:
        return say("resource-unmanaged")
    if state is ResourceState.OFFLINE and instance.locked_to:
        return say("resource-locked-to", node=instance.locked_to)
    if state is ResourceState.OFFLINE and wanted:
        return say("no-fencing-device") if fencing.lacks_device(view) else HELD_STOPPED
    return NOTHING
