"""Silences for planned maintenance: which incidents they cover, and how they end early."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from clustermgr.alerts.models import Silence
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.models import Incident


def find(now: datetime) -> list[Silence]:
    """Return the silences that matter for incidents of the last day."""
    return list(Silence.objects.filter(begins_at__lte=now, ends_at__gt=now - timedelta(days=1)))


def end(silence: Silence, now: datetime) -> None:
    """End it early. One that has begun stays stored, because it still covers the incidents that were over in it."""
    if silence.begins_at >= now:
        silence.delete()
    elif silence.ends_at > now:
        silence.ends_at = now
        silence.save(update_fields=["ends_at"])


def is_silenced(incident: Incident, silences: Iterable[Silence], now: datetime) -> bool:
    """Return whether planned maintenance explains the incident: now, or, if it is over, at any time while it lasted."""
    first, last = (incident.recorded_at, incident.changed_at) if incident.ended_at else (now, now)
    return any(
        silence.cluster_id == incident.cluster_id
        and silence.begins_at <= last
        and silence.ends_at > first
        and _covers(silence, incident)
        for silence in silences
    )


def _covers(silence: Silence, incident: Incident) -> bool:
    """Return whether the silence applies to this incident. That of a node covers what its absence causes."""
    is_margin = incident.rule == RuleCode.QUORUM and incident.highest_level == IncidentLevel.WARNING
    return not silence.node or (incident.kind, incident.key) == ("node", silence.node) or is_margin
