"""The line about the last rehearsals on the page of a cluster."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.rehearsals.domain.comparison import harm
from clustermgr.rehearsals.domain.results import RehearsalVerdict, Report
from clustermgr.rehearsals.services.runs import report_of, with_reports
from clusters.models import Cluster
from clusters.models.query_internals import Prepared
from clusters.presenters.current_state import moment_of
from clusters.presenters.lists.facts import Fact
from clusters.presenters.page_urls import page_url

_newest = Prepared(lambda cluster: with_reports(cluster).defer("earlier")[:1])


def rehearsal_fact(cluster: Cluster) -> Fact:
    """Return the result of the newest report."""
    if moment := moment_of(cluster):
        row = with_reports(cluster).filter(ended_at__lt=moment.wall).defer("earlier").first()
    else:
        row = next(iter(_newest(cluster.pk)), None)
    report = report_of(row) if row else None
    href = page_url("rehearsals", cluster.slug)
    if row is None or report is None:
        return Fact(_("Last rehearsal"), _("Not rehearsed"), href)
    return Fact(_("Last rehearsal"), _result(report), href, at=row.ended_at, show="date")


def _result(report: Report) -> str:
    if lost := sum(any(harm(outcome)) for outcome in report.outcomes):
        return ngettext("%(count)s case is not survived", "%(count)s cases are not survived", lost) % {"count": lost}
    if unknown := sum(outcome.verdict is RehearsalVerdict.UNKNOWN for outcome in report.outcomes):
        return ngettext("%(count)s case has no result", "%(count)s cases have no result", unknown) % {"count": unknown}
    return _("Survives")
