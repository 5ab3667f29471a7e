"""The state of work that takes time (an operation, a run, the start of a copy), and how it is shown."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Mapping, Sequence
from typing import Any

from ccon.terminal import printable, sentence, tell

OPEN = frozenset({"queued", "waiting", "running", "cancelling"})

Work = Mapping[str, Any]


def status_of(work: Work) -> str:
    """Return the status. A copy has only the state of a cluster."""
    if "copy_of" in work:
        return "running" if work["observed_at"] is None else "done"
    return str(work.get("status"))


def has_ended(work: Work) -> bool:
    return bool(work.get("ended", status_of(work) not in OPEN))


def has_succeeded(work: Work) -> bool:
    status = status_of(work)
    return status in ("succeeded", "done") or (status == "ended" and work.get("result") != "failed")


def is_approval(answer: Work) -> bool:
    """Return whether the answer is a request that needs a second person."""
    return "topic" in answer and "decided_by" in answer


def needs_person(work: Work) -> bool:
    """Return whether a patching run cannot continue before somebody decides."""
    return "decisions" in work and work.get("status") in ("waiting", "paused")


def described(work: Work) -> str:
    title = " ".join(str(work[part]) for part in ("action", "name") if work.get(part))
    percent = f" {work['progress']}%" if work.get("progress") is not None and not has_ended(work) else ""
    return f"{work['id']}{' ' if title else ''}{title}: {status_of(work)}{percent}. {sentence(work)}".rstrip()


class Progress:
    """In a terminal, one line that is written again. In a log, a line for each change of status."""

    def __init__(self) -> None:
        self.is_live = sys.stderr.isatty()
        self._told: dict[str, str] = {}
        self._length = 0

    def update(self, works: Sequence[Work]) -> None:
        self.clear()
        for work in works:
            if self._told.get(work["id"]) != status_of(work):
                tell(described(work))
                self._told[work["id"]] = status_of(work)
        if self.is_live and (running := [work for work in works if not has_ended(work)]):
            count = f"{len(works) - len(running)} of {len(works)} ended. " if len(works) > 1 else ""
            line = printable(count + described(running[0]))[: shutil.get_terminal_size().columns - 1]
            self._write(line)
            self._length = len(line)

    def clear(self) -> None:
        if self._length:
            self._write(f"\r{' ' * self._length}\r")
            self._length = 0

    def _write(self, text: str) -> None:
        sys.stderr.write(text)
        sys.stderr.flush()
