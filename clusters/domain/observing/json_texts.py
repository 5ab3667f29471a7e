"""Converts thousands of values to the JSON texts that `json.dumps(codec.encode(value))` gives, several times as fast.

Objects are converted field by field. Most of them share the values of most fields, and each of these is converted once.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import is_dataclass
from itertools import chain, islice, repeat
from json.encoder import encode_basestring_ascii
from operator import attrgetter, is_
from typing import Any

from clusters.domain import codec

WITH_SPACES = json.JSONEncoder()
COMPACT = json.JSONEncoder(separators=(",", ":"))
FEW = 8  # so many values are converted faster one by one


def json_texts(values: Sequence[Any], encoder: json.JSONEncoder = WITH_SPACES) -> list[str]:
    """Return the text of each value."""
    if len(values) <= FEW:
        return [encoder.encode(codec.encode(value)) for value in values]
    if all(map(is_, values, repeat(values[0]))):
        return [encoder.encode(codec.encode(values[0]))] * len(values)
    # By identity, because equal values can have different texts, such as 1 and True.
    identities = list(map(id, values))
    by_class: defaultdict[type, list[Any]] = defaultdict(list)
    for value in dict(zip(identities, values, strict=True)).values():
        by_class[type(value)].append(value)
    texts: dict[int, str] = {}
    for kind, alike in by_class.items():
        texts.update(zip(map(id, alike), _of_class(kind, alike, encoder), strict=True))
    return list(map(texts.__getitem__, identities))


def _of_class(kind: type, values: Sequence[Any], encoder: json.JSONEncoder) -> Iterable[str]:
    if kind is str:
        return map(encode_basestring_ascii, values)
    if kind is int:
        return map(str, values)
    if kind is tuple:
        parts = iter(json_texts(list(chain.from_iterable(values)), encoder))
        return [f"[{encoder.item_separator.join(islice(parts, len(value)))}]" for value in values]
    if is_dataclass(kind):
        return _of_objects(values, encoder)
    return map(encoder.encode, map(codec.encode, values))


def _of_objects(objects: Sequence[Any], encoder: json.JSONEncoder) -> Iterable[str]:
    """Return the texts of objects of one class. `shared` is what they all have since the last field that differs."""
    columns: list[Iterable[str]] = []
    shared = "{"
    for place, (name, first) in enumerate(codec.encode(objects[0]).items()):
        shared += f'{encoder.item_separator if place else ""}"{name}"{encoder.key_separator}'
        cells = [first] if name == "$" else list(map(attrgetter(name), objects))
        if all(map(is_, cells, repeat(cells[0]))):
            shared += encoder.encode(first)
        else:
            columns += [repeat(shared, len(objects)), json_texts(cells, encoder)]
            shared = ""
    return map("".join, zip(*columns, repeat(shared + "}", len(objects)), strict=True))
