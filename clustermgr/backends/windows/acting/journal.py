"""What the console has sent and learned for one command. Windows has no place for it, so the console stores it."""

import json
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Protocol

from clusters.domain import codec
from clusters.domain.operations import Operation
from clusters.domain.values.impact import Impact, impact_json, stored_impact

DATE = "$date"
CONFIRMED = "confirmed impact"
LEFT = "left"
"""The step that ends when the node of the command has left the cluster."""


class JobStore(Protocol):
    """What one command in progress stores."""

    async def save(self, key: str, journal: bytes) -> bool:
        """Return False if the operation has ended, or another process controls the cluster now."""
        ...

    async def save_report(self, key: str, suffix: str, packed: bytes) -> bool:
        """Keep a file, compressed with gzip, beyond the end of the operation. Returns like `save`."""
        ...


class Store(JobStore, Protocol):
    """Keeps the journals of one cluster, by the keys of their operations."""

    async def load(self) -> Sequence[tuple[Operation, bytes | None]]:
        """Return the operations in progress, with their journals if they have any."""
        ...

    async def load_temporary(self) -> Mapping[str, bytes]:
        """Return the temporary changes that are not restored yet, by name."""
        ...

    async def save_temporary(self, name: str, body: bytes | None) -> bool:
        """Store a temporary change, or delete it with None. Return False if another process controls the cluster."""
        ...

    async def delete_ended(self) -> Collection[str]:
        """Delete the journals of operations that have ended, and return the keys of those in progress."""
        ...


@dataclass(slots=True)
class Journal:
    """`values` are the results of named steps. `sent` are the calls without an answer, each with its number of tries.
    `end` is the phase and the message of the result."""

    values: dict[str, Any] = field(default_factory=dict)
    sent: dict[str, int] = field(default_factory=dict)
    has_changed_cluster: bool = False
    is_cancel_requested: bool = False
    end: Any = None

    @classmethod
    def new(cls, confirmed: Impact | None) -> Journal:
        return cls({CONFIRMED: impact_json(confirmed)} if confirmed else {})

    @classmethod
    def parse(cls, body: bytes) -> Journal:
        """Raises ValueError or TypeError."""
        return cls(**json.loads(body))

    @property
    def confirmed(self) -> Impact | None:
        return stored_impact(self.values.get(CONFIRMED))

    def to_bytes(self) -> bytes:
        return json.dumps({name: getattr(self, name) for name in self.__dataclass_fields__}).encode()

    def get(self, name: str) -> Any:
        return restored(self.values[name])

    def put(self, name: str, value: object) -> Any:
        """Keep a value, and return it as `get` does: lists become tuples, and members of enumerations their values."""
        self.values[name] = storable(value)
        return self.get(name)


def storable(value: object) -> Any:
    """Return plain values, times, items and messages, also in tuples and dictionaries, as JSON data."""
    if isinstance(value, datetime):
        return {DATE: value.isoformat()}
    if isinstance(value, tuple | list):
        return [storable(part) for part in value]
    if isinstance(value, Mapping):  # as pairs, because a key may be any name from the cluster
        return {"pairs": [[storable(name), storable(part)] for name, part in value.items()]}
    return codec.encode(value)


def restored(data: Any) -> Any:
    if isinstance(data, list):
        return tuple(map(restored, data))
    if not isinstance(data, dict):
        return data
    if "$" in data:
        return codec.decode(data)
    return datetime.fromisoformat(data[DATE]) if DATE in data else dict(restored(data["pairs"]))
