"""Starting and stopping roles and resources: the programs, the result, and the reasons why it is not possible. Pure.

Pacemaker accepts every request and does not report why it cannot carry it out. The reasons are derived from its state
and configuration.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from clustermgr.backends.pacemaker.acting import maintenance, waiting
from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.parsing.constraints import constraints_of
from clustermgr.backends.pacemaker.parsing.document import parse_bool, parse_number
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import failure_causes
from clustermgr.backends.pacemaker.state.instances import ACTIVE_STATES
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.placement_reasons import explain_placement, without_quorum
from clustermgr.backends.pacemaker.state.roles import is_wanted
from clusters.domain.commands import CleanUp
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from clusters.domain.values.scores import INFINITY

MAX_REASONS = 6  # maximum number of reasons in a result; the page of the role shows all
MAX_FAILED_STARTS = 3  # on one node; after that, the operation fails although Pacemaker tries again


def start(identity: str, view: View) -> Iterable[Argv]:
    """Return the programs that start a role. Failures are cleaned up first, or Pacemaker would not try again."""
    ids = {member.id for member in members(identity, view)}
    if any(failure.resource in ids for failure in view.monitor.failures):
        yield from maintenance.clean_up(CleanUp(identity), view)
    yield _set_target_role(identity, "Started")


def stop(identity: str, view: View) -> Iterable[Argv]:
    """Return the programs that stop a role. Members lose their own target-role, which would keep them running."""
    for definition in view.cib.definitions.values():
        target_role = definition.meta.get("target-role", "") if definition.parent == identity else ""
        if target_role and target_role.lower() != "stopped" and view.cib.definitions[identity].kind == "group":
            yield ("crm_resource", f"--resource={definition.id}", "--meta", "--delete-parameter=target-role")
    yield _set_target_role(identity, "Stopped")


def _set_target_role(identity: str, role: str) -> Argv:
    change = ("--set-parameter=target-role", f"--parameter-value={role}")
    return ("crm_resource", f"--resource={identity}", "--meta", *change)


def members(identity: str, view: View) -> tuple[Instance, ...]:
    """Return all members of a role, or one resource. The id of a clone instance ends in that of its node."""
    if unit := find_unit(view, identity):
        return unit.members
    return tuple(member for unit in view.monitor.units for member in unit.members if member.id == identity)


def start_task(identity: str, view: View) -> Task:
    """Return the task of a start. It can only fail when Pacemaker is idle, because it tries other nodes first."""
    all_members = members(identity, view)
    if not all_members:
        return Stalled(Phase.RUNNING, message=say("role-gone", role=identity))
    not_started = _not_started(all_members)
    if not not_started:
        return SUCCEEDED
    failure = _failure(not_started, view)
    if any(member.blocked for member in not_started):
        return Stalled(Phase.RUNNING, message=failure or say("resource-blocked-now", role=identity))
    keeps_failing = bool(failure) and _fails_repeatedly(not_started, view)
    if not keeps_failing and (task := waiting.work_in_progress(not_started, view)):
        return replace(task, message=failure or task.message)
    return Stalled(Phase.RUNNING, message=failure or _why_not_started(identity, not_started, view))


def stop_task(identity: str, view: View) -> Task:
    """Return the task of a stop. It only fails for a known reason."""
    running = tuple(member for member in members(identity, view) if member.role != "Stopped")
    if not running:
        return SUCCEEDED
    failure = _failure(running, view)
    if any(member.blocked for member in running):
        return Task(Phase.FAILED, message=failure or say("resource-blocked-now", role=identity))
    if task := waiting.work_in_progress(running, view):
        return task
    if reasons := tuple(_reasons_against_stop(running, view)):
        return Stalled(Phase.RUNNING, message=say("stop-held", why=to_parameter(reasons)))
    return RUNNING


def switchover_refusal(identity: str, view: View) -> Message:
    all_members = members(identity, view)
    if not all_members:
        return say("role-unknown", role=identity)
    if any(member.agent.startswith("stonith:") for member in all_members):
        return say("fencing-device-stays", role=identity)
    if any(member.orphaned for member in all_members):
        return say("resource-orphaned")
    return NOTHING


def start_refusal(identity: str, view: View) -> Message:
    stopped = _not_started(members(identity, view))
    return switchover_refusal(identity, view) or _unmanaged_refusal(stopped, view) or without_quorum(view)


def stop_refusal(identity: str, view: View) -> Message:
    all_members = members(identity, view)
    if any(member.blocked for member in all_members):
        return say("resource-blocked-now", role=identity)
    return _unmanaged_refusal(all_members, view) or switchover_refusal(identity, view)


def _unmanaged_refusal(concerned: Iterable[Instance], view: View) -> Message:
    """Return that one of these is not managed, or NOTHING. Blocked resources are reported as unmanaged too, but only
    need a clean-up."""
    if not any(member.managed is False and not member.blocked for member in concerned):
        return NOTHING
    is_cluster_in_maintenance = parse_bool(view.cib.options.get("maintenance-mode", "")) is True
    return say("cluster-maintenance-mode") if is_cluster_in_maintenance else say("resource-unmanaged")


def _not_started(concerned: tuple[Instance, ...]) -> tuple[Instance, ...]:
    return tuple(
        member
        for member in concerned
        if _is_relevant(member, concerned) and not (member.role in ACTIVE_STATES and _has_no_failure(member))
    )


def _has_no_failure(member: Instance) -> bool:
    return member.failed is False or member.failure_ignored is True


def _is_relevant(member: Instance, concerned: tuple[Instance, ...]) -> bool:
    """Return whether the member counts. Clone instances without a node do not."""
    return bool(member.nodes) or not any(other.nodes for other in concerned if other.id == member.id)


def _failure(concerned: Iterable[Instance], view: View) -> Message:
    """Return their recorded failure, or NOTHING."""
    ids = {member.id for member in concerned}
    failures = [failure for failure in view.monitor.failures if failure.resource in ids]
    if not failures:
        return NOTHING
    reason = failure_causes.join_output(failures)
    cause = failure_causes.common_cause(failures)
    return say("resource-failed-because", reason=reason, cause=cause)


def _fails_repeatedly(concerned: Iterable[Instance], view: View) -> bool:
    """Return whether one of these keeps failing on the same node, because no limit makes it move."""
    ids = {member.id for member in concerned}
    counts = (parse_number(count.count) for (_, resource), count in view.monitor.fail_counts.items() if resource in ids)
    return any(MAX_FAILED_STARTS <= (count or 0) < INFINITY for count in counts)


def _why_not_started(identity: str, not_started: tuple[Instance, ...], view: View) -> Message:
    reasons = tuple(dict.fromkeys(_reasons_against_start(not_started, view)))[:MAX_REASONS]
    return say("start-held", why=to_parameter(reasons)) if reasons else say("resource-held-stopped")


def _reasons_against_start(not_started: tuple[Instance, ...], view: View) -> Iterator[Message]:
    """Return the reasons why roles do not start. Unclean nodes come first: nothing starts before they are fenced."""
    if reason := _unmanaged_refusal(not_started, view):
        yield reason
        return
    yield from (say("node-unclean", node=node.name) for node in view.monitor.nodes if node.unclean is True)
    for unit in view.monitor.units:
        own = tuple(member for member in unit.members if member in not_started)
        unwanted = [member for member in own if not is_wanted(unit, view.cib, member)]
        if unit.kind == "group" and own:
            yield from _stopped_predecessors(unit, own[0])
        for group, wanted in ((unwanted, False), (own, True)):
            if group:
                yield from _preventing_reasons(explain_placement(replace(unit, members=tuple(group)), view, wanted))
                break


def _stopped_predecessors(unit: Unit, first: Instance) -> Iterator[Message]:
    """Return the members of the group that start earlier and are stopped."""
    for predecessor in unit.members[: unit.members.index(first)]:
        if predecessor.role not in ACTIVE_STATES:
            yield say("why-earlier-stopped", role=predecessor.id)


def _preventing_reasons(reasons: tuple[Message, ...]) -> Iterator[Message]:
    """Return the reasons that prevent the start, most important first."""
    last = max((place for place, reason in enumerate(reasons) if reason.code.startswith("why-node-")), default=0)
    yield from (reason for reason in reasons[: last + 1] if reason.code != "why-node-possible")
    yield from (reason for reason in reasons if reason.code == "why-locked")


def _reasons_against_stop(running: tuple[Instance, ...], view: View) -> Iterator[Message]:
    """Return why the role is not being stopped."""
    if reason := _unmanaged_refusal(running, view):
        yield reason
    for unit in view.monitor.units:
        own = [member for member in unit.members if member in running]
        if any(is_wanted(unit, view.cib, member) for member in own):
            yield say("why-wanted-again", role=unit.id)
        yield from (say("why-later-unmanaged", role=role) for role in _unmanaged_dependents(unit, own, view))


def _unmanaged_dependents(unit: Unit, stopping: list[Instance], view: View) -> Iterator[str]:
    """Return the roles that must stop first, but are not managed."""
    names = frozenset({unit.id, *(member.id for member in stopping)}) if stopping else frozenset[str]()
    for order in constraints_of(names, view.cib.constraints.orders):
        for dependent in order.after(names) if order.mandatory and order.is_symmetrical else ():
            if any(member.nodes and member.managed is False for member in members(dependent, view)):
                yield dependent
