"""An entry of the audit log, and the limits of its texts."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime

from clusters.domain.values.legible import legible

Detail = str | int | bool | list[str] | None

MAX_DETAILS = 4000  # characters of JSON, so that an entry fits into the 8 kB that syslog servers accept by default
MAX_TEXT = 1000
CUT = "…"


@dataclass(frozen=True, slots=True)
class AuditRecord:
    """The fields of `AuditEntry`. An entry without a number is not sealed yet."""

    key: str
    at: datetime
    event: str
    person: str
    way: str
    token: str
    address: str
    cluster: str
    subject: str
    details: Mapping[str, Detail]
    signature: str = ""
    number: int | None = None
    sealed_at: datetime | None = None
    seal: str = ""


def time_text(at: datetime | None) -> str:
    """Return the time in UTC with milliseconds, which is all that `dumpdata` keeps."""
    return at.astimezone(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z") if at else ""


def shortened(text: str, length: int) -> str:
    """Return the text on one line, without characters that a database refuses, and with at most this length."""
    shown = legible(text[: length + 1])
    return shown if len(shown) <= length else shown[: length - 1] + CUT


def bounded(details: Mapping[str, object]) -> dict[str, Detail]:
    """Return the details as plain values. The longest are shortened until all fit."""
    length = MAX_TEXT
    while True:
        plain = {shortened(name, 60): _plain(value, length) for name, value in details.items()}
        if length < 10 or len(json.dumps(plain)) <= MAX_DETAILS:
            return plain
        length //= 2


def _plain(value: object, length: int) -> Detail:
    if value is None or isinstance(value, int):
        return value
    if isinstance(value, list | tuple):
        kept = [shortened(str(part), length) for part in value[: length // 5]]
        return kept if len(kept) == len(value) else [*kept, f"{CUT} +{len(value) - len(kept)}"]
    return shortened(str(value), length)
