"""The silenced alerts on the page Handover."""

from collections.abc import Sequence

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.alerts.models import Silence
from clusters.domain.items import Node
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.handover import HandoverLine, HandoverSection, section


def silences_section(clusters: Sequence[Cluster]) -> HandoverSection:
    """Return the silences of these clusters that have not ended."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    silences = Silence.objects.filter(cluster__in=by_id, ends_at__gt=timezone.now())
    lines = [_line(by_id[silence.cluster_id], silence) for silence in silences]
    return section("silences", _("Silenced alerts"), _("silenced alerts"), lines)


def _line(cluster: Cluster, silence: Silence) -> HandoverLine:
    node = state_of(cluster).find(Node, silence.node)
    name = (node.name if node else silence.node) or _("All alerts of the cluster")
    href = reverse("node", args=[cluster.slug, node.id]) if node else reverse("cluster", args=[cluster.slug])
    return HandoverLine(
        name=name,
        href=href,
        cluster=cluster.name,
        mark=None,
        text="",
        who=silence.created_by_name,
        reason=silence.reason,
        at=silence.begins_at,
        until=silence.ends_at,
    )
