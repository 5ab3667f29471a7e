"""Judges a queued operation again instead of sending it: it ends, or waits, if its request would be refused now."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from django.db.models import Max, Q

from clusters.domain.actions.node_stops import is_cluster_stop
from clusters.domain.commands import Command
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.operations import Operation, Status
from clusters.domain.requests import accepted_limits
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.domain.verdicts.verdict import MAX_NAMED, YES, Limit, Verdict, join
from clusters.ledger import snapshots
from clusters.models import Operation as Row
from clusters.operations import inquiries, verdicts
from clusters.operations.decisions import Decision
from clusters.operations.in_progress import commands_of, open_operations, unsent_commands

JUDGED = Q(only_if_safe=True) | Q(accepted_limits__isnull=False)
MAX_WAIT = timedelta(minutes=5)
"""How long an operation waits for a missing fact, once it is its turn."""
WAITS = "waits-for-verdict"


def without_unsafe(
    cluster_id: int,
    observed: State | None,
    stored: Sequence[Operation],
    decision: Decision,
    now: datetime,
    *,
    is_reading: bool = False,
) -> Decision:
    """Return the decision in which those operations fail or wait. Without an observation, the last must be current.

    While the backend `is_reading` the details of the cluster for the first time, any missing fact may still arrive.
    """
    sent = {effect.key for effect in decision.effects}
    starting = {one.key: one for one in stored if one.status is Status.QUEUED and one.key in sent}
    withheld: dict[str, Operation] = {}
    objections: dict[str, Message] = {}  # by batch, which is judged once
    for row in Row.objects.filter(JUDGED, key__in=starting).order_by("pk") if starting else ():
        request = row.batch or row.key
        if request not in objections:
            ended = {key for key, one in withheld.items() if one.status is Status.FAILED}
            state = snapshots.current(cluster_id).state if observed is None else observed
            start = _Start(row, state, ended, now, is_observed=observed is not None)
            objections[request] = start.objection(starting[row.key].command, is_reading=is_reading)
        if objection := objections[request]:
            status = Status.QUEUED if objection.code == WAITS else Status.FAILED
            withheld[row.key] = replace(starting[row.key], status=status, message=objection)
    unchanged = {key for key, operation in withheld.items() if operation == starting[key]}
    changed = tuple(withheld.get(one.key, one) for one in decision.changed if one.key not in unchanged)
    return Decision(changed, tuple(effect for effect in decision.effects if effect.key not in withheld))


class _Start:
    """An operation with the rest of its request. Of two requests that exclude each other, the earlier one starts."""

    def __init__(self, row: Row, state: State, ended: set[str], now: datetime, *, is_observed: bool) -> None:
        self._row = row
        self._state = state
        self._now = now
        self._is_observed = is_observed
        operations = open_operations(row.cluster_id).exclude(key__in=ended)
        own = Q(batch=row.batch, status=Status.QUEUED) if row.batch else Q(pk=row.pk)
        self._own = operations.filter(own)
        self._others = operations.exclude(own).exclude(JUDGED & Q(pk__gt=row.pk, status=Status.QUEUED))

    def objection(self, command: Command, *, is_reading: bool) -> Message:
        """Return why it fails or waits, or NOTHING."""
        row, state = self._row, self._state
        if row.only_if_safe:
            return self._verdict(commands_of(self._own)).refusal
        accept = accepted_limits.limits_in(row.accepted_limits or ())
        # The loss of quorum includes all others, which appear one by one while the nodes leave.
        stops_everything = is_cluster_stop(command) and Limit.QUORUM in accept
        found = YES
        if not stops_everything and accepted_limits.needs_verdict([command], state):
            unsent = unsent_commands(row.cluster_id, row.batch)  # first, because they may be stored meanwhile
            requested = commands_of(self._own)
            found = accepted_limits.unaccepted(self._verdict(requested, unsent), requested, state, accept)
            if found.missing and not found.reasons and self._may_wait(found, requested, is_reading=is_reading):
                return say("waits-for-verdict", why=to_parameter(one.message for one in found.missing[:MAX_NAMED]))
        return accepted_limits.objection_refusal(found, is_for_program=bool(row.token_name))

    def _verdict(self, requested: Sequence[Command], unsent: Sequence[Command] = ()) -> Verdict:
        cluster_id, now = self._row.cluster_id, self._now
        age = YES if self._is_observed else verdicts.age_verdict(cluster_id, now)
        done = [*commands_of(self._others), *unsent]
        return join((age, verdicts.verdict_after(cluster_id, self._state, requested, done, now)))

    def _may_wait(self, objection: Verdict, requested: Sequence[Command], *, is_reading: bool) -> bool:
        """Return whether the missing facts can still arrive. Ask the scheduler of the cluster for those that it has."""
        row = self._row
        if not (is_reading or accepted_limits.lasting(objection, self._state).is_yes):
            return False
        needs_scheduler = accepted_limits.needs_scheduler(objection, self._state)
        # The plan may count only after the earlier operations, which have time limits of their own.
        is_behind_others = needs_scheduler and self._others.filter(pk__lt=row.pk).exists()
        earlier = Row.objects.filter(cluster_id=row.cluster_id, pk__lt=row.pk, ended_at__gt=row.requested_at)
        since = earlier.aggregate(last=Max("ended_at"))["last"] or row.requested_at
        if not is_behind_others and pauses.is_over(MAX_WAIT, since, self._now):
            return False
        if needs_scheduler:
            return inquiries.ensure_forecast(row.cluster, requested, self._now)
        return True
