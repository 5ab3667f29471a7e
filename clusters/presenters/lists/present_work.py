"""The planned work that is under way in a cluster: what it is, who began it, when and why, and its time limit."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Q
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext

from clusters.domain.commands import CLUSTER, PatchNode, PauseNode, ShutDownNode, StopNode
from clusters.domain.incidents.conditions import modes, plans, power
from clusters.domain.incidents.conditions.core_resources import CORE_OFFLINE
from clusters.domain.incidents.incident import ObjectProblem, Standing
from clusters.domain.incidents.lost_quorum import SERVICE_STOPPED, STOPPED_WITH_CLUSTER
from clusters.domain.incidents.rules import RuleCode, is_node_failure
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.operations import OPEN
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.circumstances import assessed_at, identity_of, power_phase, records_of
from clusters.presenters.lists.extras import Extras, Find
from clusters.presenters.lists.problems import is_shut_down, problems_of
from clusters.presenters.past_records import open_operations, operation_then, requested
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words.states import StateMark

MAX_WORK = 70
"""More than the nodes of a cluster. A mass of planned roles is only counted."""
ON_NODES = (PauseNode.name, StopNode.name, ShutDownNode.name, PatchNode.name)
RESTARTING = lazy("%(name)s is restarting")
DRAINING = lazy("Draining %(name)s")
ROLE_OFF = lazy("%(name)s is off for other work")
TITLES: Mapping[str, Promise] = {
    power.CLUSTER_STOPPING: lazy("%(name)s is shutting down"),
    power.CLUSTER_OFF: lazy("%(name)s is shut down"),
    power.CLUSTER_STARTING: lazy("%(name)s is starting"),
    plans.NODE_OFF: lazy("%(name)s is out of service"),
    plans.NOT_RESTARTED: RESTARTING,
    plans.NODE_PAUSED: lazy("%(name)s is paused"),
    plans.NODE_JOINING: lazy("%(name)s is joining the cluster"),
    plans.NOT_JOINED: lazy("%(name)s has not joined the cluster yet"),
    plans.NODE_MAINTENANCE: lazy("%(name)s is in maintenance mode"),
    modes.CLUSTER_MAINTENANCE: lazy("%(name)s is in maintenance mode"),
    modes.VOLUME_MAINTENANCE: lazy("%(name)s is in maintenance mode"),
    modes.VOLUME_OFFLINE: lazy("The volume %(name)s is offline"),
    modes.VOLUME_REDIRECTED: lazy("The volume %(name)s is in redirected access"),
    modes.UNMANAGED: lazy("%(name)s is unmanaged"),
    modes.ROLE_PARTIAL: lazy("%(name)s is partially running"),
    modes.ROLE_LOCKED: lazy("%(name)s is locked"),
    CORE_OFFLINE: lazy("%(name)s is offline"),
}
"""By summary."""


@dataclass(frozen=True, slots=True)
class Work:
    """`wording` is the title with a place for the name. `who` is empty unless an operation explains the work.

    Times are in cluster time, and unknown if the history does not have the beginning.
    """

    subject: Key
    name: str
    wording: str
    href: str
    who: str
    reason: str
    since: datetime | None
    until: datetime | None
    is_restart: bool
    is_from_outside: bool

    @property
    def title(self) -> str:
        return self.wording % {"name": self.name}


def planned_problems(cluster: Cluster) -> list[ObjectProblem]:
    """Return the plans that have not ended, those of roles last."""
    planned = [problem for problem in problems_of(cluster) if problem.standing is Standing.PLANNED]
    if not planned:
        return []
    recorded = {identity_of(row) for cause in open_causes(cluster) for row in cause.rows}
    present = (problem for problem in planned if problem.identity not in recorded)
    return sorted(present, key=lambda problem: (problem.subject.kind == "role", problem.name))


@cached_until_change
def present_work(cluster: Cluster) -> tuple[Work, ...]:
    problems = planned_problems(cluster)[:MAX_WORK]
    operations = _operations(cluster, problems) if problems else {}
    return tuple(_work(cluster, problem, operations.get(problem.subject)) for problem in problems)


def _operations(cluster: Cluster, problems: Sequence[ObjectProblem]) -> dict[Key, Operation]:
    """Return the operation of each object. That of a node may be under way before the cluster shows anything of it."""
    numbers = {problem.subject: int(problem.operation) for problem in problems if problem.operation.isdecimal()}
    nodes = [problem.subject.id for problem in problems if problem.subject.kind == Node.kind]
    on_nodes = open_operations(cluster).filter(subject_kind=Node.kind, subject__in=nodes, action__in=ON_NODES)
    rows = requested(cluster).filter(Q(pk__in=numbers.values()) | Q(pk__in=on_nodes.values("pk")))
    by_number = {row.pk: operation_then(row) for row in rows}
    found = {subject: by_number[number] for subject, number in numbers.items() if number in by_number}
    under_way = (row for row in by_number.values() if row.status in OPEN and row.subject_kind == Node.kind)
    return found | {Key(Node.kind, row.subject): row for row in under_way}


def _work(cluster: Cluster, problem: ObjectProblem, operation: Operation | None) -> Work:
    has_beginning = bool(problem.operation) or problem.since != assessed_at(cluster)
    is_restart = operation is not None and operation.status in OPEN and _restarts(operation)
    return Work(
        subject=problem.subject,
        name=problem.name,
        wording=str(_wording(problem, state_of(cluster), is_restart=is_restart)),
        href=subject_href(cluster, problem.subject),
        who=operation.requested_by_name if operation else "",
        reason=operation.reason if operation else "",
        since=problem.since if has_beginning else None,
        until=problem.due_at if has_beginning else None,
        is_from_outside=operation is None and _is_from_outside(cluster, problem),
        is_restart=is_restart,
    )


def _is_from_outside(cluster: Cluster, problem: ObjectProblem) -> bool:
    """A pause has the same limit whoever began it. Its operation may have been deleted, but its cause stays."""
    if problem.rule != RuleCode.OUT_OF_SERVICE or problem.summary.code == plans.NODE_JOINING:
        return False
    if problem.summary.code == plans.NODE_PAUSED:
        pause = records_of(cluster).past.pauses.get(problem.subject.id)
        return pause is not None and pause.is_from_outside
    return problem.wait == plans.FROM_OUTSIDE


def _restarts(operation: Operation) -> bool:
    return operation.action == PatchNode.name or bool(operation.command.get("restart"))


def _wording(problem: ObjectProblem, state: State, *, is_restart: bool) -> Promise:
    item = state.get(problem.subject)
    if problem.rule == RuleCode.ROLE_FAILED:
        return ROLE_OFF
    if problem.summary.code == plans.NODE_OFF and is_restart:
        return RESTARTING
    if problem.summary.code == plans.NODE_PAUSED and isinstance(item, Node) and item.drain is DrainState.DRAINING:
        return DRAINING
    return TITLES[problem.summary.code]


@cached_until_change
def excused_nodes(cluster: Cluster) -> Mapping[str, StateMark]:
    """Return the marks of the nodes that are down, but have not failed. They replace the mark of that state."""
    down = [node for node in state_of(cluster).all(Node) if node.state in (NodeState.DOWN, NodeState.ISOLATED)]
    if not down:
        return {}
    phase = power_phase(cluster)
    if is_shut_down(cluster):
        return dict.fromkeys((node.id for node in down), StateMark("maint", "work", pgettext("state", "Shut down")))
    work = {one.subject.id: one for one in present_work(cluster) if one.subject.kind == Node.kind}
    overdue = {problem.subject.id for problem in problems_of(cluster) if problem.summary.code == plans.NODE_OFF}
    failed = {problem.subject.id for problem in problems_of(cluster) if is_node_failure(problem.rule)}
    marks = {}
    for node in down:
        if node.id in work and work[node.id].is_restart:
            marks[node.id] = StateMark("busy", "work", _("Restarting"))
        elif node.id in work and work[node.id].wording == str(TITLES[plans.NOT_JOINED]):
            marks[node.id] = StateMark("busy", "work", _("Not joined yet"))
        elif node.id in work:
            marks[node.id] = StateMark("maint", "work", _("Out of service"))
        elif phase and phase.stage is power.PowerStage.STOPPING and node.id not in failed:
            marks[node.id] = StateMark("maint", "work", pgettext("state", "Shut down"))
        elif node.id in overdue:
            marks[node.id] = StateMark("warn", "warn", _("Out of service"))
        elif node.information.code in (SERVICE_STOPPED, STOPPED_WITH_CLUSTER):  # unlike a silent one, it has power
            marks[node.id] = StateMark("warn", "warn", _("Service stopped"))
    return marks


def _mark_finder(cluster: Cluster) -> Find:
    marks = excused_nodes(cluster)
    return lambda node: marks.get(node.id)


OF_NODES = Extras(_mark_finder, shared=("incident", CLUSTER.kind))
