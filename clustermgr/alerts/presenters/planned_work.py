"""Silences as planned work: administrators enter them for maintenance."""

from collections.abc import Iterator, Mapping

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.alerts.models import Silence
from clusters.models import Cluster
from clusters.presenters.lists.planned_work import PlannedWork


def planned_silences(clusters: Mapping[int, Cluster]) -> Iterator[PlannedWork]:
    for silence in Silence.objects.filter(cluster__in=clusters, ends_at__gt=timezone.now()).order_by("pk"):
        yield PlannedWork(
            cluster=clusters[silence.cluster_id],
            title=_("Maintenance"),
            href=reverse("handover"),
            begins_at=silence.begins_at,
            ends_at=silence.ends_at,
            node=silence.node,
            reason=silence.reason,
        )
