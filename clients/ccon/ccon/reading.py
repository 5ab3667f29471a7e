"""Commands that read: lists with all their pages, single objects and files."""

from __future__ import annotations

import re
import sys
from typing import Any

from ccon.call import Call
from ccon.errors import DONE, Failure, WrongUse
from ccon.options import LIMIT
from ccon.results import print_answer, save
from ccon.terminal import show_json, tell
from ccon.waiting import finish, is_waiting, wait_for_changes

PAGE = 1000
HISTORIES = {"events": 100, "operations": 100}
"""Lists that only grow, and how many of their newest entries are shown without `--limit`."""
DOWNLOAD_S = 3600


def read(call: Call) -> int:
    if call.command.is_file:
        return _download(call)
    if is_waiting(call) and call.command.words[0] == "changes":
        return wait_for_changes(call)
    answer = _listed(call) if LIMIT in call.command.options else call.connection.get(call.path, call.query)
    if is_waiting(call):
        return finish(call, answer)
    if call.command.path == "inventory":  # made for Ansible, not for people
        show_json(answer)
    else:
        print_answer(call, answer)
    return DONE


def _listed(call: Call) -> dict[str, Any]:
    noun = call.command.words[-1]
    most = call.values.get("limit", HISTORIES.get(noun, sys.maxsize))
    if most < 1:
        raise WrongUse("--limit must be at least 1.")
    pages, items = [], []
    for page in call.connection.pages(call.path, {**call.query, "limit": min(most, PAGE)}):
        pages.append(page)
        items += page["items"]
        if len(items) >= most:
            break
    if not items and noun not in HISTORIES and pages[0].get("stale") and not pages[0].get("observed_at"):
        raise Failure("not-observed", f"The {noun} are unknown: the cluster has not answered yet.")
    has_more = len(items) > most or pages[-1].get("next")
    items = items[:most]
    if has_more:
        tell(f"These are the first {most}. --limit shows more.")
    last = items[-1]["id"] if has_more else None
    if items and "name" in items[0] and not any(name in items[0] for name in ("at", "began_at", "requested_at")):
        items.sort(key=lambda item: _natural(str(item["name"])))
    # The position of the first page: whatever changed later is reported by `ccon watch --since`.
    return {**pages[0], "items": items, "next": last}


def _natural(name: str) -> str:
    """Sort HV2 before HV10."""
    return re.sub(r"\d+", lambda digits: digits[0].zfill(20), name.casefold())


def _download(call: Call) -> int:
    if sys.stdout.isatty() and not call.values.get("output"):
        raise WrongUse("The answer is a file.", "Add --output FILE.")
    data = call.connection.send_once("GET", call.path, call.query, answer_s=DOWNLOAD_S)
    save(data or b"", call.values.get("output", ""))
    return DONE
