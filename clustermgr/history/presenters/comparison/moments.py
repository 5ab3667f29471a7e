"""The two moments that a URL names, and their texts in the time zone of the cluster."""

from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from django.utils.dateformat import format as format_date
from django.utils.translation import gettext as _

from clustermgr.maintenance.models import PatchingRun
from clusters.domain.times.comparison.periods import read_moment
from clusters.domain.times.moments import SECOND, whole_second
from clusters.ledger import snapshots
from clusters.ledger.past import states as past
from clusters.ledger.snapshots import Snapshot
from clusters.models import Change, Cluster, Incident
from clusters.presenters.person_zone import shown_zone

NOW = ("", "now")
DEFAULT = "yesterday"


class NotComparable(ValueError):
    """Its argument is the sentence that says why."""


@dataclass(frozen=True, slots=True)
class Moments:
    """`note` says why the beginning is another one than the URL names."""

    since: datetime
    until: datetime
    is_until_now: bool
    old: Snapshot
    new: Snapshot
    note: str = ""


def read_moments(cluster: Cluster, since_text: str, until_text: str) -> Moments:
    """Return both moments in their order, within the history. Raises NotComparable."""
    first = past.first_moment(cluster.pk)
    now = past.present_moment(cluster.pk)
    if first is None or now is None:
        raise NotComparable(_("The console has not read this cluster yet, so it has no history."))
    until = _moment(cluster, until_text, now, now)
    since, until = sorted(min(at, now) for at in (_moment(cluster, since_text.strip() or DEFAULT, until, now), until))
    beginning = {"time": time_text(cluster, first)}
    if until < first:
        raise NotComparable(_("The history begins on %(time)s. Choose a later moment.") % beginning)
    note = _("The history begins on %(time)s, so the comparison begins there.") % beginning if since < first else ""
    since, present = max(since, first), snapshots.current(cluster.pk)
    old, new = (present if at == now else past.snapshot_at(cluster.pk, at) for at in (since, until))
    if old is None or new is None:
        raise NotComparable(_("The history begins on %(time)s. Choose a later moment.") % beginning)
    return Moments(since, until, until == now, old, new, note)


def _moment(cluster: Cluster, text: str, end: datetime, now: datetime) -> datetime:
    match text.strip().casefold():
        case name if name in NOW:
            return now
        case "patching":
            at = before_patching(cluster)
            problem = _("The history contains no patching run.")
        case "incident":
            at = before_incident(cluster)
            problem = _("The history contains no incident.")
        case _:
            at = read_moment(text, end, ZoneInfo(cluster.time_zone))
            problem = _("“%(text)s” is not a date and time. Write it as 2026-12-18 17:00.") % {"text": text[:60]}
    if at is None:
        raise NotComparable(problem)
    return whole_second(at)


def before_patching(cluster: Cluster) -> datetime | None:
    """Return the moment of the last change before the last patching run began."""
    began = PatchingRun.objects.filter(cluster=cluster).values_list("requested_at", flat=True).first()
    if began is None:
        return None
    earlier = Change.objects.filter(cluster=cluster, recorded_at__lt=began).order_by("-seq")
    return earlier.values_list("at", flat=True).first()


def before_incident(cluster: Cluster) -> datetime | None:
    """Return the second before the last incident began."""
    began = Incident.objects.filter(cluster=cluster).order_by("-began_at").values_list("began_at", flat=True).first()
    return began and began - SECOND


def time_text(cluster: Cluster, at: datetime, pattern: str = "j F, H:i") -> str:
    """Return a time of the cluster. In the hour that occurs twice in autumn, it has the name of its zone."""
    local = at.astimezone(ZoneInfo(shown_zone(cluster)))
    is_repeated = local.replace(fold=0).utcoffset() != local.replace(fold=1).utcoffset()
    return format_date(local, pattern) + (f" {local.tzname()}" if is_repeated else "")
