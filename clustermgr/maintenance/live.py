"""The live pages of patching, validation and logs, and their regions."""

from collections.abc import Mapping
from typing import Any

from django.http import QueryDict

from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clustermgr.maintenance.presenters.patching.cluster_aware_updating import present_updating
from clustermgr.maintenance.presenters.patching.page import present_run
from clustermgr.maintenance.presenters.validation.report import present_report
from clusters.ledger.changes_since import SOURCE
from clusters.live.page_views import ONLY_STRIP, LivePage, PageContent, report_page
from clusters.live.regions import EVERY_KIND, GONE, PageRegion, Region, by_name, presented, stored_row


def _patching_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    own, _ = report_page("patching")(cluster, kwargs, query)
    return (*own, PageRegion("updating", cluster)), None


PAGES = {
    "patching": ONLY_STRIP,
    "patching-run": LivePage(_patching_page, framed=False),
    "validation": ONLY_STRIP,
    "validation-report": LivePage(report_page("validation"), framed=False),
    "logs": ONLY_STRIP,
}

_patching = stored_row("run", PatchingRun.objects, present_run)
_validation = stored_row("report", ValidationRun.objects, present_report)

REGIONS = by_name(
    Region("patching", "maintenance/patching/_run.html", EVERY_KIND, _patching, otherwise=GONE),
    Region(
        "updating",
        "maintenance/patching/_updating.html",
        frozenset({"cluster", "limits", "patching", SOURCE}),
        presented("updating", present_updating),
    ),
    Region("validation", "maintenance/validation/_report.html", frozenset({"validation"}), _validation, otherwise=GONE),
)
