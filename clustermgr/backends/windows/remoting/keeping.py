"""Which idle sessions stay open. A new one costs the node a logon, a process, and the module in its PowerShell log."""

import os
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass

from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.remoting.session import Session

BRIEF_SECONDS = 4.0  # longer than the pause between two reads of a machine that moves
MAX_BRIEF = 4  # in a pool, beside the kept ones
MAX_ON_READING_NODE = 2  # of one line: the reads of several parts overlap there
# A session has the groups that its account had at the logon, so only a new one gets a right that was granted since.
RENEW_SECONDS = 24 * 3600.0
RENEW_DENIED_SECONDS = 300.0


@dataclass(frozen=True, slots=True)
class Use:
    """A session serves only calls of its `line`, so that urgent calls find it free."""

    line: str
    since: float


def max_kept_sessions() -> int:
    """Return the limit for the whole process. Each session takes a file, and so does each open page."""
    return os.sysconf("SC_OPEN_MAX") // 2


def end_times(idle: Mapping[Session, Use], reading: Address | None, keep_s: float, room: int) -> dict[Session, float]:
    """Return until when sessions stay open without a further call. Those that are left out end now.

    `idle` has the last used one last. Other nodes than `reading` keep one session each, and at most `room` together.
    """
    kept: dict[Session, float] = {}
    brief: dict[Session, float] = {}
    counted = Counter[tuple[Address, str]]()
    for session, use in reversed(list(idle.items())):
        if session.is_lost:
            continue
        counted[session.address, use.line] += 1
        place = counted[session.address, use.line]
        renewal = session.created_at + (RENEW_DENIED_SECONDS if session.may_lack_right else RENEW_SECONDS)
        if session.address == reading and place == 1:
            kept[session] = renewal
        elif session.address == reading and place <= MAX_ON_READING_NODE:
            kept[session] = min(renewal, use.since + keep_s)
        elif place == 1 and not use.line and room > 0:
            kept[session] = min(renewal, use.since + keep_s)
            room -= 1
        elif len(brief) < MAX_BRIEF:
            brief[session] = min(renewal, use.since + BRIEF_SECONDS)
    return kept | brief
