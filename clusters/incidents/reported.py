"""Finds the problems that the state of a cluster does not contain: no response, drains without progress, failed
operations, and what other apps report, such as a patching run that waits for a person.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import datetime, timedelta

from django.conf import settings
from django.db.models import Exists, Max, OuterRef, Q, QuerySet

from clusters.contract.backend import LOGON_SOURCE, STILL_READING, VITAL
from clusters.domain import codec
from clusters.domain.commands import StartRole
from clusters.domain.incidents.drains import draining_nodes, stuck_drains
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.lasting import LastingProblems
from clusters.domain.incidents.plans import Plan, plans
from clusters.domain.incidents.problems import Thresholds
from clusters.domain.incidents.requests import FailedOperation, failed_requests, without_incident
from clusters.domain.incidents.rules import NO_FAILURES, RULES, RuleCode
from clusters.domain.incidents.trials import is_trial
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.operations import OPEN, Status
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.requests.operation_names import shown_name
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.domain.values.registries import ListRegistry, Registry
from clusters.domain.verdicts.verdict import REFUSALS
from clusters.incidents.out_of_service import FAILURES, read_past
from clusters.ledger.changes_since import SOURCE
from clusters.ledger.snapshots import Snapshot, cluster_time
from clusters.ledger.sources import MAIN
from clusters.models import Incident, Operation, Source, Transition
from clusters.models.operation import CLONING
from clusters.models.query_internals import Prepared
from clusters.operations.verdicts import NODES_IN_WORK

FAILURE_STANDS = timedelta(days=1)
"""A failed operation is no longer a problem after this time, when a later operation on its object succeeds, or when an
incident of its object has ended since then: the object is healthy again."""
NO_RESPONSE_AFTER = timedelta(seconds=settings.STALE_AFTER_SECONDS)
DATA_MISSING_AFTER = timedelta(minutes=1)  # reads also fail for a moment while a node starts or stops
REPORTERS: Registry[str, Callable[[int], Iterable[ObjectProblem]]] = Registry()
"""Functions that return further problems for the id of a cluster, by the kind of change after which they are asked."""
OVERDUE: ListRegistry[Callable[[State, datetime], Iterable[ObjectProblem]]] = ListRegistry()
"""Functions that return what has lasted too long at a cluster time. `vms` adds one."""


class Reports:
    """What is known of one cluster besides its state. It is read again when it may have changed."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self._main: Source | None = None  # the source of the whole cluster
        self._logon: Source | None = None
        self._lacking: list[Source] = []
        self._lasting = LastingProblems()
        self._failed: tuple[FailedOperation, ...] = ()
        self._reported: dict[str, tuple[ObjectProblem, ...]] = {}  # by the keys of REPORTERS
        self.plans: tuple[Plan, ...] = ()  # of the objects that are out of service
        self.patched = frozenset[str]()  # the nodes that a patching run has taken out of service
        self.starting = frozenset[str]()  # the roles whose start is an open operation

    def read(self, changed: Collection[str], snapshot: Snapshot, now: datetime) -> None:
        """Read what may have changed. `changed` are kinds of objects, and `now` is wall time."""
        if SOURCE in changed or draining_nodes(snapshot.state):
            sources = Source.objects.select_related("cluster").filter(cluster=self._cluster_id)
            found = {row.name: row for row in sources.filter(Q(name=MAIN) | Q(failing_since__isnull=False))}
            self._main = found.get(MAIN)
            self._logon = found.get(LOGON_SOURCE)
            self._lacking = [row for _name, row in sorted(found.items()) if _lacks_vital_data(row)]
        if "operation" in changed:
            self._failed = tuple(_failed_operations(self._cluster_id, snapshot, now))
            self.starting = _starting_roles(self._cluster_id)
        if any(kind in changed for kind in REPORTERS) or (self.patched and Node.kind in changed):
            self.patched = frozenset(node for find in NODES_IN_WORK for node in find(self._cluster_id))
        if any(kind in changed for kind in (ClusterInfo.kind, Node.kind, "operation", *REPORTERS)):
            self.plans = tuple(plans(snapshot.state, read_past(self._cluster_id, snapshot), self.patched))
        for kind, report in REPORTERS.items():
            # A run can leave disks in maintenance mode, nodes down, and machines off.
            may_end = (Role.kind in changed or Node.kind in changed) and bool(self._reported.get(kind))
            if kind in changed or PhysicalDisk.kind in changed or may_end:
                self._reported[kind] = tuple(report(self._cluster_id))

    def cluster_time(self, snapshot: Snapshot) -> datetime:
        """Return what the cluster's clock showed when it last responded."""
        return cluster_time(snapshot, self._main.seen_at if self._main else None)

    def may_change(self, snapshot: Snapshot) -> bool:
        """Return whether a problem may begin although nothing changes."""
        is_failing = self._main is not None and self._main.failing_since is not None
        return is_failing or self._lasting.is_counting or bool(self._lacking or draining_nodes(snapshot.state))

    def overdue(self, snapshot: Snapshot, now: datetime) -> tuple[ObjectProblem, ...]:
        """Return the problems of the plans that have ended at `now` (wall time)."""
        # An old state does not show that a node has stayed away. A stopped cluster does not respond anyway.
        is_running = snapshot.state.cluster.has_quorum is not False
        silent_since = self._main.failing_since if self._main and is_running else None
        at = cluster_time(snapshot, silent_since or now)
        return tuple(plan.problem for plan in self.plans if plan.until <= at)

    def problems(self, snapshot: Snapshot, thresholds: Thresholds, now: datetime) -> Iterator[ObjectProblem]:
        """Return the problems at `now` (wall time)."""
        main = self._main
        # Nodes without quorum respond, although they are not enough: that is an incident of the quorum.
        is_reading = main is not None and main.error.get("code") == STILL_READING
        is_silent = not is_reading and snapshot.state.cluster.has_quorum is not False
        if main and is_silent and main.failing_since and pauses.is_over(NO_RESPONSE_AFTER, main.failing_since, now):
            rule = RULES[RuleCode.NO_RESPONSE]
            since = cluster_time(snapshot, main.failing_since)
            cluster = Key("cluster", "self")
            yield ObjectProblem(
                rule.code.value, cluster, main.cluster.name, rule.level, codec.decode(main.error), since
            )
        if (logon := self._logon) and logon.failing_since:
            rule = RULES[RuleCode.LOGON_REFUSED]
            reason = codec.decode(logon.error)
            yield ObjectProblem(rule.code.value, Key("cluster", "self"), logon.cluster.name, rule.level, reason)
        if snapshot.state.cluster.has_quorum is not False:
            yield from self._missing_data(now)
        if draining_nodes(snapshot.state):
            minutes = thresholds.get(RuleCode.DRAIN_STUCK, RULES[RuleCode.DRAIN_STUCK].only_after_min)
            progress = _drain_progress(self._cluster_id, snapshot)
            yield from stuck_drains(snapshot.state, progress, minutes, self.cluster_time(snapshot))
        # An old state does not show that a problem has lasted.
        yield from self._lasting.observe(snapshot.state, (main.failing_since if main else None) or now)
        for find in OVERDUE:
            yield from find(snapshot.state, self.cluster_time(snapshot))
        # Once the object has an incident, the failure belongs to that, also after its end.
        self._failed = without_incident(self._failed, snapshot.state, thresholds)
        yield from failed_requests(one for one in self._failed if not self._is_drain_of_run(one))
        for problems in self._reported.values():
            yield from problems

    def _is_drain_of_run(self, failed: FailedOperation) -> bool:
        """Windows calls a drain failed if a machine stays that the run has shut down. A run reports other failures."""
        return failed.action == "drain-node" and failed.subject.id in self.patched

    def _missing_data(self, now: datetime) -> Iterator[ObjectProblem]:
        """Return one problem for all sources. The time in which the whole cluster does not respond does not count."""
        until = (self._main.failing_since if self._main else None) or now
        for source in self._lacking:
            if source.failing_since and until - source.failing_since >= DATA_MISSING_AFTER:
                rule = RULES[RuleCode.DATA_MISSING]
                reason = codec.decode(source.error)
                yield ObjectProblem(rule.code.value, Key("cluster", "self"), source.cluster.name, rule.level, reason)
                return


def _starting_roles(cluster_id: int) -> frozenset[str]:
    starts = Operation.objects.filter(cluster_id=cluster_id, status__in=OPEN, action=StartRole.name)
    return frozenset(starts.values_list("subject", flat=True))


def _lacks_vital_data(source: Source) -> bool:
    return bool(source.error) and VITAL in codec.decode_as(Message, source.error).params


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
        yield FailedOperation(row.batch or row.key, action, subject, row.subject_name, ended, reason)
