"""Finds the problems that the state of a cluster does not contain: no response, drains without progress, failed
operations, and what other apps report, such as a patching run that waits for a person.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import datetime, timedelta

from django.db.models import Exists, Max, OuterRef, Q, QuerySet, Sum

from clusters.domain import codec
from clusters.domain.incidents.circumstances import Records
from clusters.domain.incidents.conditions.degraded_roles import RESTARTS, RESTARTS_WITHIN, repeated_restarts
from clusters.domain.incidents.conditions.drains import draining_nodes, stuck_drains
from clusters.domain.incidents.conditions.problems import Thresholds
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.requests import FailedOperation, failed_requests, without_incident
from clusters.domain.incidents.rules import NO_FAILURES, RULES, RuleCode
from clusters.domain.incidents.trials import is_trial
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.operations import Status
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.requests.operation_names import shown_name
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.domain.values.registries import ListRegistry, Registry
from clusters.domain.verdicts.verdict import REFUSALS
from clusters.incidents.contact import contact_problems
from clusters.incidents.past_work import FAILURES
from clusters.incidents.records import incident_of
from clusters.ledger.changes_since import SOURCE
from clusters.ledger.snapshots import Snapshot, cluster_time
from clusters.ledger.sources import MAIN
from clusters.models import Incident, Operation, Source, Transition
from clusters.models.operation import CLONING
from clusters.models.query_internals import Prepared

FAILURE_STANDS = timedelta(days=1)
"""A failed operation is no longer a problem after this time, when a later operation on its object succeeds, or when an
incident of its object has ended since then: the object is healthy again."""
REPORTERS: Registry[str, Callable[[int], Iterable[ObjectProblem]]] = Registry()
"""Functions that return further problems for the id of a cluster, by the kind of change after which they are asked."""
OVERDUE: ListRegistry[Callable[[State, datetime], Iterable[ObjectProblem]]] = ListRegistry()
"""Functions that return what has lasted too long at a cluster time. `vms` adds one."""


class Reports:
    """What is known of one cluster besides its state. It is read again when it may have changed."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self._sources: list[Source] = []  # that of the whole cluster, and those that fail
        self._main: Source | None = None
        self._failed: tuple[FailedOperation, ...] = ()
        self._reported: dict[str, tuple[ObjectProblem, ...]] = {}  # by the keys of REPORTERS
        self._restarts: Mapping[str, list[datetime]] | None = None  # by role; None: they must be read

    def read(self, changed: Collection[str], snapshot: Snapshot, now: datetime) -> None:
        """Read what may have changed. `changed` are kinds of objects, and `now` is wall time."""
        if SOURCE in changed or draining_nodes(snapshot.state):
            sources = Source.objects.select_related("cluster").filter(cluster=self._cluster_id)
            self._sources = list(sources.filter(Q(name=MAIN) | Q(failing_since__isnull=False)))
            self._main = next((source for source in self._sources if source.name == MAIN), None)
        if "operation" in changed:
            self._failed = tuple(_failed_operations(self._cluster_id, snapshot, now))
        if self._restarts is None:
            self._restarts = _restarts(self._cluster_id, self.cluster_time(snapshot))
        for kind, report in REPORTERS.items():
            # A run can leave disks in maintenance mode, nodes down, and machines off.
            may_end = (Role.kind in changed or Node.kind in changed) and bool(self._reported.get(kind))
            if kind in changed or PhysicalDisk.kind in changed or may_end:
                self._reported[kind] = tuple(report(self._cluster_id))

    def note_failed_role(self) -> None:
        self._restarts = None

    def cluster_time(self, snapshot: Snapshot) -> datetime:
        """Return what the cluster's clock showed when it last responded."""
        return cluster_time(snapshot, self._main.seen_at if self._main else None)

    def known_until(self, snapshot: Snapshot, now: datetime) -> datetime:
        """Return the cluster time until which the state has lasted. `now` is wall time.

        An old state does not show that a problem has lasted. A stopped cluster does not respond anyway.
        """
        silent_since = self._main.failing_since if self._main and snapshot.state.cluster.has_quorum else None
        return cluster_time(snapshot, silent_since or now)

    @property
    def is_counting(self) -> bool:
        """Whether a problem may change within minutes: data is missing, or a patching run waits."""
        rules = {problem.rule for problems in self._reported.values() for problem in problems}
        return RuleCode.PATCHING_WAITS in rules or any(source.failing_since for source in self._sources)

    def may_change(self, snapshot: Snapshot) -> bool:
        """Return whether a problem may begin within seconds, although nothing changes."""
        is_silent = self._main is not None and self._main.failing_since is not None
        return is_silent or self._restarts is None or bool(draining_nodes(snapshot.state))

    def problems(
        self, snapshot: Snapshot, records: Records, thresholds: Thresholds, now: datetime
    ) -> Iterator[ObjectProblem]:
        """Return the problems at `now` (wall time)."""
        state, at = snapshot.state, self.cluster_time(snapshot)
        if self._sources:
            yield from contact_problems(self._sources, snapshot, self._sources[0].cluster.name, now)
        if draining_nodes(state):
            minutes = thresholds.get(RuleCode.DRAIN_STUCK, RULES[RuleCode.DRAIN_STUCK].only_after_min)
            yield from stuck_drains(state, _drain_progress(self._cluster_id, snapshot), minutes, at)
        for find in OVERDUE:
            yield from find(state, at)
        yield from repeated_restarts(state, self._restarts or {}, at)
        # Once the object has an incident, the failure belongs to that, also after its end.
        self._failed = without_incident(self._failed, state, thresholds)
        yield from failed_requests(one for one in self._failed if not _is_drain_of_run(one, records))
        for problems in self._reported.values():
            yield from problems


def _is_drain_of_run(failed: FailedOperation, records: Records) -> bool:
    """Windows calls a drain failed if a machine stays that the run has shut down. A run reports other failures."""
    return failed.action == "drain-node" and failed.subject.id in records.patched


def _restarts(cluster_id: int, at: datetime) -> dict[str, list[datetime]]:
    """Return when the roles were interrupted by a failure of their own, for those that had several of late."""
    recent = Incident.objects.filter(
        cluster_id=cluster_id, rule=RuleCode.ROLE_FAILED, began_at__gte=at - RESTARTS_WITHIN
    )
    frequent = recent.order_by().values("key").annotate(failures=Sum("times")).filter(failures__gte=RESTARTS)
    times: dict[str, list[datetime]] = {}
    for incident in map(incident_of, recent.filter(key__in=frequent.values("key"))):
        own = times.setdefault(incident.subject.id, [])
        own += [failure.began_at for failure in incident.earlier if failure.affected]
        own += [incident.began_at] if incident.roles else []
    return times


def _drain_progress(cluster_id: int, snapshot: Snapshot) -> Mapping[str, datetime]:
    """Return when each drain in progress began, or when the last role left."""
    changes = Transition.objects.filter(cluster_id=cluster_id)
    progress = {}
    for node in draining_nodes(snapshot.state):
        begin = changes.filter(kind=node.kind, key=node.id, what="drain").order_by("-id").first()
        if begin is not None:
            left = changes.filter(seq__gte=begin.seq, kind=Role.kind, what="owner", before=node.id)
            progress[node.id] = max(filter(None, (begin.at, left.aggregate(last=Max("at"))["last"])))
    return progress


@Prepared
def _unexplained_failures(cluster_id: int, first: datetime, last: datetime) -> QuerySet[Operation]:
    operations = Operation.objects.filter(cluster_id=cluster_id)
    same_object = operations.filter(subject_kind=OuterRef("subject_kind"), subject=OuterRef("subject"))
    other_copy = Q(action=CLONING, batch=OuterRef("batch")) & ~Q(batch="")
    repeated = same_object.filter(~other_copy, status=Status.SUCCEEDED, pk__gt=OuterRef("pk"))
    recent = operations.filter(status__in=FAILURES, ended_at__range=(first, last))
    own = Incident.objects.filter(cluster_id=cluster_id, kind=OuterRef("subject_kind"), key=OuterRef("subject"))
    explained = own.exclude(rule__in=NO_FAILURES).filter(Q(ended_at=None) | Q(changed_at__gte=OuterRef("ended_at")))
    return recent.exclude(Exists(repeated) | Exists(explained)).order_by("pk")


def _failed_operations(cluster_id: int, snapshot: Snapshot, now: datetime) -> Iterator[FailedOperation]:
    for row in _unexplained_failures(cluster_id, *pauses.begun(FAILURE_STANDS, now)):
        if is_trial(row.token, row.subject_name):
            continue
        subject = Key(row.subject_kind, row.subject)
        ended = cluster_time(snapshot, row.ended_at)
        reason = codec.decode_as(Message, row.message) if row.message else NOTHING
        if row.only_if_safe and reason.code in REFUSALS:  # nothing was done, as requested
            continue
        action = shown_name(row.action, row.command)
        is_unknown = row.status == Status.LOST
        yield FailedOperation(row.batch or row.key, action, subject, row.subject_name, ended, reason, is_unknown)
