"""The live pages of virtual machines. That of a screen shows where the machine runs, and whether it has a picture."""

from collections.abc import Mapping
from typing import Any

from django.http import QueryDict

from clusters.access.permissions import Audience
from clusters.live.page_views import ONLY_STRIP, LivePage, PageContent
from clusters.live.regions import EVERY_KIND, PageRegion, Region, by_name
from clusters.models import Cluster
from vms.presenters.screen import present_screen


def _screen_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    own = PageRegion("machine", cluster, str(kwargs["key"]))
    return (own, PageRegion("strip", cluster)), None


def _settings_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    return (PageRegion("item", cluster, f"role/{kwargs['key']}", query.urlencode()),), None


def _machine(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"screen": present_screen(cluster, region.subject, audience.rights(cluster.pk))}


PAGES = {
    "machine-settings": LivePage(_settings_page),
    "machine-screen": LivePage(_screen_page, framed=False),
    **dict.fromkeys(("capacity", "evacuation", "new-machine"), ONLY_STRIP),
}

REGIONS = by_name(Region("machine", "vms/screen/_machine.html", EVERY_KIND, _machine, personal=True))
