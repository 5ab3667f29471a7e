"""Converts items, commands and messages to JSON and back, by their type annotations. A tag names the class.

`UPCASTS` converts data of older versions first. Data that does not fit raises Unreadable.
"""

from collections.abc import Callable, Mapping
from dataclasses import MISSING, fields, is_dataclass
from datetime import datetime
from enum import Enum
from functools import cache, lru_cache
from types import UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

from clusters.domain import (
    affinity,
    commands,
    faults,
    items,
    keys,
    messages,
    protections,
    unclustered_disks,
)
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.renamed_codes import current_code
from clusters.domain.values.registries import Registration, Registry

Json = Any
"""JSON data, which has no static type."""

_PLAIN = frozenset({str, int, float, bool, type(None)})

RENAMED_FIELDS = {"badness": "severity", "because": "placement_reasons", "unfit": "failed_nodes"}
"""Fields of roles with another name in released versions. Scenarios can use both."""


class Unreadable(ValueError):
    """The stored data has a class or fields that this version does not know."""


def _by_tag(*classes: type) -> dict[str, type]:
    """Return the classes by their tags: a class's `kind` or `name`. Raises ValueError if two have the same one."""
    tagged: dict[str, type] = {}
    for cls in classes:
        # A field of that name is a descriptor, not a text. The tag begins with the label of an app, so that both may
        # use the same word. Features have the label of the core, as their models do.
        label = cls.__module__.partition(".")[0].replace("clustermgr", "clusters")
        tag = getattr(cls, "kind", None)
        if not isinstance(tag, str):
            tag = getattr(cls, "name", None)
        tag = f"{label}.{tag if isinstance(tag, str) else cls.__name__}"
        if tagged.setdefault(tag, cls) is not cls:
            raise ValueError(f"two classes want the tag {tag}")
    return tagged


def _with_present_names(role: dict[str, Json]) -> dict[str, Json]:
    return {RENAMED_FIELDS.get(name, name): value for name, value in role.items()} if "badness" in role else role


_CLASSES = Registry(_by_tag(
    items.ClusterInfo, items.Node, items.Network, items.Interface, items.Disk, items.VolumeAccess, items.Witness,
    items.Role, items.Resource, items.GroupSet, items.ActiveFault, items.Limits, messages.Message,
    keys.Key, faults.Fault, affinity.AffinityRule, unclustered_disks.UnclusteredDisk,
    StoragePool, PoolVirtualDisk, PhysicalDisk, StorageJob, protections.Protection, *commands.COMMANDS,
))  # fmt: skip
_TAGS = Registry({cls: tag for tag, cls in _CLASSES.items()})

UPCASTS: Registry[str, Callable[[dict[str, Json]], dict[str, Json]]] = Registry({"clusters.role": _with_present_names})
"""By tag: a function that converts the dictionary of an older version."""


def register_classes(*classes: type) -> tuple[Registration, ...]:
    """Return the registrations that allow these classes to be stored. The start fails if a tag is used already."""
    tagged = _by_tag(*classes)
    return _CLASSES.register_unique(tagged), _TAGS.register({cls: tag for tag, cls in tagged.items()})


def encode(value: object) -> Json:
    """Return the value as JSON data. Dataclasses that can be stored have their tag in "$"."""
    # Compare types instead of using isinstance, because a StrEnum is also a str.
    kind: Any = type(value)
    if kind in _PLAIN:
        return value
    if kind in _TAGS:  # first, because the checks below take longer than most objects
        return _encode_fields(value, {"$": _TAGS[kind]})
    if kind is tuple and not value:
        return []
    if isinstance(value, Enum):
        return value._value_
    if isinstance(value, datetime):
        return value.isoformat()
    if isinstance(value, (tuple, list)):
        return [encode(part) for part in value]
    if isinstance(value, Mapping):
        return {str(name): encode(part) for name, part in value.items()}
    return _encode_fields(value, {})


def _encode_fields(value: object, body: dict[str, Json]) -> Json:
    kind: Any = type(value)
    for name in _names(kind):
        part = getattr(value, name)
        body[name] = part if type(part) in _PLAIN else encode(part)
    return body


def decode(data: Json) -> Any:
    """Return the value of a dictionary with a tag. Raises Unreadable."""
    tag = data.get("$") if isinstance(data, dict) else None
    if tag is None or tag not in _CLASSES:
        raise Unreadable(f"unknown: {tag}")
    try:
        return decode_as(_CLASSES[tag], UPCASTS.get(tag, dict)(data))
    except (KeyError, TypeError, ValueError) as misfit:
        raise Unreadable(f"{tag}: {misfit}") from misfit


def decode_as(kind: Any, data: Json) -> Any:
    """Return JSON data as a value of the annotated type."""
    origin = get_origin(kind)
    if origin in (Union, UnionType):
        return None if data is None else decode_as(_some(kind), data)
    if origin is tuple:
        return _decode_tuple(get_args(kind), data)
    if origin is dict:
        _, inner = get_args(kind)
        return {name: decode_as(inner, part) for name, part in data.items()}
    if isinstance(kind, type):
        return _decode_class(kind, data)
    return decode(data)


def _decode_class(kind: type, data: Json) -> Any:
    # Fields that an older version did not store get their default.
    if is_dataclass(kind):
        hints = _hints(kind)
        names = [
            f.name for f in fields(kind) if f.name in data or (f.default is MISSING and f.default_factory is MISSING)
        ]
        values = {name: decode_as(hints[name], data[name]) for name in names}
        if kind is messages.Message:
            values["code"] = current_code(values["code"])
        return kind(**values)
    if issubclass(kind, Enum):
        return kind(data)
    if issubclass(kind, datetime):
        return datetime.fromisoformat(data)
    return data if isinstance(data, kind) else kind(data)  # type: ignore[call-arg]


def _decode_tuple(parts: tuple[Any, ...], data: Json) -> tuple[Any, ...]:
    if len(parts) == 2 and parts[1] is Ellipsis:
        values = tuple(decode_as(parts[0], part) for part in data)
        # Thousands of objects have the same lists of names, disks or settings.
        return _shared(values) if values and parts[0] not in _PLAIN - {str} else values
    return tuple(decode_as(part, value) for part, value in zip(parts, data, strict=True))


@lru_cache(maxsize=10_000)
def _shared(value: tuple[Any, ...]) -> tuple[Any, ...]:
    """Return an equal tuple that was decoded before, if there is one."""
    return value


def _some(kind: Any) -> Any:
    """Return the X of `X | None`."""
    return next(part for part in get_args(kind) if part is not type(None))


@cache
def _names(kind: type) -> tuple[str, ...]:
    """Return the fields of a dataclass. Raises TypeError for anything else."""
    return tuple(field.name for field in fields(kind))


@cache
def _hints(kind: type) -> dict[str, Any]:
    return get_type_hints(kind)
