"""A download of the logs of all nodes: how far it is, and how its files are named."""

import re
from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from clusters.domain.messages import NOTHING, Message

RECORDED_AS = "download-logs"
"""The action of its operation. The process that sends the file ends it, not the controller."""
MAX_MINUTES = 30 * 24 * 60
MAX_NAME = 100
DEVICES = re.compile(r"(con|prn|aux|nul|com\d|lpt\d)(\.|$)", re.IGNORECASE)  # Windows has no files with these names


class DownloadStage(StrEnum):
    """How far the logs of one node are."""

    WAITING = "waiting"
    PREPARING = "preparing"  # the node was asked, and has sent nothing yet
    READY = "ready"  # the node waits until the logs of others are sent
    SENDING = "sending"
    WHOLE = "whole"
    INCOMPLETE = "incomplete"
    MISSING = "missing"


ENDED = frozenset({DownloadStage.WHOLE, DownloadStage.INCOMPLETE, DownloadStage.MISSING})


@dataclass(frozen=True, slots=True)
class NodeLogs:
    """`sent` and `size` are bytes before compression. `reason` says why the logs are incomplete or missing."""

    node: str
    stage: DownloadStage = DownloadStage.WAITING
    sent: int = 0
    size: int | None = None
    reason: Message = NOTHING


@dataclass(frozen=True, slots=True)
class LogDownload:
    """The period is the `minutes` before `began_at`. With a `failure`, the download has ended without a usable file."""

    token: str
    minutes: int
    user_id: int
    user_name: str
    began_at: datetime
    nodes: tuple[NodeLogs, ...]
    is_sent: bool = False
    failure: Message = NOTHING

    @property
    def has_ended(self) -> bool:
        return self.is_sent or bool(self.failure)

    @property
    def lacking(self) -> tuple[NodeLogs, ...]:
        """The nodes whose logs are incomplete or missing."""
        return tuple(logs for logs in self.nodes if logs.reason)


def file_name(name: str, taken: Collection[str]) -> str:
    """Return a name that is no path, that Windows accepts, and that differs from those taken in any letter case."""
    plain = re.sub(r"[^\w.-]", "_", name)[-MAX_NAME:].strip(".") or "_"
    plain = f"_{plain}" if DEVICES.match(plain) else plain
    used = {other.casefold() for other in taken}
    choices = (plain, *(f"{number}-{plain}" for number in range(2, len(used) + 2)))
    return next(choice for choice in choices if choice.casefold() not in used)
