"""Stores the messages of signed webhooks: one for each operation that ends, and each incident that opens or ends.

Programs get every event by itself and without delay. Rules, quiet hours and silences are for people, and do not apply.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import batched
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import translation
from django.utils.module_loading import import_string

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services.channels import SERVICES
from clustermgr.alerts.services.composing import LOOK_BACK
from clusters.domain.operations import ENDS
from clusters.models import Cluster, Incident, Ledger, Operation
from clusters.models.query_internals import Prepared

OPERATION_ENDED = "operation.ended"
INCIDENT_OPENED = "incident.opened"
INCIDENT_ENDED = "incident.ended"
OF_OPERATION = "operation "  # begins the key of its event
PART = 500  # events in one query

DESCRIBE = "clusters.api.watching.objects.describe_row"
"""The function that returns an operation or incident as the API shows it. The API is loaded only when it is needed."""


@dataclass(frozen=True, slots=True)
class _Event:
    """`key` is the same whenever the event is found."""

    type: str
    key: str
    at: datetime
    row: Operation | Incident


def body(event_type: str, at: datetime, cluster: Cluster | None, data: Mapping[str, Any]) -> str:
    """Return the JSON of a message."""
    content = {"type": event_type, "timestamp": at, "cluster": cluster.slug if cluster else None, "data": data}
    if cluster and cluster.is_simulated:
        content["simulated"] = True
    return json.dumps(content, default=_time)


class EventComposer:
    """Follows the clusters that this process controls."""

    def __init__(self) -> None:
        self._examined: dict[tuple[int, str], int] = {}  # the sequence number, by cluster and epoch

    def compose(self, process: str, now: datetime) -> None:
        """Store the messages about what has happened since the last call. The first call looks for missing ones."""
        services = [name for name, channel in SERVICES.items() if channel.is_for_events]
        receivers = list(AlertAddress.objects.filter(service__in=services).prefetch_related("clusters"))
        ledgers = Ledger.objects.filter(lease_holder=process, cluster__enabled=True).select_related("cluster")
        examined = {}
        for ledger in ledgers if receivers else ():
            history = (ledger.cluster_id, ledger.epoch)
            if (seq := self._examined.get(history, -1)) != ledger.seq:
                since = max(now - LOOK_BACK, min(receiver.created_at for receiver in receivers))
                events = sorted(_events(ledger.cluster, seq, since), key=lambda event: event.at)
                for receiver in receivers:
                    self._store(
                        receiver, ledger.cluster, [e for e in events if _is_meant_for(receiver, ledger.cluster, e)], now
                    )
            examined[history] = ledger.seq
        self._examined = examined

    def _store(self, receiver: AlertAddress, cluster: Cluster, events: list[_Event], now: datetime) -> None:
        for part in batched(events, PART, strict=False):
            stored = receiver.messages.filter(event__in=[event.key for event in part])
            known = set(stored.values_list("event", flat=True))
            with translation.override(receiver.language):
                rows = [self._message(receiver, cluster, event, now) for event in part if event.key not in known]
            AlertMessage.objects.bulk_create(rows, ignore_conflicts=True)  # another process may have stored one

    def _message(self, receiver: AlertAddress, cluster: Cluster, event: _Event, now: datetime) -> AlertMessage:
        row = event.row
        data = import_string(DESCRIBE)(cluster, event.row)
        name = row.name if isinstance(row, Incident) else row.subject_name
        message = AlertMessage(
            address=receiver,
            event=event.key,
            place=None,
            level=AlertAddress.Level.WARNING,
            subject=f"{event.type}: {cluster.name}, {name}"[:255],
            text=body(event.type, event.at, cluster, data),
            created_at=now,
            due_at=now,
        )
        if isinstance(row, Incident):
            message.incident = row
            message.level = row.highest_level
            message.stage = AlertStage.BEGAN if event.type == INCIDENT_OPENED else AlertStage.OVER
        return message


def _events(cluster: Cluster, seq: int, since: datetime) -> Iterator[_Event]:
    """Return the events of the rows that changed after this sequence number."""
    for operation in _ended_operations(cluster.pk, seq, since):
        assert operation.ended_at
        yield _Event(OPERATION_ENDED, OF_OPERATION + operation.key, operation.ended_at, operation)
    for row in _changed_incidents(cluster.pk, seq, since):
        yield _Event(INCIDENT_OPENED, f"incident {row.pk} opened {row.times}", row.recorded_at, row)
        if row.ended_at:
            at = max(row.changed_at, row.recorded_at)
            yield _Event(INCIDENT_ENDED, f"incident {row.pk} ended {row.times}", at, row)


@Prepared
def _ended_operations(cluster_id: int, seq: int, since: datetime) -> QuerySet[Operation]:
    ended = Operation.objects.filter(status__in=ENDS, ended_at__gte=since)
    return ended.filter(cluster_id=cluster_id, seq__gt=seq).order_by("id")


@Prepared
def _changed_incidents(cluster_id: int, seq: int, since: datetime) -> QuerySet[Incident]:
    recent = Q(ended_at=None) | Q(changed_at__gte=since)
    return Incident.objects.filter(recent, cluster_id=cluster_id, seq__gt=seq).order_by("id")


def _is_meant_for(receiver: AlertAddress, cluster: Cluster, event: _Event) -> bool:
    """Return whether the receiver receives events of this cluster and level, and is older than the event."""
    is_important = not isinstance(event.row, Incident) or event.row.highest_level >= receiver.least_level
    return is_important and receiver.receives(cluster) and receiver.receives_since(cluster) <= event.at


def _time(value: datetime) -> str:
    return value.astimezone(UTC).isoformat(timespec="seconds").replace("+00:00", "Z")
