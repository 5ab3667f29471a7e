"""The live pages of virtual machines. That of a screen shows where the machine runs, and whether it has a picture."""

from collections.abc import Mapping
from typing import Any

from django.http import QueryDict

from clusters.access.permissions import Audience
from clusters.live.page_views import ONLY_STRIP, LivePage, PageContent
from clusters.live.regions import EVERY_KIND, PageRegion, Region, by_name
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from vms.domain.items import StoredFile
from vms.forms.new_machine import file_lists
from vms.presenters.creation import present_creation
from vms.presenters.screen import present_screen


def _screen_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    own = PageRegion("machine", cluster, str(kwargs["key"]))
    return (own, PageRegion("strip", cluster)), None


def _settings_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    return (PageRegion("item", cluster, f"role/{kwargs['key']}", query.urlencode()),), None


def _machine(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"screen": present_screen(cluster, region.subject, audience.rights(cluster.pk))}


def _new_machine_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    operation = query.get("operation", "")
    return (
        PageRegion("creation" if operation else "file-lists", cluster, operation),
        PageRegion("strip", cluster),
    ), None


def _creation(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"creation": present_creation(cluster, region.subject)}


def _file_lists(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"file_lists": file_lists(state_of(cluster))}


PAGES = {
    "new-machine": LivePage(_new_machine_page, framed=False),
    "machine-settings": LivePage(_settings_page),
    "machine-screen": LivePage(_screen_page, framed=False),
    **dict.fromkeys(("capacity", "evacuation"), ONLY_STRIP),
}

REGIONS = by_name(
    Region("machine", "vms/screen/_machine.html", EVERY_KIND, _machine, personal=True),
    Region("creation", "vms/new/_creation.html", EVERY_KIND, _creation),
    Region("file-lists", "vms/new/_filelists.html", frozenset({StoredFile.kind}), _file_lists),
)
