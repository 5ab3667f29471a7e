"""Continues the incidents of one cluster, and stores them.

The incidents follow every stored change in its order. It therefore does not matter how often this happens, or whether
another process continues: `Ledger.incidents_seq` is the last change that was evaluated.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import chain

from django.db import transaction
from django.db.models import Q

from clusters.domain.incidents.circumstances import Circumstances
from clusters.domain.incidents.conditions.problems import Thresholds
from clusters.domain.incidents.evaluation import follow_step, open_problems
from clusters.domain.incidents.incident import Identity, Incident
from clusters.domain.incidents.node_evidence import Absence
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.incidents.rules import RuleCode, is_node_failure
from clusters.domain.incidents.step_incidents import RETURNS_WITHIN
from clusters.domain.items import Resource
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.incidents import history, records, restarts
from clusters.incidents.absences import Absences, mark_incidents
from clusters.incidents.gaps import Gaps
from clusters.incidents.history import KINDS, Moment
from clusters.incidents.past_work import StoredRecords
from clusters.incidents.reported import REPORTERS, Reports
from clusters.incidents.timers import MARGIN_PAUSE, Timers
from clusters.incidents.unobserved import with_unobserved_failures
from clusters.ledger import identities, ledger, snapshots
from clusters.ledger.changes_since import SOURCE, changes_since
from clusters.ledger.lease import LeaseLost
from clusters.ledger.snapshots import Snapshot
from clusters.models import Incident as Row
from clusters.models import Ledger

RELEVANT = frozenset({*KINDS, Resource.kind, "operation", "event", SOURCE})
"""The kinds of changes that matter for incidents, besides those of `REPORTERS`."""
SAVE_POSITION = timedelta(minutes=1)  # after a crash, the changes since then are evaluated again
CHECK_SOON = timedelta(seconds=10)
CHECK_LATER = timedelta(hours=1)


class Evaluator:
    """The incidents of one cluster, while this process has the lease of this term."""

    def __init__(self, cluster_id: int, term: int) -> None:
        self.cluster_id = cluster_id
        self.term = term
        self._seq: int | None = None  # the last change that was evaluated
        self._state: State | None = None
        self._thresholds: Thresholds = {}
        self._checked_at: datetime | None = None  # wall time
        self._pause = CHECK_SOON  # until the next evaluation if nothing changes
        self._saved_at: datetime | None = None  # wall time when the position was stored
        self._reports = Reports(cluster_id)
        self._timers = Timers(cluster_id)
        # Open incidents, and those that may continue.
        self._known: dict[Identity, Incident] = {}
        self._absences = Absences(cluster_id)
        self._gaps = Gaps(cluster_id, term)
        self._changed_absences: list[Absence] = []  # whose incidents have no new sequence number yet

    def is_due(self, seq: int, thresholds: Thresholds, now: datetime) -> bool:
        """Return whether the cluster, which is at `seq`, has to be evaluated."""
        return seq != self._seq or self._must_check(thresholds, now) or self._gaps.is_due(now)

    def evaluate(self, head: Ledger, thresholds: Thresholds, now: datetime) -> int | None:
        """Follow the changes since the last call. Return the new sequence number if an incident has changed.

        `head` was just read, and `now` is wall time. Raises LeaseLost if another process controls the cluster. After an
        error, create a new evaluator.
        """
        snapshot = snapshots.at_head(head)
        if snapshot.at is None:
            return None
        changed = RELEVANT.union(REPORTERS)
        if self._seq is None:
            self._load(snapshot, thresholds, now)
        elif not self._must_check(thresholds, now):
            changed = changed.intersection(changes_since(self.cluster_id, self._seq))
        if self._state is not None:
            self._note_change(self._state, snapshot.state)
        if "operation" in changed:
            self._timers.note_operations()
        incidents: Sequence[Incident] = ()
        if changed or self._timers.recheck:
            self._reports.read(changed, snapshot, now)
            incidents = self._follow(snapshot, thresholds, now)
            if any(incident.rule == RuleCode.ROLE_FAILED for incident in incidents):
                self._reports.note_failed_role()
            self._checked_at, self._pause = now, self._next_pause(snapshot, now)
        self._state = snapshot.state
        self._seq = snapshot.seq
        self._thresholds = thresholds
        number = None
        if incidents or self._changed_absences:
            number = self._save(incidents, now)
        elif self._saved_at is None or abs(now - self._saved_at) >= SAVE_POSITION:
            self._save_position(now)
        return self._gaps.follow(snapshot, self._known, now) or number

    def _note_change(self, before: State, after: State) -> None:
        self._timers.note_guests(before, after)
        # The records explain only the last stop of a cluster, so earlier ones must not be evaluated again.
        if before.cluster.has_quorum != after.cluster.has_quorum:
            self._saved_at = None

    def _next_pause(self, snapshot: Snapshot, now: datetime) -> timedelta:
        """Return the wall time until a problem may be due."""
        if self._reports.may_change(snapshot):
            return CHECK_SOON
        ends = [CHECK_LATER]
        if self._timers.is_margin_old or self._reports.is_counting:
            ends.append(MARGIN_PAUSE)
        speed = snapshot.state.cluster.speed
        if speed and (remaining := self._timers.next_end(self._reports.known_until(snapshot, now))):
            ends.append(remaining / speed)
        return max(min(ends), CHECK_SOON)

    def _must_check(self, thresholds: Thresholds, now: datetime) -> bool:
        """Return whether problems may have begun or ended without a change."""
        is_due = self._checked_at is None or pauses.is_over(self._pause, self._checked_at, now)
        return is_due or thresholds != self._thresholds

    def _load(self, snapshot: Snapshot, thresholds: Thresholds, now: datetime) -> None:
        """Continue where the last process stopped."""
        assert snapshot.at
        rows = Row.objects.filter(cluster_id=self.cluster_id)
        recent = rows.filter(Q(ended_at__isnull=True) | Q(ended_at__gte=snapshot.at - RETURNS_WITHIN))
        self._known = {incident.identity: incident for incident in map(records.incident_of, recent.order_by("pk"))}
        self._absences.load()
        evaluated = Ledger.objects.values_list("incidents_seq", flat=True).get(cluster_id=self.cluster_id)
        if evaluated is not None:
            self._seq, self._state = evaluated, history.state_at(self.cluster_id, evaluated, snapshot)
            last = Moment(evaluated, snapshot.at, self._state)
            stored = StoredRecords(self.cluster_id, snapshot).at(last)
            margin = self._timers.margin(snapshot, now)
            known = Circumstances(stored, open=open_problems(self._known.values()), margin=margin)
            self._timers.load(last, known, thresholds)

    def _follow(self, snapshot: Snapshot, thresholds: Thresholds, now: datetime) -> Sequence[Incident]:
        """Continue the incidents change by change. Return those that are different now."""
        changed: dict[tuple[Identity, int], Incident] = {}
        successors = Counter[Identity]()
        roles = {incident.subject.id for incident in self._known.values() if incident.subject.kind == "role"}
        ends = identities.times_of_ends(self.cluster_id, roles) if roles else {}
        stored = StoredRecords(self.cluster_id, snapshot)
        reported = tuple(self._reports.problems(snapshot, stored, thresholds, now))
        margin = self._timers.margin(snapshot, now)
        for moment in self._moments(snapshot):
            for identity in self._of_deleted_roles(ends, moment.at):
                del self._known[identity]
                successors[identity] += 1
            is_present = moment.state is snapshot.state
            step = ObservedStep(
                self._state,
                moment.state,
                moment.at,
                reported,
                self._absences.missing_from_quorum(),
                waiting=self._timers.waiting,
                recheck=self._timers.recheck if is_present else (),
                margin=margin,
                notable=self._timers.notable_roles(moment.state),
                until=max(moment.at, self._reports.known_until(snapshot, now)) if is_present else None,
            )
            incidents, self._timers.waiting = follow_step(self._known.values(), step, thresholds, stored.at(moment))
            for incident in incidents:
                identity = incident.identity
                former = self._known.get(incident.identity)
                # A problem may end and return as a new incident between two evaluations.
                successors[identity] += bool(former and former.ended_at and incident.times <= former.times)
                self._known[identity] = changed[identity, successors[identity]] = incident
            self._changed_absences += self._absences.follow(self._state, moment, self._known.values(), now)
            self._state = moment.state
        self._timers.recheck = set()
        self._known = {
            identity: incident
            for identity, incident in self._known.items()
            if incident.ended_at is None or moment.at - incident.ended_at <= RETURNS_WITHIN
        }
        return tuple(changed.values())

    def _of_deleted_roles(self, ends: Mapping[str, datetime], now: datetime) -> list[Identity]:
        """Return the ended incidents that the next role with the same id must not open again."""
        return [
            identity
            for identity, incident in (self._known.items() if ends else ())
            if incident.ended_at and incident.subject.kind == "role" and incident.subject.id in ends
            if incident.began_at < ends[incident.subject.id] <= now
        ]

    def _moments(self, snapshot: Snapshot) -> Iterator[Moment]:
        """Return the states that are not evaluated yet, or the present one: some problems depend on time."""
        now = Moment(snapshot.seq, self._reports.cluster_time(snapshot), snapshot.state)
        if self._seq is None or self._state is None:
            yield now
            return
        moments = history.moments(self.cluster_id, self._state, self._seq, snapshot)
        first = next(moments, now)
        failures = restarts.failures_after(self.cluster_id, self._seq, snapshot.seq)
        yield from with_unobserved_failures(
            self.cluster_id, self._seq, self._state, self._known, chain((first,), moments)
        )
        yield from restarts.unnoticed_restarts(failures, now, self._known)

    def _save(self, changed: Sequence[Incident], now: datetime) -> int:
        """Store these incidents under the cluster's next number, and return it."""
        with transaction.atomic():
            number = ledger.next_seq(self.cluster_id)
            self._save_position(now)
            for incident in changed:
                stored = replace(incident, number=self._save_row(incident, number, now))
                if self._known.get(incident.identity) is incident:
                    self._known[incident.identity] = stored
            mark_incidents(self.cluster_id, self._changed_absences, number)
        self._changed_absences = []
        if self._seq == number - 1:
            self._seq = number  # nothing else has changed meanwhile
        return number

    def _save_position(self, now: datetime) -> None:
        # The term rejects a process that has lost its lease.
        if not Ledger.objects.filter(cluster_id=self.cluster_id, term=self.term).update(incidents_seq=self._seq):
            raise LeaseLost(f"cluster {self.cluster_id}, term {self.term}")
        self._saved_at = now

    def _save_row(self, incident: Incident, number: int, now: datetime) -> int:
        values = {**records.columns(incident, now), "seq": number}
        if incident.number is None:
            return Row.objects.create(cluster_id=self.cluster_id, recorded_at=now, **values).pk
        row = Row.objects.filter(pk=incident.number)
        # A failure that returned after its end is as new as any other.
        returned = row.filter(times__lt=incident.times).exclude(began_at=incident.began_at)
        returned.update(recorded_at=now)
        if is_node_failure(incident.rule):
            returned.update(acknowledged_at=None)
        # Whoever acknowledged it did not know that it would become critical.
        row.filter(highest_level__lt=incident.highest_level).update(acknowledged_at=None)
        row.update(**values)
        return incident.number
