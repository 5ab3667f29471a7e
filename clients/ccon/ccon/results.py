"""Prints an answer in the form that the options ask for: for people, as JSON, or only its ids."""

from __future__ import annotations

import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ccon.call import Call
from ccon.errors import Failure, WrongUse
from ccon.options import OLD_DATA
from ccon.progress import is_approval
from ccon.tables import details, table
from ccon.terminal import printable, sentence, show, show_json, tell

LIKE_AN_OPTION = re.compile(r"(^|\s)['\"\\]*-\S")


def print_answer(call: Call, answer: Any) -> None:
    noun = call.command.words[-1]
    age = _age(answer)
    if age and call.command.has_states and not call.values.get(OLD_DATA.name):
        raise Failure("old-data", age, f"Add --{OLD_DATA.name} for its last known state.")
    if call.values.get("json") or not isinstance(answer, (dict, type(None))):
        show_json(answer)
    elif answer is None:
        tell("Done.")
    elif call.values.get("ids"):
        print_ids(answer["items"] if "items" in answer else answer.get("operations", [answer]))
    elif "items" in answer:
        columns = call.values.get("columns") or ",".join(call.values.get("fields", []))
        show(*table(answer["items"], noun, columns))
        tell(*([] if answer["items"] else [f"No {call.command.noun} found."]))
        if noun == "housekeeping" and (cluster := call.connection.settings.cluster) and "cluster" not in call.values:
            tell(f"These are the findings of all clusters. For one cluster, add -c {printable(cluster)}.")
    elif "operations" in answer and not is_approval(answer):
        show(*table(answer["operations"], "operations"))
    else:
        show(*details(answer))
    if age:
        tell(age)


def _age(answer: Any) -> str:
    """Return since when the answer is old, or "" if it is current."""
    if not (isinstance(answer, dict) and answer.get("stale")):
        return ""
    return f"The data is not current. The cluster last answered: {answer.get('observed_at') or 'never'}."


def print_ids(items: Sequence[Mapping[str, Any]]) -> None:
    """Print all ids or none. An id comes from the cluster, and must not become an option of the next command."""
    if not all("id" in item for item in items):
        raise WrongUse("This answer has no ids.", "Use --json.")
    ids = [str(item["id"]) for item in items]
    if unsafe := [text for text in ids if LIKE_AN_OPTION.search(text) or printable(text) != text]:
        raise Failure("unsafe-id", f"The id '{unsafe[0]}' is not safe to pass to another command.", "Use --json.")
    show(*ids)


def tell_refusals(answer: Mapping[str, Any]) -> None:
    for refusal in answer.get("refused") or []:
        name = refusal.get("name") or refusal.get("object")
        is_cluster = name == "self"
        tell(f"Refused: {sentence(refusal)}" if is_cluster else f"Refused: {name}: {sentence(refusal)}")


def save(data: bytes, file: str) -> None:
    """Write a downloaded file; without a name, to standard output."""
    if not file:
        if sys.stdout.isatty():
            raise WrongUse("The answer is a file.", "Add --output FILE.")
        sys.stdout.buffer.write(data)
        return
    try:
        Path(file).write_bytes(data)
    except OSError as error:
        raise Failure("file-not-saved", f"{file} cannot be written: {error.strerror}.") from error
    tell(f"Saved {file} ({len(data)} bytes).")
