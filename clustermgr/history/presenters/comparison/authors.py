"""Who or what made a change: a user with the reason, an incident, or a rule of the cluster."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.keys import Key
from clusters.domain.log import Cause
from clusters.domain.times.comparison.differences import FieldDifference
from clusters.incidents.records import incident_of
from clusters.ledger.past.last_changes import ChangeOrigin
from clusters.models import Cluster, Incident
from clusters.presenters.words import values
from clusters.presenters.words.durations import duration
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.names import Names
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence

NEAR = timedelta(seconds=30)
"""An incident may begin or end a little after the change that causes this."""
WITHOUT_EVIDENCE = (Cause.OUTSIDE, Cause.UNKNOWN)


@dataclass(frozen=True, slots=True)
class Author:
    name: str
    detail: str = ""
    href: str = ""


def authors(
    cluster: Cluster, origins: Mapping[FieldDifference, ChangeOrigin], names: Names
) -> dict[FieldDifference, Author]:
    """Return the author of each difference."""
    incidents = _incidents(cluster, origins)
    known: dict[object, Author] = {}  # one failover moves thousands of roles
    found = {}
    for difference, origin in origins.items():
        incident = _incident_at(incidents[difference.key], origin) if difference.field == "state" else None
        case = origin.operation or incident or (origin.cause, str(origin.evidence))
        if case not in known:
            known[case] = _author(cluster, origin, incident, names)
        found[difference] = known[case]
    return found


def _author(cluster: Cluster, origin: ChangeOrigin, incident: Incident | None, names: Names) -> Author:
    if origin.operation:
        return Author(requester(origin.operation), origin.operation.reason)
    if incident:
        title = _("Incident: %(title)s") % {"title": incident_title(incident_of(incident))}
        lasted = duration(incident.ended_at - incident.began_at) if incident.ended_at else ""
        return Author(title, lasted, reverse("incident", args=[cluster.slug, incident.pk]))
    cause = str(values.CAUSES.get(origin.cause, values.CAUSES["unknown"])[2])
    has_evidence = origin.evidence and origin.cause not in WITHOUT_EVIDENCE
    return Author(cause, sentence(origin.evidence, names) if has_evidence else "")


def _incidents(cluster: Cluster, origins: Mapping[FieldDifference, ChangeOrigin]) -> defaultdict[Key, list[Incident]]:
    by_object = defaultdict(list)
    if changed := {difference.key: origin.at for difference, origin in origins.items() if difference.field == "state"}:
        rows = Incident.objects.filter(cluster=cluster, kind__in={key.kind for key in changed})
        first = min(changed.values()) - NEAR
        last = max(changed.values()) + NEAR
        rows = rows.filter(began_at__lte=last).exclude(ended_at__lt=first)
        for row in rows.defer("roles", "earlier"):
            by_object[Key(row.kind, row.key)].append(row)
    return by_object


def _incident_at(incidents: list[Incident], origin: ChangeOrigin) -> Incident | None:
    during = (row for row in incidents if row.began_at - NEAR <= origin.at <= (row.ended_at or origin.at) + NEAR)
    return next(during, None)
