"""The open patching runs, on the page for the next shift."""

from collections.abc import Sequence

from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.presenters.patching.page import present_run
from clusters.models import Cluster
from clusters.presenters.pages.handover import HandoverLine, HandoverSection, section


def patching_section(clusters: Sequence[Cluster]) -> HandoverSection:
    """Return the open runs of these clusters, oldest first."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    rows = PatchingRun.objects.filter(cluster__in=by_id, ended_at=None).order_by("id")
    lines = [_line(by_id[row.cluster_id], row) for row in rows]
    return section("patching", _("Patching runs"), _("patching runs in progress"), lines)


def _line(cluster: Cluster, row: PatchingRun) -> HandoverLine:
    run = present_run(cluster, row)
    href = reverse("patching-run", args=[cluster.slug, row.pk])
    return HandoverLine(
        name=run.title,
        href=href,
        cluster=cluster.name,
        mark=run.mark,
        text=run.summary,
        who=run.started_by,
        reason=run.reason,
        at=run.started_at,
    )
