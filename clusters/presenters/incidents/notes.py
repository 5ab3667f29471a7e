"""Open incidents as notes on the page of their object."""

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.keys import Key
from clusters.incidents.records import incident_of
from clusters.models import Cluster, Incident
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.texts import incident_title, restarted_text, unsettled_text
from clusters.presenters.lists.facts import Note
from clusters.presenters.past_records import open_incidents


def incident_notes(cluster: Cluster, subject: Key, without: RuleCode | None = None) -> tuple[Note, ...]:
    """Return a note with a link for each open incident of this object, except those of the rule `without`."""
    rows = open_incidents(cluster, Incident.objects.filter(cluster=cluster, kind=subject.kind, key=subject.id))
    return tuple(_note(cluster, row) for row in rows if row.rule != without)


def incident_address(cluster: Cluster, subject: Key, rule: RuleCode) -> str:
    """Return the address of the open incident of this object and rule, or ""."""
    rows = Incident.objects.filter(cluster=cluster, kind=subject.kind, key=subject.id, rule=rule)
    row = next(iter(open_incidents(cluster, rows)), None)
    return reverse("incident", args=[cluster.slug, row.pk]) if row else ""


def _note(cluster: Cluster, row: Incident) -> Note:
    incident = incident_of(row)
    text = " ".join(filter(None, (restarted_text(incident.roles), unsettled_text(incident.roles, state_of(cluster)))))
    tone = "crit" if incident.level is IncidentLevel.CRITICAL else "warn"
    href = reverse("incident", args=[cluster.slug, row.pk])
    return Note(f"{incident_title(incident)}.", text, tone, href, _("Show the incident"), opens_page=True)
