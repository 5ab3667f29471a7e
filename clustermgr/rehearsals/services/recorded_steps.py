"""Reads the steps of a recording from the operations of its cluster."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import groupby

from django.db.models import QuerySet

from clustermgr.rehearsals.domain.recordings.steps import Request, Step
from clustermgr.rehearsals.models import Recording
from clusters.domain import codec
from clusters.domain.commands import SetClock, SetLife
from clusters.domain.forecast import Forecast
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.domain.operations import Status
from clusters.domain.state import State
from clusters.models import Cluster, Inquiry, Operation

NAMED_KINDS = ("node", "role", "disk", "network", "resource")
Entry = tuple[Request, Operation]


def open_recording(cluster: Cluster) -> Recording | None:
    """Return the recording that is in progress."""
    return Recording.objects.filter(recorded_on=cluster, stopped_at=None).defer(*Recording.LARGE_FIELDS).first()


def read_steps(recording: Recording, state: State) -> tuple[Step, ...]:
    """Return the steps so far, in the order in which the cluster received them. `state` has their names."""
    entries: list[Entry] = []
    # The speed of the clock changes no result, and random events cannot be repeated.
    for row in _operations(recording).exclude(action__in=(SetClock.name, SetLife.name)):
        stored = json.dumps(_without_password(row.command))
        for at, is_cancellation in ((row.submitted_at, False), (row.cancel_sent_at, True)):
            if at:
                at_ms = max(0, (at - recording.began) // timedelta(milliseconds=1))
                entries.append((Request(at_ms, row.pk, stored, is_cancellation), row))
    entries.sort(key=lambda entry: (entry[0].at_ms, entry[0].operation, entry[0].is_cancellation))
    groups = groupby(entries, lambda entry: (entry[1].batch or entry[1].key, entry[1].action, entry[0].is_cancellation))
    return tuple(_step(list(group), state) for _, group in groups)


def has_random_events(recording: Recording) -> bool:
    """Return whether random events were on at any time."""
    return recording.has_random_events or _operations(recording).filter(action=SetLife.name, command__on=True).exists()


def with_shown_forecasts(recording: Recording, steps: Sequence[Step]) -> tuple[Step, ...]:
    """Add to each step the last forecast that was calculated for it since the step before."""
    answered = Inquiry.objects.filter(cluster_id=recording.recorded_on_id or 0, answer__isnull=False)
    inquiries = list(answered.order_by("-answered_at"))
    earliest = [recording.started_at, *(step.requested_at for step in steps)]
    return tuple(
        replace(step, shown=_shown(step, since, inquiries)) for step, since in zip(steps, earliest, strict=False)
    )


def _shown(step: Step, since: datetime, inquiries: Sequence[Inquiry]) -> Forecast | None:
    commands = [json.loads(request.stored) for request in step.requests]
    for inquiry in () if step.is_cancellation else inquiries:
        if inquiry.answered_at and since <= inquiry.answered_at <= step.requested_at and inquiry.commands == commands:
            forecast: Forecast = codec.decode(inquiry.answer)
            return forecast
    return None


def _operations(recording: Recording) -> QuerySet[Operation]:
    later = Operation.objects.filter(cluster_id=recording.recorded_on_id or 0, pk__gt=recording.after_operation)
    return later.filter(submitted_at__isnull=False)


def _without_password(command: dict[str, object]) -> dict[str, object]:
    return {name: "" if "password" in name else value for name, value in command.items()}


def _step(entries: Sequence[Entry], state: State) -> Step:
    request, first = entries[0]
    worst = next((row for _, row in entries if row.status != Status.SUCCEEDED), first)
    items = (state.get(Key(kind, word)) for word in request.words() for kind in NAMED_KINDS)
    return Step(
        requests=tuple(request for request, _ in entries),
        requested_at=first.requested_at,
        action=first.action,
        subject_kind=first.subject_kind,
        subject=first.subject,
        subject_name=first.subject_name,
        status=Status(worst.status),
        message=codec.decode(worst.message) if worst.message else NOTHING,
        names=tuple((item.id, item.name) for item in items if item),
    )
