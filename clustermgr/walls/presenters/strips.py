"""The strips at the top of a wall: the state of each cluster, the most severe first.

Healthy clusters share a line as soon as there are more than three clusters. All others have a strip of their own, as
long as there is room for them.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.items import ClusterInfo
from clusters.domain.operations import OPEN
from clusters.domain.states import DrainState
from clusters.models import Cluster, Operation
from clusters.presenters.board.names import WallNames
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.words import states

MAX_OWN_STRIPS = 3
"""Up to this number of clusters, each has a strip of its own."""
IN_LINE = 3  # clusters that share a line
MAX_LINES = 4  # of strips, on a wall whose sizes have the factor 1: about half of the screen
MAX_SHARED_LINES = 2
SHORT_NAME = 10  # letters that fit where clusters share a line
DEFAULT_INTERVAL_SECONDS = 1.0


@dataclass(frozen=True, slots=True)
class Strip:
    """The state of one cluster. If it does not respond (`is_old`), these are the last known values."""

    cluster: int
    name: str
    severity: int
    tone: str
    shape: str
    word: str
    quorum: str
    quorum_tone: str
    up: str
    work: str
    is_old: bool
    since: datetime | None  # the cluster does not respond since then (wall time)
    interval_s: float  # between two observations without changes


@dataclass(frozen=True, slots=True)
class Healthy:
    """One line for several healthy clusters."""

    text: str
    names: str
    clusters: str  # ids with spaces between them


@dataclass(frozen=True, slots=True)
class Strips:
    """`own` clusters have a strip each, `shared` ones are side by side. `healthy` represents all healthy clusters if
    there are too many, and `more` is the text for others that do not fit."""

    own: tuple[Strip, ...]
    shared: tuple[Strip, ...] = ()
    healthy: Healthy | None = None
    more: str = ""

    @property
    def has_long_names(self) -> bool:
        """Whether the text of clusters that share a line has to be smaller."""
        return any(len(strip.name) > SHORT_NAME for strip in self.shared)


def present_strips(clusters: Sequence[Cluster], settings: WallSettings) -> Strips:
    """Return the strips of these clusters, the most severe first."""
    strips = sorted(
        (_strip(cluster, settings.masked) for cluster in clusters), key=lambda strip: (-strip.severity, strip.name)
    )
    lines = max(1, round(MAX_LINES / settings.scale))
    in_line = 1 if settings.is_far else IN_LINE
    if len(strips) <= min(MAX_OWN_STRIPS, lines):
        return Strips(tuple(strips))
    severe = [strip for strip in strips if strip.severity >= NEEDS_ATTENTION]
    healthy = strips[len(severe) :]
    own = severe[: max(1, lines - 1)]
    others = severe[max(1, lines - 1) :]
    shown = Strips(tuple(own), tuple(others[:in_line]), more=_more(len(others) - in_line))
    if others or len(healthy) > in_line * min(MAX_SHARED_LINES, max(1, lines - len(own))):
        return replace(shown, healthy=_summary(healthy))
    return replace(shown, shared=tuple(healthy))


def _summary(strips: Sequence[Strip]) -> Healthy | None:
    text = ngettext("%(count)s cluster OK", "%(count)s clusters OK", len(strips)) % {"count": len(strips)}
    names = " · ".join(strip.name for strip in strips)
    clusters = " ".join(str(strip.cluster) for strip in strips)
    return Healthy(text, names, clusters) if strips else None


def _more(count: int) -> str:
    """Return the text for clusters that do not fit."""
    text = ngettext("+ %(count)s more cluster needs attention", "+ %(count)s more clusters need attention", count)
    return text % {"count": count} if count > 0 else ""


@cached_until_change
def _strip(cluster: Cluster, masked: bool) -> Strip:
    summary = summarize(cluster)
    info = state_of(cluster).find(ClusterInfo, "self")
    quorum, severity = _quorum(info, summary)
    mark = summary.page_mark
    up = sum(node.state in ("up", "paused") for node in summary.nodes)
    return Strip(
        cluster=cluster.pk,
        name=WallNames(cluster, masked).of_cluster,
        severity=summary.severity,
        tone=mark.tone,
        shape=mark.shape,
        word=mark.word if summary.severity >= NEEDS_ATTENTION else _("OK"),
        quorum=quorum,
        quorum_tone=states.TONES[severity] if mark == summary.mark else mark.tone,
        up=_("%(up)s/%(all)s up") % {"up": up, "all": len(summary.nodes)} if summary.nodes else "",
        work=_work(cluster, summary, masked),
        is_old=summary.contact.old or summary.never_responded,
        since=summary.contact.failing_since,
        interval_s=summary.contact.every_s or DEFAULT_INTERVAL_SECONDS,
    )


def _quorum(info: ClusterInfo | None, summary: ClusterSummary) -> tuple[str, int]:
    """Return how many nodes can fail, and how bad that is."""
    if margin := summary.quorum.margin:
        return margin.short[:1].lower() + margin.short[1:], margin.severity
    if info is None or info.has_quorum is None:
        return _("quorum unknown"), 3
    if not info.has_quorum or info.is_frozen:
        return _("no quorum"), 4
    if summary.contact.old:
        return _("quorum unknown"), 3
    return _("forced quorum") if info.forced else _("cannot lose a node"), 2


def _work(cluster: Cluster, summary: ClusterSummary, masked: bool) -> str:
    """Return the most important of: roles that are down, a failed witness, a drain, operations in progress."""
    if down := summary.down_roles:  # the list of problems has their names
        return ngettext("%(count)s role down", "%(count)s roles down", down) % {"count": down}
    if summary.quorum.witness_severity >= NEEDS_ATTENTION and not summary.contact.old:
        return summary.quorum.witness
    for node in summary.nodes:
        if node.drain == DrainState.DRAINING:
            name = WallNames(cluster, masked).of_object("node", node.id, node.name)
            return f"{name} {states.node_mark(node).word.lower()}"
    if operations := Operation.objects.filter(cluster=cluster, status__in=OPEN).count():
        return ngettext("%(count)s operation", "%(count)s operations", operations) % {"count": operations}
    return ""
