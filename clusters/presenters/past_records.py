"""The stored records of a cluster as far as they had happened at the moment that a page shows.

For a page of the present, each function leaves its records as they are.
"""

from collections.abc import Iterable
from copy import copy
from dataclasses import replace
from typing import Any

from django.db.models import Case, F, Q, QuerySet, Value, When

from clusters.domain import codec
from clusters.domain.incidents.earlier_incident import counts_before_it_opens, incident_before
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.operations import OPEN, Status
from clusters.domain.values.traits import Trait
from clusters.incidents.records import columns, incident_of
from clusters.ledger import identities, outages
from clusters.ledger.past.states import PastMoment
from clusters.ledger.sources import MAIN, has_current_data
from clusters.models import Cluster, Incident, Operation, Outage, Source
from clusters.presenters.current_state import moment_of

STATUS_THEN = "status_then"
"""The status of an operation at the moment, for queries of `requested`."""


def happened(cluster: Cluster) -> Q:
    """Return the condition for events, transitions and changes."""
    moment = moment_of(cluster)
    return Q(seq__lte=moment.last_seq, at__lt=moment.end) if moment else Q()


def happened_to(cluster: Cluster, key: Key) -> Q:
    """Return the same for the records of one object, without those of an earlier role with its id."""
    moment = moment_of(cluster)
    return happened(cluster) & identities.since_beginning(cluster.pk, key, moment.snapshot.seq if moment else None)


def requested(cluster: Cluster) -> QuerySet[Operation]:
    """Return the operations. Pass those that are shown to `operation_then`."""
    rows = Operation.objects.filter(cluster=cluster)
    moment = moment_of(cluster)
    if moment is None:
        return rows
    # An operation has the number of its last change.
    is_unchanged = Q(seq__lte=moment.snapshot.seq) | Q(seq__lte=moment.last_seq, ended_at__lt=moment.wall)
    was_sent = Q(submitted_at__lt=moment.end, requested_at__lt=moment.wall)
    status = Case(
        When(is_unchanged, then=F("status")),
        When(was_sent & Q(cancel_sent_at__lt=moment.end), then=Value(Status.CANCELLING.value)),
        When(was_sent, then=Value(Status.RUNNING.value)),
        default=Value(Status.QUEUED.value),
    )
    return rows.filter(is_unchanged | Q(requested_at__lt=moment.wall)).annotate(**{STATUS_THEN: status})


def open_operations(cluster: Cluster) -> QuerySet[Operation]:
    """Return the operations that had not ended."""
    if moment := moment_of(cluster):
        return requested(cluster).filter(seq__gt=moment.snapshot.seq, **{f"{STATUS_THEN}__in": OPEN})
    return Operation.objects.filter(cluster=cluster, status__in=OPEN)


def operation_then(row: Any) -> Any:
    """Return the row without the result that it got later. Rows that are not from `requested` stay as they are."""
    status = getattr(row, STATUS_THEN, None)
    if status in OPEN:
        row.status = status
        row.progress = None
        row.message = {}
        row.ended_at = None
        row.cancel_requested = status == Status.CANCELLING
    return row


def incident_then(cluster: Cluster, row: Incident) -> Incident | None:
    """Return the incident as it was; None if it began later. Do not save the result."""
    moment = moment_of(cluster)
    if moment is None:
        return row
    stored = incident_of(row)
    if stored.began_at >= moment.end and row.recorded_at < moment.wall:  # its beginning was corrected later
        stored = replace(stored, began_at=moment.end - (moment.wall - row.recorded_at))
    elif row.recorded_at >= moment.wall and not counts_before_it_opens(stored):
        stored = replace(stored, began_at=max(stored.began_at, moment.end))
    incident = incident_before(stored, moment.end, moment.snapshot.state)
    if incident is None:
        return None
    then = copy(row)
    vars(then).update(columns(incident, row.changed_at))
    if row.acknowledged_at is None or row.acknowledged_at >= moment.wall:
        then.acknowledged_at = None
        then.acknowledged_by_name = ""
        then.note = ""
    return then


def open_incidents(cluster: Cluster, rows: QuerySet[Incident]) -> Iterable[Incident]:
    """Return those of the incidents that were open."""
    moment = moment_of(cluster)
    if moment is None:
        return rows.filter(ended_at=None)
    rows = rows.filter(Q(ended_at=None) | Q(ended_at__gte=moment.end), may_have_begun(moment))
    return [then for row in rows if (then := incident_then(cluster, row)) and then.ended_at is None]


def may_have_begun(moment: PastMoment) -> Q:
    """Return the condition for the incidents that `incident_then` may find."""
    return Q(began_at__lt=moment.end) | Q(recorded_at__lt=moment.wall) | Q(times__gt=1)


def sources_then(cluster: Cluster, moment: PastMoment) -> list[Source]:
    """Return the cluster itself and the sources that did not respond, as unsaved rows."""
    sources = {MAIN: Source(name=MAIN, seen_at=moment.wall)}
    is_simulated = Trait.SIMULATED in moment.snapshot.state.cluster.traits
    stored = outages.during(cluster.pk, moment.wall) or _older_outages(cluster, moment)
    for outage in stored if is_simulated else (*_still_unobserved(cluster, moment), *stored):
        # The clock of a simulated cluster stops while no process observes it.
        if outage.error or not is_simulated:
            error = outage.error or codec.encode(say("not-observed"))
            since = outage.failing_since
            sources[outage.name] = Source(name=outage.name, seen_at=since, failing_since=since, error=error)
    return list(sources.values())


def _still_unobserved(cluster: Cluster, moment: PastMoment) -> list[Outage]:
    """Return the time since a process last observed the cluster, which is stored only when it ends."""
    main = Source.objects.filter(cluster=cluster, name=MAIN, failing_since=None, seen_at__lt=moment.wall).first()
    if main is None or main.seen_at is None or has_current_data(main, moment.wall):
        return []
    return [Outage(name=MAIN, failing_since=main.seen_at)]


def _older_outages(cluster: Cluster, moment: PastMoment) -> list[Outage]:
    """Return what the incidents tell about the time before outages were stored."""
    if Outage.objects.filter(cluster=cluster, began_at__lt=moment.wall).exists():
        return []
    rows = Incident.objects.filter(cluster=cluster, kind="cluster", key="self", rule=RuleCode.NO_RESPONSE)
    return [
        Outage(name=MAIN, error=row.summary, failing_since=moment.wall - (moment.end - row.began_at))
        for row in open_incidents(cluster, rows)
    ]
