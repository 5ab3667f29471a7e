"""What the evaluation of one cluster remembers for `assess`, so that a time limit ends although nothing changes."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.assessment import assess
from clusters.domain.incidents.circumstances import Circumstances, is_notable
from clusters.domain.incidents.conditions.degraded_roles import HAS_LOST_HEARTBEAT
from clusters.domain.incidents.conditions.lasting import has_all_nodes
from clusters.domain.incidents.conditions.problems import Thresholds
from clusters.domain.incidents.incident import ObjectProblem, Standing
from clusters.domain.incidents.observed_step import Waiting
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Item, Role
from clusters.domain.keys import Key
from clusters.domain.observing.changes import between
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.domain.verdicts.margin import Margin
from clusters.incidents import history
from clusters.incidents.history import Moment
from clusters.incidents.margins import margin_now
from clusters.ledger.snapshots import Snapshot

MARGIN_PAUSE = timedelta(seconds=30)


class Timers:
    """`waiting` are the problems that are not due. The next step assesses the roles in `recheck`, changed or not."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self.waiting: Waiting = {}
        self.recheck: set[str] = set()
        self._roles: Mapping[Key, Item] = {}
        self._notable: dict[Key, Role] = {}
        self._margin: Margin | None = None
        self._margin_at: datetime | None = None  # wall time
        self._margin_seq = 0
        self.is_margin_old = False

    def load(self, last: Moment, known: Circumstances, thresholds: Thresholds) -> None:
        """Continue after the last state that another process has evaluated.

        If the records do not say since when a problem exists, it has at least since its object last changed.
        """
        problems = assess(last.state, last.state.all(Role), known, thresholds, last.at)
        self.recheck = {problem.subject.id for problem in problems if problem.subject.kind == Role.kind}
        waiting = [problem for problem in problems if problem.standing is not Standing.DUE]
        new = [problem for problem in waiting if problem.since == last.at]
        self.waiting = {problem.identity: problem for problem in (*waiting, *self._backdated(new, last))}

    def _backdated(self, problems: list[ObjectProblem], last: Moment) -> list[ObjectProblem]:
        if not problems:
            return []
        keys = {problem: _deciding_objects(problem) for problem in problems}
        changed = history.unchanged_since(self._cluster_id, last.seq, {key for own in keys.values() for key in own})
        of_cluster = history.last_change(self._cluster_id, last.seq) or last.at
        found = []
        for problem in problems:
            own = (changed[key] for key in keys[problem] if key in changed)
            found.append(replace(problem, since=max(own, default=of_cluster)))
        return found

    def notable_roles(self, state: State) -> Collection[Role]:
        """Return the roles that `Circumstances` needs. Only those that changed since the last call are looked at."""
        for change in between(self._roles, state, Role.kind):
            self._notable.pop(change.key, None)
            if isinstance(change.after, Role) and is_notable(change.after):
                self._notable[change.key] = change.after
        self._roles = state.kinds.get(Role.kind, {})
        return self._notable.values()

    def note_guests(self, before: State, after: State) -> None:
        """Note the roles whose guests have lost their heartbeat, or have it again."""
        for kind, has_lost in HAS_LOST_HEARTBEAT.items():
            for change in between(before.kinds.get(kind, {}), after, kind):
                if bool(change.before and has_lost(change.before)) != bool(change.after and has_lost(change.after)):
                    self.recheck.add(change.key.id)

    def note_operations(self) -> None:
        """Note the roles whose plan may have ended with its operation."""
        planned = (problem.subject for problem in self.waiting.values() if problem.standing is Standing.PLANNED)
        self.recheck.update(subject.id for subject in planned if subject.kind == Role.kind)

    def margin(self, snapshot: Snapshot, now: datetime) -> Margin | None:
        """Return the margin, or a recent one while the cluster changes often. `now` is wall time."""
        state, self.is_margin_old = snapshot.state, False
        if not has_all_nodes(state):
            self._margin_at = None
        elif self._margin_at is None or pauses.is_over(MARGIN_PAUSE, self._margin_at, now):
            self._margin, self._margin_at, self._margin_seq = margin_now(self._cluster_id, state), now, snapshot.seq
        else:
            self.is_margin_old = snapshot.seq != self._margin_seq
        return self._margin

    def next_end(self, at: datetime) -> timedelta | None:
        """Return the cluster time from then until the next problem is due."""
        ends = [problem.due_at for problem in self.waiting.values() if problem.due_at]
        return min(ends) - at if ends else None


def _deciding_objects(problem: ObjectProblem) -> list[Key]:
    """Return the objects without whose change the problem cannot have begun; none if any object can begin it."""
    subject = problem.subject
    if problem.rule == RuleCode.ROLE_FAILED:  # a role is off for another reason once its cluster has started
        return [subject, CLUSTER]
    if problem.rule == RuleCode.ROLE_DEGRADED:
        return [subject, *(Key(kind, subject.id) for kind in HAS_LOST_HEARTBEAT)]
    return [subject] if problem.rule in (RuleCode.OUT_OF_SERVICE, RuleCode.HYPERVISOR_DOWN) else []
