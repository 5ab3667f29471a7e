"""Ends a queued operation instead of sending it, if it was requested with `only_if_safe`, and is no longer safe."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from django.db.models import Q

from clusters.domain.messages import Message
from clusters.domain.operations import Operation, Status
from clusters.domain.state import State
from clusters.domain.verdicts.verdict import YES, join
from clusters.ledger import snapshots
from clusters.models import Operation as Row
from clusters.operations import verdicts
from clusters.operations.decisions import Decision
from clusters.operations.in_progress import commands_of, open_operations


def without_unsafe(
    cluster_id: int, observed: State | None, stored: Sequence[Operation], decision: Decision, now: datetime
) -> Decision:
    """Return the decision in which those operations fail. Without an observation, the last one must be current."""
    sent = {effect.key for effect in decision.effects}
    starting = {one.key: one for one in stored if one.status is Status.QUEUED and one.key in sent}
    ended: dict[str, Operation] = {}
    refusals: dict[str, Message] = {}  # by batch, which is judged once
    for row in Row.objects.filter(key__in=starting, only_if_safe=True).order_by("pk") if starting else ():
        request = row.batch or row.key
        if request not in refusals:
            refusals[request] = _refusal(row, observed, set(ended), now)
        if refusal := refusals[request]:
            ended[row.key] = replace(starting[row.key], status=Status.FAILED, message=refusal)
    changed = tuple(ended.get(operation.key, operation) for operation in decision.changed)
    return Decision(changed, tuple(effect for effect in decision.effects if effect.key not in ended))


def _refusal(row: Row, observed: State | None, ended: set[str], now: datetime) -> Message:
    """Judge the operation with the rest of its request. Of two that exclude each other, the earlier one starts."""
    cluster_id = row.cluster_id
    operations = open_operations(cluster_id).exclude(key__in=ended)
    own = Q(batch=row.batch, status=Status.QUEUED) if row.batch else Q(pk=row.pk)
    yields_to_this = Q(pk__gt=row.pk, only_if_safe=True, status=Status.QUEUED)
    requested = commands_of(operations.filter(own))
    done = commands_of(operations.exclude(own).exclude(yields_to_this))
    state = snapshots.current(cluster_id).state if observed is None else observed
    age = verdicts.age_verdict(cluster_id, now) if observed is None else YES
    return join((age, verdicts.verdict_after(cluster_id, state, requested, done, now))).refusal
