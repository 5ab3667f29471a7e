"""Files for operators: the logs of the nodes, and the validation reports that Windows has written."""

from datetime import datetime
from typing import Annotated, Any, Literal

from django.http import HttpResponse, HttpResponseBase
from django.utils import timezone
from ninja import Query
from pydantic import BaseModel, Field

from clustermgr.maintenance.domain.log_downloads import MAX_MINUTES, LogDownload
from clustermgr.maintenance.presenters.logs import HOUR
from clustermgr.maintenance.presenters.validation.windows_reports import report_file
from clustermgr.maintenance.services.logs import downloads
from clustermgr.maintenance.services.logs.responses import zip_file
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.lists import Page, list_response
from clusters.api.routes import route
from clusters.api.schemas import MessageOut, Output, json_response
from clusters.api.tasks.shared_fields import message_or_null
from clusters.api.tasks.stored_rows import row_of
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.ledger import windows_reports
from clusters.models import Cluster


class LogPeriod(BaseModel):
    minutes: int = Field(HOUR, ge=1, le=MAX_MINUTES, description="The length of the period, which ends now.")


class NodeLogs(Output):
    name: str
    stage: Literal["waiting", "preparing", "ready", "sending", "whole", "incomplete", "missing"]
    sent_bytes: Annotated[int, Field(description="Before compression.")]
    reason: Annotated[MessageOut | None, Field(description="Why the logs are incomplete or missing.")]


class LogDownloadState(Output):
    status: Literal["running", "succeeded", "failed"]
    ended: bool
    minutes: int
    requested_by: str
    requested_at: datetime
    failure: MessageOut | None
    nodes: list[NodeLogs]


class WindowsReport(Output):
    id: str
    created_at: datetime


class WindowsReportList(Page):
    items: list[WindowsReport]


def _file(media_type: str) -> dict[str, Any]:
    """Return the part of the schema for an answer that is a file."""
    content = {media_type: {"schema": {"type": "string", "format": "binary"}}}
    return {"responses": {200: {"description": "The file.", "content": content}}}


@route("GET", "clusters/{cluster}/logs", Scope.ACT, response={200: None}, tag="Logs", extra=_file("application/zip"))
def download_logs(request: ApiRequest, cluster: str, query: Query[LogPeriod]) -> HttpResponseBase:
    """Download the logs of all nodes as a zip file.

    A cluster has one download at a time. If it fails, the connection breaks before the file is complete.
    """
    found = request.caller.cluster(cluster)
    return zip_file(found, downloads.begin(found, query.minutes, request.caller.user, timezone.now()))


@route("GET", "clusters/{cluster}/logs/latest", Scope.ACT, response=LogDownloadState, tag="Logs")
def get_log_download(request: ApiRequest, cluster: str) -> HttpResponse:
    """Show the progress of the latest download of logs, and which logs are missing."""
    return json_response(_describe(_latest(request.caller.cluster(cluster))))


@route("POST", "clusters/{cluster}/logs/latest/cancel", Scope.ACT, response=LogDownloadState, tag="Logs")
def cancel_log_download(request: ApiRequest, cluster: str) -> HttpResponse:
    """Cancel the download of logs that is in progress."""
    found = request.caller.cluster(cluster)
    downloads.cancel(found, _latest(found).token, request.caller.user, timezone.now())
    return json_response(_describe(_latest(found)))


@route("GET", "clusters/{cluster}/windows-reports", Scope.READ, response=WindowsReportList, tag="Validation")
def list_windows_reports(request: ApiRequest, cluster: str) -> HttpResponse:
    """List the validation reports of Windows, newest first.

    The action create-windows-report adds one.
    """
    reports = windows_reports.newest(request.caller.cluster(cluster).pk)
    return list_response([WindowsReport(id=str(report.pk), created_at=report.at) for report in reports], None)


@route(
    "GET",
    "clusters/{cluster}/windows-reports/{report}",
    Scope.ACT,
    response={200: None},
    tag="Validation",
    extra=_file("application/octet-stream"),
)
def download_windows_report(request: ApiRequest, cluster: str, report: str) -> HttpResponse:
    """Download a validation report of Windows."""
    found = request.caller.cluster(cluster)
    return report_file(found, row_of(windows_reports.newest(found.pk), report))


def _latest(cluster: Cluster) -> LogDownload:
    download = downloads.latest(cluster, timezone.now())
    if download is None:
        raise ApiProblem(404, say("logs-never-downloaded"))
    return download


def _describe(download: LogDownload) -> LogDownloadState:
    status: Literal["running", "succeeded", "failed"]
    if download.failure:
        status = "failed"
    elif download.is_sent:
        status = "succeeded"
    else:
        status = "running"
    return {
        "status": status,
        "ended": bool(download.failure) or download.is_sent,
        "minutes": download.minutes,
        "requested_by": download.user_name,
        "requested_at": download.began_at,
        "failure": message_or_null(download.failure, {}),
        "nodes": [
            {
                "name": logs.node,
                "stage": logs.stage.value,
                "sent_bytes": logs.sent,
                "reason": message_or_null(logs.reason, {}),
            }
            for logs in download.nodes
        ],
    }
