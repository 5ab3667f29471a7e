"""The event logs of a node, and the records that `Get-WsfcLog` returns of them."""

from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from clustermgr.backends.windows.tables import Malformed, Row, Tables
from clusters.domain.log import Level

SYSTEM = "System"
OPERATIONAL = "Microsoft-Windows-FailoverClustering/Operational"
HIGH_AVAILABILITY = "Microsoft-Windows-Hyper-V-High-Availability-Admin"
MACHINE_MANAGEMENT = "Microsoft-Windows-Hyper-V-VMMS-Admin"

CLUSTER_LOGS = (SYSTEM, OPERATIONAL)
LOGS = (*CLUSTER_LOGS, HIGH_AVAILABILITY, MACHINE_MANAGEMENT)
"""Stored cursors and the ids of stored events contain places in this list: add a log only at its end."""

MAX_RECORDS = 1000  # in one reply of Get-WsfcLog
MAX_CODE = 65535
LEVELS = {1: Level.CRITICAL, 2: Level.ERROR, 3: Level.WARNING}


@dataclass(frozen=True, slots=True)
class EventRecord:
    """An event as a node wrote it. `values` are its data, in the order in which its message numbers them."""

    number: int
    time: datetime  # by the clock of the node
    code: int
    level: Level
    message: str  # in the language of the node
    names: tuple[str, ...]
    values: tuple[str, ...]


def parse_records(tables: Tables) -> list[EventRecord]:
    """Return the records of a reply, oldest first. Raises Malformed."""
    try:
        return sorted(map(_record, tables["log"].rows()), key=lambda record: record.number)
    except (KeyError, OverflowError, TypeError, ValueError) as error:
        raise Malformed(f"the table 'log' contains no events: {error!r}") from error


def parse_time(text: str) -> datetime:
    """Return a time of the module, which is in UTC. Raises TypeError or ValueError."""
    time = datetime.fromisoformat(text)
    return time.astimezone(UTC) if time.tzinfo else time.replace(tzinfo=UTC)


def _record(row: Row) -> EventRecord:
    number = int(row["RecordId"])
    code = int(row["Id"])
    if not 0 <= code <= MAX_CODE:
        raise ValueError(f"no event has the ID {code}")
    level = LEVELS.get(int(row.get("Level") or 0), Level.INFORMATION)
    names = _texts(row.get("Names"))
    values = _texts(row.get("Values"))
    return EventRecord(number, parse_time(row["Time"]), code, level, _text(row.get("Message")), names, values)


def _texts(values: Any) -> tuple[str, ...]:
    if isinstance(values, list):
        return tuple(map(_text, values))
    return (_text(values),) if values else ()


def _text(value: Any) -> str:
    # Databases store neither NUL nor half a surrogate pair.
    return "" if value is None else str(value).replace("\0", "").encode(errors="replace").decode().strip()
