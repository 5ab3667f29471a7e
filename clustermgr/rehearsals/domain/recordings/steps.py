"""The steps of a recording. Times are milliseconds of cluster time since its beginning."""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime

from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.forecast import Forecast
from clusters.domain.messages import NOTHING, Message
from clusters.domain.operations import Status
from clusters.domain.state import State

SEPARATORS = re.compile("([,@])")
"""Lists of objects have commas. Links and paths are written as "<node>@<network>" and "<disk>@<node>"."""
NO_IDS = frozenset({"$", "type"})


@dataclass(frozen=True, slots=True)
class Request:
    """A command as JSON text, or its cancellation. `operation` is the same number for both."""

    at_ms: int
    operation: int
    stored: str
    is_cancellation: bool = False

    def command(self, ids: Mapping[str, str] | None = None) -> Command:
        """Return the command, for objects with other ids if they are given. Raises codec.Unreadable."""
        command: Command = codec.decode(_with_ids(json.loads(self.stored), ids or {}))
        return command

    def words(self) -> list[str]:
        """Return all texts in the command that may be ids."""
        return list(dict.fromkeys(_words(json.loads(self.stored))))


@dataclass(frozen=True, slots=True)
class Step:
    """What a user did with one click: a command for each selected object.

    The subject is that of the first request. `status` and `message` are the worst result, `names` those of the objects
    by id, and `shown` is the forecast that the console showed before the step.
    """

    requests: tuple[Request, ...]
    requested_at: datetime  # wall time
    action: str
    subject_kind: str
    subject: str
    subject_name: str
    status: Status
    message: Message = NOTHING
    names: tuple[tuple[str, str], ...] = ()
    shown: Forecast | None = None

    @property
    def at_ms(self) -> int:
        return self.requests[0].at_ms

    @property
    def is_cancellation(self) -> bool:
        return self.requests[0].is_cancellation


StoredChange = tuple[datetime, datetime, str, str, str | None]
"""A row of the history: cluster time, wall time, kind, id, and the object afterwards as JSON text."""


@dataclass(frozen=True, slots=True)
class Recorded:
    """A recording that was stopped. `first_state` is a JSON list of all objects, `began` is cluster time."""

    zone: str
    began: datetime
    duration_ms: int
    steps: tuple[Step, ...]
    first_state: str
    changes: tuple[StoredChange, ...] = ()

    def state(self) -> State:
        """Return the state at the beginning. Raises codec.Unreadable."""
        return State.of(map(codec.decode, json.loads(self.first_state)))


def decode_steps(data: codec.Json) -> tuple[Step, ...]:
    """Return stored steps."""
    return tuple(codec.decode_as(Step, step) for step in data)


def ends_of(steps: tuple[Step, ...], duration_ms: int) -> list[int]:
    """Return for each step when the next one begins, or the recording ends."""
    return [*(step.at_ms for step in steps[1:]), duration_ms][: len(steps)]


def _words(data: codec.Json) -> Iterator[str]:
    if isinstance(data, str):
        yield from filter(None, (data, *SEPARATORS.split(data)[::2]))
    elif isinstance(data, dict):
        yield from (word for name, part in data.items() if name not in NO_IDS for word in _words(part))
    elif isinstance(data, list):
        yield from (word for part in data for word in _words(part))


def _with_ids(data: codec.Json, ids: Mapping[str, str]) -> codec.Json:
    if isinstance(data, str):
        return ids.get(data) or "".join(ids.get(part, part) for part in SEPARATORS.split(data))
    if isinstance(data, dict):
        return {name: part if name in NO_IDS else _with_ids(part, ids) for name, part in data.items()}
    return [_with_ids(part, ids) for part in data] if isinstance(data, list) else data
