"""Saves an engine as compressed JSON, and restores it so that it continues in the same way.

FIELDS contains everything that is stored. The rest is computed again, or is configuration.
"""

import json
import zlib
from collections.abc import Iterator, Mapping
from dataclasses import fields, is_dataclass
from datetime import datetime
from enum import Enum
from functools import cache
from random import Random
from types import UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.engine.facts import Facts
from clustermgr.backends.simulator.engine.journal import Journal
from clustermgr.backends.simulator.engine.records import Drain, RoleChange, Service, SimulatedJob, Transfer
from clustermgr.backends.simulator.engine.timeline import Scalar, Timeline
from clustermgr.backends.simulator.engine.world import Backlog, PoolDrives, World
from clusters.domain import codec
from clusters.domain.messages import Message, say
from clusters.domain.observing.json_texts import COMPACT, json_texts
from clusters.domain.operations import Task
from clusters.domain.values.traits import Trait

VERSION = 1
_PLAIN = frozenset({str, int, float, bool})
_json_text = COMPACT.encode

FIELDS: Mapping[str, Any] = {
    "world": World,
    "timeline": Timeline,
    "journal": Journal,
    "tasks": dict[str, Task],
    "role_changes": dict[str, RoleChange],
    "awaiting_providers": dict[str, RoleChange],
    "transfers": dict[str, Transfer],
    "drains": dict[str, Drain],
    "jobs": dict[str, SimulatedJob],
    "wanted": dict[str, bool],
    "waiting": set[str],
    "reserved": dict[str, str],
    "services": dict[str, Service],
    "silent": dict[str, int],
    "departures": dict[str, list[int]],
    "began": dict[str, int],
    "online": dict[str, int],
    "memo": dict[str, Scalar],
    "jitter": float,
    "stayed": dict[str, Message],
}
"""All fields of an engine except its facts, its random state and its origin."""

STORED_NAMES = {
    "timeline": "line", "role_changes": "courses", "awaiting_providers": "held", "departures": "leaves",
}  # fmt: skip
"""The names of fields in checkpoints, if they differ. They must not change, because older checkpoints contain them."""


class UnreadableCheckpoint(ValueError):
    """The checkpoint is damaged, or from another version; the message says which."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


def save(engine: Engine) -> bytes:
    """Return everything that the engine needs to continue."""
    version, numbers, gauss = engine.random.getstate()
    head = f'{{"version":{VERSION},"origin":"{engine.origin.isoformat()}","items":['
    fields = {"chance": [version, list(numbers), gauss]}
    fields |= {_stored_name(name): _to_json(getattr(engine, name)) for name in FIELDS}
    # One text for each part: converting the whole cluster at once would stop all other threads meanwhile.
    tail = [f',"{name}":{_json_text(value)}' for name, value in fields.items()]
    text = "".join([head, ",".join(_item_texts(engine.facts)), "]", *tail, "}"])
    # The fastest level, because a checkpoint is saved twice a minute for each cluster.
    return zlib.compress(text.encode(), level=1)


def restore(saved: bytes, tables: Tables) -> Engine:
    """Return an engine that continues as the saved one would have. Raises UnreadableCheckpoint."""
    try:
        body = json.loads(zlib.decompress(saved))
    except (zlib.error, ValueError) as error:
        raise UnreadableCheckpoint(say("checkpoint-damaged", reason=error)) from error
    if body["version"] != VERSION:
        raise UnreadableCheckpoint(say("checkpoint-of-another-version", version=body["version"], ours=VERSION))
    version, numbers, gauss = body["chance"]
    random = Random()
    random.setstate((version, tuple(numbers), gauss))
    try:
        facts = Facts(codec.decode(_with_traits(item)) for item in body["items"])
    except codec.Unreadable as error:
        raise UnreadableCheckpoint(say("checkpoint-damaged", reason=error)) from error
    # A field that an earlier version did not store starts empty.
    stored = {name: kind for name, kind in FIELDS.items() if _stored_name(name) in body}
    values = {name: _from_json(kind, body[_stored_name(name)]) for name, kind in stored.items()}
    return Engine(tables, datetime.fromisoformat(body["origin"]), facts, random, **values)


def _item_texts(facts: Facts) -> Iterator[str]:
    """Yield the items as JSON. Only those that have changed since the last checkpoint are converted."""
    for items in facts.kinds.values():
        new = {key: item for key, item in items.items() if key not in facts.texts}
        facts.texts.update(zip(new, json_texts(list(new.values()), COMPACT), strict=True))
        yield from map(facts.texts.__getitem__, items)


def _stored_name(field_name: str) -> str:
    return STORED_NAMES.get(field_name, field_name)


def _with_traits(item: codec.Json) -> codec.Json:
    """Add to the cluster's own item what earlier versions did not store."""
    return {"traits": [Trait.SIMULATED], **item} if item["$"] == "clusters.cluster" else item


def fork(engine: Engine) -> Engine:
    """Return a copy that can continue on its own; facts are shared, because they never change."""
    random = Random()
    random.setstate(engine.random.getstate())
    values = {name: _copy(getattr(engine, name)) for name in FIELDS}
    # The copy does not repeat earlier entries, it only continues their numbers.
    values["journal"] = Journal(engine.journal.count)
    return Engine(engine.tables, engine.origin, engine.facts.branch(), random, zone=engine.zone, **values)


def _copy(value: Any) -> Any:
    """Return a copy of a container or record; values that never change are shared."""
    if isinstance(value, dict):
        # Most dictionaries contain thousands of plain values, and need no call for each.
        has_only_plain_values = _PLAIN.issuperset(map(type, value.values()))
        return dict(value) if has_only_plain_values else {name: _copy(part) for name, part in value.items()}
    if isinstance(value, list):
        return [_copy(part) for part in value]
    if isinstance(value, set):
        return set(value)
    if isinstance(value, World | PoolDrives | Backlog | Timeline | RoleChange | Drain | Transfer | SimulatedJob):
        return type(value)(**{field.name: _copy(getattr(value, field.name)) for field in fields(value)})
    return value


def _to_json(value: Any) -> Any:
    if type(value) in _PLAIN:
        return value
    if is_dataclass(value) and not isinstance(value, type):
        return {field.name: _to_json(getattr(value, field.name)) for field in fields(value)}
    if isinstance(value, dict):
        return {str(name): _to_json(part) for name, part in value.items()}
    if isinstance(value, set):
        # Sorted, so that the same engine always gives the same bytes.
        return sorted(value)
    if isinstance(value, list | tuple):
        return [_to_json(part) for part in value]
    return codec.encode(value)


def _from_json(kind: Any, data: Any) -> Any:
    """Return JSON data as the annotated type. The codec cannot do that: the containers of the engine are mutable."""
    origin = get_origin(kind)
    parts = get_args(kind)
    if origin in (Union, UnionType):
        wanted = [part for part in parts if part is not type(None)]
        return data if data is None or len(wanted) > 1 else _from_json(wanted[0], data)
    if origin is dict:
        return {parts[0](name): _from_json(parts[1], part) for name, part in data.items()}
    if origin in (list, set):
        return origin(_from_json(parts[0], part) for part in data)
    if origin is tuple:
        kinds = [parts[0]] * len(data) if parts[-1] is Ellipsis else parts
        return tuple(_from_json(part, value) for part, value in zip(kinds, data, strict=True))
    if isinstance(kind, type) and is_dataclass(kind):
        # A field that no longer exists is ignored, so that old checkpoints can still be read.
        hints = _hints(kind)
        return kind(**{name: _from_json(hints[name], value) for name, value in data.items() if name in hints})
    if issubclass(kind, Enum):
        return kind(data)
    return datetime.fromisoformat(data) if issubclass(kind, datetime) else kind(data)


@cache
def _hints(kind: Any) -> dict[str, Any]:
    return get_type_hints(kind)
