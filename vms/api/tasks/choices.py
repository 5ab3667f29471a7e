"""The values that programs give for the choices of forms."""

from collections.abc import Iterable
from typing import Literal, cast

from clusters.api.reading.finding import find
from clusters.domain.state import State
from vms.domain.items import OfflineAction

OfflineActionName = Literal["save", "shut-down", "shut-down-forced", "turn-off"]
OFFLINE_ACTIONS = {cast(OfflineActionName, action.name.lower().replace("_", "-")): action for action in OfflineAction}


def amount_text(megabytes: int | None) -> str:
    """Return the amount as people type it into a form."""
    return f"{megabytes} MB" if megabytes else ""


def file_id(state: State, text: str, field: str) -> str:
    """Return the path of the file with this path or name; "" for no text. Raises ApiProblem."""
    return find(state, "file", text, field=field).id if text else ""


def spelled_as(text: str, known: Iterable[str]) -> str:
    """Return the known name that differs only in letter case and surrounding spaces, or else the text."""
    similar = {name for name in known if name.casefold() == text.strip().casefold()}
    return similar.pop() if len(similar) == 1 else text
