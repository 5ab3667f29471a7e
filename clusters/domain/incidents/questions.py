"""A question of a patching run is planned work at first. Its incident opens at once, to call a person."""

from dataclasses import replace
from datetime import datetime, timedelta

from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.messages import Message

PLANNED_FOR = timedelta(minutes=15)
OVERDUE = ("overdue", "yes")
"""A parameter of the summary. Pages have no clock, so the incident has to change when that time is over."""


def is_recent_question(rule: str, summary: Message) -> bool:
    return rule == RuleCode.PATCHING_WAITS and OVERDUE not in summary.params


def with_waiting_time(incident: Incident, now: datetime) -> Incident:
    """Return the incident, marked if it is a question that has waited too long at this cluster time."""
    if is_recent_question(incident.rule, incident.summary) and now - incident.began_at >= PLANNED_FOR:
        return replace(incident, summary=as_overdue(incident.summary))
    return incident


def as_overdue(summary: Message) -> Message:
    return Message(summary.code, tuple(sorted((*summary.params, OVERDUE))))
