"""The texts that the console adds to a zip file with logs. The page of the download uses some of them, too."""

from datetime import UTC, timedelta

from django.utils.formats import number_format
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clustermgr.maintenance.domain.log_downloads import DownloadStage, LogDownload, NodeLogs
from clusters.domain.messages import Message
from clusters.domain.values.legible import legible
from clusters.presenters.words.sentences import sentence

STAGES = {
    DownloadStage.WAITING: pgettext_lazy("logs", "Waiting"),
    DownloadStage.PREPARING: lazy("Preparing logs"),
    DownloadStage.READY: lazy("Ready to send"),
    DownloadStage.SENDING: pgettext_lazy("logs", "Sending"),
    DownloadStage.WHOLE: pgettext_lazy("logs", "Complete"),
    DownloadStage.INCOMPLETE: pgettext_lazy("logs", "Incomplete"),
    DownloadStage.MISSING: pgettext_lazy("logs", "Missing"),
}
KB = 1024
MB = 1024 * 1024


def about(cluster: str, download: LogDownload, summary_file: str) -> str:
    """Return what the zip file contains."""
    at = download.began_at.astimezone(UTC)
    lines = (
        _("Cluster logs of %(name)s") % {"name": legible(cluster)},
        _("Requested by %(user)s at %(time)s.") % {"user": legible(download.user_name), "time": f"{at:%F %T} UTC"},
        _("The period begins at %(time)s. The log of a node begins later if the node has overwritten older entries.")
        % {"time": f"{at - timedelta(minutes=download.minutes):%F %T} UTC"},
        _("Each node has a folder. %(file)s says whether the logs of each node are complete.") % {"file": summary_file},
    )
    return "\n".join(lines) + "\n"


def summary(download: LogDownload) -> str:
    """Return the result, and a line for each node."""
    return "\n".join((result(download), "", *map(node_line, download.nodes))) + "\n"


def result(download: LogDownload) -> str:
    if names := ", ".join(legible(logs.node) for logs in download.lacking):
        return _("The logs of these nodes are missing or incomplete: %(names)s.") % {"names": names}
    return _("The logs of all nodes are complete.")


def node_line(logs: NodeLogs) -> str:
    size = f" ({sent(logs)})" if sent(logs) else ""
    return f"{legible(logs.node)}: {STAGES[logs.stage]}{size}. {sentence(logs.reason)}".strip()


def last_line(reason: Message) -> str:
    """Return the line that ends the last file of a node whose logs are incomplete."""
    note = _("Note of the console: the logs of this node are incomplete.")
    return f"*** {note} {sentence(reason)} ***"


def sent(logs: NodeLogs) -> str:
    """Return how much the node has sent; "" before it has begun."""
    if logs.stage not in (DownloadStage.SENDING, DownloadStage.WHOLE, DownloadStage.INCOMPLETE):
        return ""
    if logs.size and logs.sent < logs.size:
        return _("%(sent)s of %(size)s") % {"sent": _size(logs.sent), "size": _size(logs.size)}
    return _size(logs.sent)


def _size(count: int) -> str:
    return f"{number_format(count / MB, 1)} MB" if count >= MB else f"{-(-count // KB)} KB"
