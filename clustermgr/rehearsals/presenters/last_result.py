"""The line about the last rehearsals on the page of a cluster."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.rehearsals.domain.comparison import harm
from clustermgr.rehearsals.domain.results import Report, Verdict
from clustermgr.rehearsals.services.runs import report_of, with_reports
from clusters.models import Cluster
from clusters.presenters.addresses import page_address
from clusters.presenters.current_state import moment_of
from clusters.presenters.lists.facts import Fact


def rehearsal_fact(cluster: Cluster) -> Fact:
    """Return the result of the newest report."""
    moment = moment_of(cluster)
    rows = with_reports(cluster).filter(ended_at__lt=moment.wall) if moment else with_reports(cluster)
    row = rows.defer("earlier").first()
    report = report_of(row) if row else None
    href = page_address("rehearsals", cluster.slug)
    if row is None or report is None:
        return Fact(_("Last rehearsal"), _("Not rehearsed"), href)
    return Fact(_("Last rehearsal"), _result(report), href, at=row.ended_at, show="date")


def _result(report: Report) -> str:
    if lost := sum(any(harm(outcome)) for outcome in report.outcomes):
        return ngettext("%(count)s case is not survived", "%(count)s cases are not survived", lost) % {"count": lost}
    if unknown := sum(outcome.verdict is Verdict.UNKNOWN for outcome in report.outcomes):
        return ngettext("%(count)s case has no result", "%(count)s cases have no result", unknown) % {"count": unknown}
    return _("Survives")
