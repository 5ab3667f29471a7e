"""The page "Download cluster logs": its periods, and how far each node is."""

import re
from dataclasses import dataclass
from datetime import timedelta
from zlib import crc32

from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from clustermgr.maintenance.domain.log_downloads import ENDED, DownloadStage, LogDownload, NodeLogs
from clustermgr.maintenance.words import log_notes
from clusters.ledger.past import states as past
from clusters.models import Cluster, Incident
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

HOUR = 60
DAY = 24 * 60
PERIODS = (15, HOUR, 4 * HOUR, 12 * HOUR, DAY, 3 * DAY, 7 * DAY, 30 * DAY)  # in minutes
FIRST_SIGNS = timedelta(minutes=10)  # before a failure
MARKS = {
    DownloadStage.WAITING: ("queued", "calm"),
    DownloadStage.PREPARING: ("moving", "work"),
    DownloadStage.READY: ("queued", "calm"),
    DownloadStage.SENDING: ("moving", "work"),
    DownloadStage.WHOLE: ("good", "calm"),
    DownloadStage.INCOMPLETE: ("warn", "warn"),
    DownloadStage.MISSING: ("crit", "crit"),
}


@dataclass(frozen=True, slots=True)
class NodeRow:
    name: str
    mark: StateMark
    sent: str
    reason: str


@dataclass(frozen=True, slots=True)
class DownloadProgress:
    """`version` changes with everything that is shown. `tone` is that of the result, and "" before the end."""

    download: LogDownload
    version: str
    period: str
    status: str
    tone: str
    percent: int
    rows: tuple[NodeRow, ...]


def covering_period(cluster: Cluster, incident: str) -> int:
    """Return the shortest period that includes the first signs of the incident with this number, or else an hour."""
    is_number = re.fullmatch(r"[0-9]{1,18}", incident)
    row = Incident.objects.filter(cluster=cluster, pk=int(incident)).first() if is_number else None
    now = past.present_moment(cluster.pk) if row else None
    if row is None or now is None:
        return HOUR
    needed = now - row.began_at + FIRST_SIGNS
    return next((minutes for minutes in PERIODS if timedelta(minutes=minutes) >= needed), PERIODS[-1])


def periods() -> tuple[tuple[int, str], ...]:
    return tuple((minutes, period(minutes)) for minutes in PERIODS)


def period(minutes: int) -> str:
    if minutes == HOUR:
        return _("Last hour")
    if minutes % DAY == 0 and minutes > DAY:
        return ngettext("Last %(count)s day", "Last %(count)s days", minutes // DAY) % {"count": minutes // DAY}
    if minutes % HOUR == 0:
        return ngettext("Last %(count)s hour", "Last %(count)s hours", minutes // HOUR) % {"count": minutes // HOUR}
    return ngettext("Last %(count)s minute", "Last %(count)s minutes", minutes) % {"count": minutes}


def present_progress(download: LogDownload) -> DownloadProgress:
    shares = []
    for logs in download.nodes:
        sent_share = logs.sent / logs.size if logs.size else 0
        shares.append(1 if logs.stage in ENDED else sent_share)
    rows = tuple(_row(logs, has_failed=bool(download.failure)) for logs in download.nodes)
    version = str(crc32(ascii(download).encode()))
    percent = int(100 * sum(shares) / len(shares))
    return DownloadProgress(download, version, period(download.minutes), *_status(download), percent, rows)


def _status(download: LogDownload) -> tuple[str, str]:
    if download.failure:
        effect = _("The zip file is incomplete and cannot be used.")
        return f"{sentence(download.failure)} {effect}", "crit"
    if download.is_sent:
        sent = _("The zip file was sent.")
        return f"{sent} {log_notes.result(download)}", "warn" if download.lacking else "good"
    done = sum(logs.stage in ENDED for logs in download.nodes)
    return _("Nodes finished: %(done)s of %(total)s.") % {"done": done, "total": len(download.nodes)}, ""


def _row(logs: NodeLogs, *, has_failed: bool) -> NodeRow:
    if has_failed and not logs.reason:
        return NodeRow(logs.node, StateMark("off", "calm", pgettext("logs", "Not downloaded")), "", "")
    mark = StateMark(*MARKS[logs.stage], str(log_notes.STAGES[logs.stage]))
    return NodeRow(logs.node, mark, log_notes.sent(logs), sentence(logs.reason))
