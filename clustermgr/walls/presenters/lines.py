"""The lines at the foot of a wall: one for each finding after the first, and a last one that counts the rest."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext_lazy as counted

from clustermgr.walls.presenters.findings import LOOKS, Finding
from clustermgr.walls.presenters.power import origin_line
from clustermgr.walls.presenters.settings import WallSettings
from clustermgr.walls.presenters.situation import situation_of
from clusters.domain.incidents.harm import Harm
from clusters.models import Cluster

MAX_LINES = 5
"""With text of the usual size."""
REST = {
    Harm.ROLES_DOWN: counted("%(count)s with roles down", "%(count)s with roles down", "count"),
    Harm.CRITICAL: counted("%(count)s critical", "%(count)s critical", "count"),
    Harm.UNKNOWN: counted("%(count)s unknown", "%(count)s unknown", "count"),
    Harm.WARNING: counted("%(count)s warning", "%(count)s warnings", "count"),
    Harm.PLANNED: counted("%(count)s planned", "%(count)s planned", "count"),
}


@dataclass(frozen=True, slots=True)
class Lines:
    """The content of `walls/display/_lines.html`. The `rest` has the look of the worst that it counts."""

    shown: tuple[Finding, ...]
    names_clusters: bool
    rest: str = ""
    rest_by_harm: str = ""
    rest_look: str = ""


def present_lines(clusters: Sequence[Cluster], settings: WallSettings) -> Lines:
    # The texts do not depend on the size, so walls of all sizes share them.
    situation = situation_of(clusters, replace(settings, scale=1.0))
    harms = [harm for harm in Harm if (settings.shows_moves if harm is Harm.PLANNED else settings.shows_problems)]
    by_harm = situation.by_harm - Counter(finding.harm for finding in situation.findings[:1])
    by_harm = Counter({harm: by_harm[harm] for harm in harms if by_harm[harm]})
    room = max(2, int(MAX_LINES / max(settings.scale, 1) + 0.05))
    further = [finding for finding in situation.findings[1:] if finding.harm in harms]
    if settings.shows_moves and by_harm.total() < room and (origin := _origin(situation.findings, clusters, settings)):
        return Lines((origin, *further), len(clusters) > 1)
    shown = tuple(further[: room if by_harm.total() <= room else room - 1])
    if not (rest := by_harm - Counter(finding.harm for finding in shown)):
        return Lines(shown, len(clusters) > 1)
    counts = ", ".join(str(REST[harm] % {"count": count}) for harm, count in sorted(rest.items()))
    more = _("and %(count)s more") % {"count": rest.total()}
    return Lines(shown, len(clusters) > 1, more, counts, LOOKS[min(rest)])


def _origin(findings: Sequence[Finding], clusters: Sequence[Cluster], settings: WallSettings) -> Finding | None:
    if not findings or not findings[0].stage:
        return None
    own = next(cluster for cluster in clusters if cluster.pk == findings[0].cluster)
    return origin_line(findings[0], settings.names(own).of_cluster)
