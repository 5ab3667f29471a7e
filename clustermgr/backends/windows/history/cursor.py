"""How far each log was read, and the text in which the console stores that."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from clustermgr.backends.windows.history.records import LOGS, EventRecord

NodeLog = tuple[str, str]
"""The name of a node in small letters, and the name of one of its logs."""


@dataclass(frozen=True, slots=True)
class Position:
    """The number of the last known record of a log, and the latest time among its known records."""

    number: int = 0
    time_ms: int = 0

    def unknown(self, records: Sequence[EventRecord], asked_after: int) -> list[EventRecord]:
        """Return the new records of a reply. Their numbers begin again when somebody clears the log."""
        is_cleared = bool(records) and records[0].number <= asked_after == self.number
        return [record for record in records if is_cleared or record.number > self.number or _ms(record) > self.time_ms]

    def after(self, records: Sequence[EventRecord]) -> Position:
        return Position(records[-1].number, max(self.time_ms, *map(_ms, records)))


@dataclass(frozen=True, slots=True)
class Cursor:
    """The numbers of the last reported change and batch of events, and the positions after that batch."""

    change: int = 0
    batch: int = 0
    positions: Mapping[NodeLog, Position] = field(default_factory=dict)


def format_positions(positions: Mapping[NodeLog, Position]) -> str:
    by_node: dict[str, list[tuple[int, int, int]]] = {}
    for (node, log), position in positions.items():
        by_node.setdefault(node, []).append((LOGS.index(log), position.number, position.time_ms))
    return json.dumps(by_node, separators=(",", ":"))


def format_cursor(change: int, batch: int, positions: str) -> str:
    return f"{change} {batch} {positions}"


def cursor_numbers(text: str) -> tuple[int, int]:
    """Return the numbers of the change and the batch; zeros if the text is no cursor."""
    try:
        change, batch, _positions = text.split(" ", 2)
        return max(int(change), 0), max(int(batch), 0)
    except ValueError:
        return 0, 0


def parse_cursor(text: str) -> Cursor:
    """Return the cursor. After any other text, the logs are read from their beginning."""
    try:
        positions = {
            (node, LOGS[log]): Position(max(int(number), 0), int(time_ms))
            for node, logs in json.loads(text.split(" ", 2)[2]).items()
            for log, number, time_ms in logs
        }
    except AttributeError, IndexError, OverflowError, TypeError, ValueError:
        return Cursor()
    return Cursor(*cursor_numbers(text), positions)


def _ms(record: EventRecord) -> int:
    return int(record.time.timestamp() * 1000)
