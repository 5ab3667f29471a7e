"""Keeps the page of a screen current: where the machine is running, and whether it has a picture."""

from collections.abc import Mapping
from typing import Any

from django.http import QueryDict

from clusters.access.permissions import Audience
from clusters.live import page_views, regions
from clusters.live.page_views import PageContent
from clusters.live.regions import EVERY_KIND, PageRegion, Region
from clusters.models import Cluster
from vms.presenters.screen import present_screen


def _page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    own = PageRegion("machine", cluster, str(kwargs["key"]))
    return (own, PageRegion("strip", cluster)), None


def _machine(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"screen": present_screen(cluster, region.subject, audience.rights(cluster.pk))}


page_views.register("machine-screen", _page, framed=False)
regions.register(Region("machine", "vms/screen/_machine.html", EVERY_KIND, _machine, personal=True))
