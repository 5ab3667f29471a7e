"""The readings and the recent activity of the start page and the overview. Open pages request them every few seconds,
so all pages that show the same clusters share one answer for that long."""

from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from functools import partial
from hashlib import sha256

from django.http import HttpResponse
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from clusters.access import permissions, selectors
from clusters.ledger.readings.spans import Span
from clusters.live.recent_html import RecentHtml
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_state_once, load_states_once, snapshot_of
from clusters.presenters.dashboard.load import present_load
from clusters.presenters.dashboard.processors import present_means, present_use
from clusters.presenters.details.usage import PERIODS
from clusters.presenters.pages.all_clusters import MAX_DETAILED, MAX_WITH_BARS
from clusters.presenters.pages.attention import situation_stamp
from clusters.presenters.person_zone import person_zone
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from clusters.views.login_required import signed_in

KEPT = Span(timedelta(seconds=10), 1, 0)
PROCESSORS = "clusters/dashboard/processors.html"

_answers = RecentHtml[tuple[str, str]](characters=2_000_000, length_of=lambda answer: len(answer[1]))


@require_safe
@cluster_view
def processors(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    cluster = load_state_once(access.cluster)
    return _shared(request, [cluster], PROCESSORS, partial(present_use, cluster))


@require_safe
@cluster_view
def load(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    return _load(request, [load_state_once(access.cluster)])


@signed_in
@require_safe
def processors_of_all(request: UserRequest) -> HttpResponse:
    clusters = _readable(request, MAX_WITH_BARS)
    return _shared(request, clusters, PROCESSORS, partial(present_means, clusters))


@signed_in
@require_safe
def load_of_all(request: UserRequest) -> HttpResponse:
    return _load(request, _readable(request, MAX_DETAILED))


def _readable(request: UserRequest, limit: int) -> list[Cluster]:
    """Return the clusters of the start page; none if it has too many to show these readings."""
    clusters = all_clusters(load_states_once(selectors.clusters(permissions.audience(request.user)).order_by("pk")))
    return clusters if len(clusters) <= limit else []


def _load(request: UserRequest, clusters: Sequence[Cluster]) -> HttpResponse:
    present = partial(present_load, clusters, period=_period(request))
    return _shared(request, clusters, "clusters/dashboard/load.html", present)


def _period(request: UserRequest) -> str:
    period = request.GET.get("span", "")
    return period if period in PERIODS else ""


def _shared(
    request: UserRequest, clusters: Sequence[Cluster], template: str, present: Callable[[datetime], object]
) -> HttpResponse:
    """Return the fragment, or no content if the page already shows the same."""
    now = timezone.now()

    def rendered() -> tuple[str, str]:
        shown = present(now)
        version = sha256(repr(shown).encode()).hexdigest()[:16]
        return version, render_to_string(template, {"shown": shown, "version": version})

    subjects = tuple((cluster.pk, snapshot_of(cluster).epoch, situation_stamp(cluster)) for cluster in clusters)
    key = request.path, subjects, _period(request), get_language(), person_zone(), KEPT.start(now)
    version, html = _answers.get(key, rendered)
    return HttpResponse(status=204) if version == request.GET.get("at") else HttpResponse(html)
