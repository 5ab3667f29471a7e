"""What a page of an earlier moment has besides the content of the present: its band, and why an object is missing."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.utils.timesince import timesince
from django.utils.translation import gettext as _

from clusters.domain.keys import Key
from clusters.ledger.past import states as past
from clusters.ledger.past.states import PastMoment
from clusters.models import Change, Cluster
from clusters.presenters.current_state import at_moment, state_of
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.lists.summary import summarize
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.moments import clock_text, moment_text
from clusters.presenters.words.states import StateMark

MAX_OTHER_CLUSTERS = 8
MAX_OTHER_OBJECTS = 4000
"""The tree shows other clusters only if their earlier states take little time to read."""


@dataclass(frozen=True, slots=True)
class PresentState:
    """The state of the cluster now. It is urgent while something has failed that no user has acknowledged."""

    mark: StateMark
    is_urgent: bool


@dataclass(frozen=True, slots=True)
class Band:
    """The content of `clusters/past/band.html`."""

    when: str
    clock: str
    ago: str
    present: PresentState


@dataclass(frozen=True, slots=True)
class Absence:
    """Why an object is not in the cluster at this moment. At `at`, it is."""

    title: str
    label: str
    at: datetime


def present_state(cluster: Cluster) -> PresentState:
    """Return the state of a cluster of the present."""
    summary = summarize(cluster)
    return PresentState(summary.page_mark, summary.severity > NEEDS_ATTENTION and summary.page_mark.tone != "calm")


def present_band(cluster: Cluster, moment: PastMoment) -> Band:
    """Return the band of a moment. `cluster` is that of the present."""
    now = past.present_moment(cluster.pk) or moment.at
    is_recent = now - moment.at < timedelta(minutes=1)
    ago = _("%(time)s ago.") % {"time": timesince(moment.at, now, depth=1)}
    return Band(
        moment_text(moment.at, shown_zone(cluster)),
        clock_text(moment.at, shown_zone(cluster)),
        _("Less than a minute ago.") if is_recent else ago,
        present_state(cluster),
    )


def clusters_then(clusters: list[Cluster], shown: Cluster, at: datetime) -> list[Cluster]:
    """Return the clusters of the tree at this moment: `shown`, and the others that have a history of it."""
    others = [cluster for cluster in clusters if cluster.pk != shown.pk]
    if len(others) > MAX_OTHER_CLUSTERS or sum(len(state_of(cluster)) for cluster in others) > MAX_OTHER_OBJECTS:
        return [shown]
    found = {other.pk: at_moment(other, moment) for other in others if (moment := past.moment_at(other.pk, at))}
    found[shown.pk] = shown
    return [found[cluster.pk] for cluster in clusters if cluster.pk in found]


def absence(cluster: Cluster, moment: PastMoment, key: Key) -> Absence | None:
    """Return when an object that is missing at this moment was removed or created; None if the history has neither."""
    changes = Change.objects.filter(cluster=cluster, kind=key.kind, key=key.id).order_by("seq")
    before = changes.filter(seq__lte=moment.snapshot.seq)
    removal = before.last()
    last = before.filter(after__isnull=False).last()
    if removal and last and last.after:
        words = {"name": last.after["name"], "moment": moment_text(removal.at, shown_zone(cluster))}
        at = max(last.at, removal.at - timedelta(seconds=1))
        return Absence(_("%(name)s was removed on %(moment)s") % words, _("Show it just before"), at)
    first = changes.filter(seq__gt=moment.snapshot.seq, after__isnull=False).first()
    if first and first.after:
        words = {"name": first.after["name"], "moment": moment_text(first.at, shown_zone(cluster))}
        return Absence(_("%(name)s was created on %(moment)s") % words, _("Show that moment"), first.at)
    return None
