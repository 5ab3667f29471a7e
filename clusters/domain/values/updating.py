"""What is known about Cluster-Aware Updating (CAU), with which a Windows cluster patches its nodes by itself."""

from dataclasses import dataclass
from datetime import datetime

from clusters.domain.messages import NOTHING, Message, say

HAS_ROLE = say("windows-cluster-aware-updating")
"""The remark of a cluster that has the role for CAU. Without the role, another computer can still start a run."""
AT_WORK = say("updating-at-work")


@dataclass(frozen=True, slots=True)
class UpdatingReport:
    """The summary of a run of CAU. `status` is the word of Windows. The numbers count updates; None is unknown."""

    status: str
    started_at: datetime | None = None
    succeeded: int | None = None
    failed: int | None = None
    cancelled: int | None = None


@dataclass(frozen=True, slots=True)
class Updating:
    """The result of the last check. If it has failed, `error` says why, and the rest is what was known before."""

    checked_at: datetime
    is_running: bool = False
    started_at: datetime | None = None
    coordinator: str = ""  # the name of the computer that leads the run
    error: Message = NOTHING
    failing_since: datetime | None = None
    report: UpdatingReport | None = None  # of the last run that has ended
    report_error: Message = NOTHING
