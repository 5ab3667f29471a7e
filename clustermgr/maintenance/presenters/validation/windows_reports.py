"""The panel with Windows' own validation reports, on the page "Validate cluster"."""

from dataclasses import dataclass
from datetime import datetime

from django.http import HttpResponse
from django.urls import reverse
from django.utils.http import content_disposition_header

from clusters.domain import codec
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.reports import WINDOWS_REPORT
from clusters.domain.commands import CLUSTER, CreateWindowsReport
from clusters.domain.operations import OPEN, Status
from clusters.domain.state import State
from clusters.ledger import windows_reports
from clusters.models import Blob, Cluster, Operation
from clusters.presenters.actions.links import action_url, refusal_text
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class Download:
    """Only operators get a URL."""

    at: datetime
    href: str


@dataclass(frozen=True, slots=True)
class Attempt:
    """The newest operation, while it is open or if it has failed."""

    is_open: bool
    requested_at: datetime
    text: str
    progress: int | None
    cancel_href: str


@dataclass(frozen=True, slots=True)
class WindowsReports:
    """The content of `maintenance/validation/windows.html`. `refusal` says why no report can be created."""

    create_href: str
    refusal: str
    attempt: Attempt | None
    downloads: tuple[Download, ...]
    most: int = windows_reports.MAX_KEPT


def present_windows_reports(cluster: Cluster, state: State, tier: Tier) -> WindowsReports | None:
    """Return None unless the cluster is a real Windows cluster."""
    if not WINDOWS_REPORT.applies(state, CLUSTER):
        return None
    downloads = (
        Download(report.at, reverse("windows-report", args=[cluster.slug, report.pk]) if tier >= Tier.OPERATOR else "")
        for report in windows_reports.newest(cluster.pk)
    )
    refusal = refusal_text(WINDOWS_REPORT.name, state, CLUSTER, tier)
    href = action_url(WINDOWS_REPORT, cluster.slug, [CLUSTER])
    return WindowsReports(href, refusal, _attempt(cluster, state), tuple(downloads))


def report_file(cluster: Cluster, report: Blob) -> HttpResponse:
    """Return a report as a file. A node has written this page, so no browser may show it as the console's."""
    name = f"{cluster.slug}-validation-{report.at:%Y-%m-%d-%H%M}Z{windows_reports.suffix_of(report)}"
    headers = {
        "Content-Type": "application/octet-stream",
        "Content-Disposition": content_disposition_header(True, name),
        "Content-Security-Policy": "sandbox; default-src 'none'",
        "X-Content-Type-Options": "nosniff",
        "Cache-Control": "no-store",
    }
    return HttpResponse(windows_reports.content_of(report), headers=headers)


def _attempt(cluster: Cluster, state: State) -> Attempt | None:
    newest = Operation.objects.filter(cluster=cluster, subject=CLUSTER.id, action=CreateWindowsReport.name).first()
    if newest is None or newest.status in (Status.SUCCEEDED, Status.CANCELLED):
        return None
    is_open = newest.status in OPEN
    text = sentence(codec.decode(newest.message), names_of(state)) if newest.message else ""
    can_cancel = is_open and newest.cancellable and not newest.cancel_requested
    cancel_href = reverse("cancel", args=[cluster.slug, newest.key]) if can_cancel else ""
    return Attempt(is_open, newest.requested_at, text, newest.progress, cancel_href)
