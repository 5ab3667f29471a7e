"""The findings as a CSV file, with the kept ones. The last lines say what is not included."""

from collections.abc import Iterator
from datetime import datetime

from django.utils.translation import gettext as _

from clustermgr.housekeeping.presenters.lines import caution_of
from clustermgr.housekeeping.presenters.page import FindingFilter, gap_text
from clustermgr.housekeeping.services.survey import Found, Survey, matching
from clustermgr.housekeeping.words import KINDS
from clusters.presenters.sheets.sheets import Line, moment
from clusters.presenters.words.sentences import sentence


def finding_sheet(survey: Survey, chosen: FindingFilter) -> Iterator[Line]:
    headings = (
        _("Cluster"), _("Finding"), _("Name"), _("Evidence"), _("Path"), _("Beginning"), _("End"),
        _("Frees disk (MB)"), _("Frees memory (MB)"), _("Suggested memory (MB)"), _("Keep until"), _("Kept by"),
        _("Reason"),
    )  # fmt: skip
    yield headings
    for found in matching(survey.found, chosen.q):
        if chosen.kind in ("", found.waste.kind) and (found.kept or not chosen.kept):
            yield _line(found)
    for cluster, gap in survey.gaps:
        cells = [cluster.name, _("Not included"), "", gap_text(cluster, gap)]
        yield cells + [""] * (len(headings) - len(cells))


def _line(found: Found) -> Line:
    waste = found.waste
    kept = found.kept
    frees = "" if waste.frees_mb is None else str(waste.frees_mb)
    return (
        found.cluster.name,
        str(KINDS[waste.kind].one),
        waste.name,
        f"{sentence(waste.evidence)} {caution_of(found)}".strip(),
        waste.path,
        _time(waste.since),
        _time(waste.until),
        *((frees, "0") if waste.kind.is_about_disks else ("0", frees)),
        str(waste.suggested_mb or ""),
        *((kept.until.isoformat(), kept.kept_by_name, kept.reason) if kept else ("", "", "")),
    )


def _time(at: datetime | None) -> str:
    return moment(at) if at else ""
