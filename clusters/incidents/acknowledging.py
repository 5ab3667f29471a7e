"""Stores who has seen an incident and takes care of it."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from functools import partial

from django.db import transaction
from django.db.models import Case, Q, QuerySet, Value, When
from django.db.models.functions import Concat, Left

from clusters.access import permissions
from clusters.access.permissions import User
from clusters.audit.recording import record
from clusters.domain.actions import permits
from clusters.domain.actions.permits import ACKNOWLEDGE
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.causes import by_cause
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.incidents.records import cause_of_row
from clusters.ledger import ledger, notify, snapshots
from clusters.models import Cluster, Incident

MAX_NOTE = 500  # characters
UNFINISHED_STAYS = timedelta(days=7)
"""For so long after the end of an incident, pages show what is left to do."""
REPETITION = ("cluster_id", "rule", "kind", "key", "highest_level")
"""Incidents that agree in these columns repeat one problem. A warning never stands for a failure."""
ANSWERED = Q(rule=RuleCode.PATCHING_WAITS, ended_at__isnull=False)
"""Questions of patching runs that are over. A node that has not returned, or a failed update, has its own incident."""
TO_ACKNOWLEDGE = Q(acknowledged_at=None) & ~Q(rule=RuleCode.DRIFT) & ~ANSWERED
"""Incidents that somebody still has to see. Changed settings are no failure."""


def acknowledge(incident: Incident, user: User, note: str, now: datetime) -> None:
    """Store who acknowledged the incident, with a note, and all others with the same cause. They stay open.

    An incident that has ended is acknowledged alone: a later failure of its object has not been seen yet. A second call
    replaces the name and the note. `now` is wall time. Raises Denied.
    """
    require_permission(incident, user)
    others = [] if incident.ended_at else unseen(incident.cluster_id).exclude(pk=incident.pk)
    same_cause = next(rows for rows in by_cause([incident, *others], cause_of_row) if incident in rows)
    _acknowledge(incident.cluster, _permitted(incident.cluster, same_cause, user), user, note, now)


def acknowledge_with_earlier(incident: Incident, user: User, note: str, now: datetime) -> None:
    """Acknowledge the incident and those of `unseen_before`, which keep their own notes. Raises Denied."""
    with transaction.atomic():
        acknowledge(incident, user, note, now)
        if earlier := list(unseen_before(incident, now).values_list("pk", flat=True)):
            _acknowledge(incident.cluster, earlier, user, None, now)


def unseen_before(incident: Incident, now: datetime) -> QuerySet[Incident]:
    """Return the earlier incidents that the handover has in the same line, and that nobody has acknowledged."""
    if incident.ended_at is None:
        return Incident.objects.none()
    same = {column: getattr(incident, column) for column in REPETITION}
    return ended_recently(now).filter(TO_ACKNOWLEDGE, pk__lt=incident.pk, **same)


def ended_recently(now: datetime) -> QuerySet[Incident]:
    return Incident.objects.filter(ended_at__isnull=False, changed_at__gte=now - UNFINISHED_STAYS)


def is_to_acknowledge(incident: Incident) -> bool:
    """Return whether the incident is neither acknowledged nor an answered question."""
    is_answered = incident.rule == RuleCode.PATCHING_WAITS and incident.ended_at is not None
    return incident.acknowledged_at is None and not is_answered


def with_unseen_note(incident: Incident, note: str, shown: str | None) -> str:
    """Return the note, followed by the stored one if somebody has written that since the form was `shown`."""
    if shown is None or incident.note in ("", shown, note.strip()):
        return note
    return " · ".join(filter(None, (note.strip(), f"{incident.acknowledged_by_name}: {incident.note}")))


def acknowledge_all(cluster: Cluster, user: User, now: datetime) -> list[int]:
    """Acknowledge the open incidents that are not acknowledged yet, as far as the user may, and return their numbers.

    Raises Denied.
    """
    numbers = _permitted(cluster, unseen(cluster.pk), user)
    _acknowledge(cluster, numbers, user, "", now)
    return numbers


def unseen(cluster_id: int) -> QuerySet[Incident]:
    """Return the open incidents that are not acknowledged, newest first."""
    return Incident.objects.filter(TO_ACKNOWLEDGE, cluster=cluster_id, ended_at=None).order_by("-recorded_at", "-pk")


def refusal(incident: Incident, audience: permissions.Audience) -> Message:
    """Return why the audience may not acknowledge the incident, or NOTHING. Its object must be within their limits."""
    state = snapshots.current(incident.cluster_id).state
    return permissions.action_refusal(audience, incident.cluster, ACKNOWLEDGE, state, Key(incident.kind, incident.key))


def require_permission(incident: Incident, user: User) -> None:
    """Raise Denied unless the user may acknowledge the incident."""
    if reason := refusal(incident, permissions.audience(user)):
        raise permissions.Denied(reason)


def _permitted(cluster: Cluster, incidents: Iterable[Incident], user: User) -> list[int]:
    """Return the numbers of the incidents that the user may acknowledge. Raises Denied if that is never permitted."""
    audience = permissions.audience(user)
    state = snapshots.current(cluster.pk).state
    rights = audience.rights(cluster.pk)
    if not permits.has_action(rights, ACKNOWLEDGE):
        raise permissions.Denied(permissions.action_refusal(audience, cluster, ACKNOWLEDGE, state, CLUSTER))
    return [row.pk for row in incidents if not permits.refusal(rights, ACKNOWLEDGE, state, Key(row.kind, row.key))]


def _acknowledge(cluster: Cluster, incidents: Sequence[int], user: User, note: str | None, now: datetime) -> None:
    """Without `note`, each incident keeps its own, which then begins with the name of its author."""
    text = (note or "").strip()[:MAX_NOTE]
    with_author = Left(Concat("acknowledged_by_name", Value(": "), "note"), MAX_NOTE)
    stored = Case(When(note="", then=Value("")), default=with_author) if note is None else Value(text)
    with transaction.atomic():
        number = ledger.next_seq(cluster.pk)
        Incident.objects.filter(pk__in=incidents).update(
            note=stored, acknowledged_by_name=user.get_username(), acknowledged_at=now, seq=number
        )
        if incidents:
            record(AuditEvent.INCIDENT_ACKNOWLEDGED, user, "", cluster, incidents=[*map(str, incidents)], note=text)
        transaction.on_commit(partial(notify.position_changed_from_thread, cluster.pk, number))
