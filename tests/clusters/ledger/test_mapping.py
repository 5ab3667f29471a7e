"""Every kind of object can be stored in its table and read again."""

from dataclasses import MISSING, fields, is_dataclass, replace
from datetime import UTC, datetime
from enum import Enum
from types import UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

import pytest
from django.db.models import JSONField

from clusters.domain.messages import Message, say
from clusters.ledger import mapping
from clusters.ledger.database.upsert import VALUES_PER_STATEMENT, upsert
from clusters.models import Cluster

MOMENT = datetime(2026, 3, 1, 12, 0, 0, 123456, tzinfo=UTC)


@pytest.mark.parametrize("table", mapping.mappings(), ids=lambda table: table.item.__name__)
def test_an_item_with_all_fields_can_be_stored_and_read(table: mapping.Mapping, cluster: Cluster) -> None:
    item = _filled(table.item)
    upsert(table, cluster.pk, 1, [(item, "engine")])
    assert list(table.items(table.model._default_manager.all())) == [item]


@pytest.mark.parametrize("table", mapping.mappings(), ids=lambda table: table.item.__name__)
def test_an_item_with_default_values_can_be_stored_and_read(table: mapping.Mapping, cluster: Cluster) -> None:
    item = replace(_filled(table.item), **_defaults(table.item))
    upsert(table, cluster.pk, 1, [(item, "engine")])
    assert list(table.items(table.model._default_manager.all())) == [item]


@pytest.mark.slow_variants
@pytest.mark.parametrize("table", mapping.mappings(), ids=lambda table: table.item.__name__)
def test_more_items_than_a_statement_has_are_stored_and_replaced(table: mapping.Mapping, cluster: Cluster) -> None:
    filled = _filled(table.item)
    examples = filled, replace(filled, **_defaults(table.item))
    for seq in (1, 2):
        count = VALUES_PER_STATEMENT // len(table.columns) + seq
        items = [replace(examples[(number + seq) % 2], id=f"{number:04}") for number in range(count)]
        upsert(table, cluster.pk, seq, [(item, "engine") for item in items])
        assert list(table.items(table.model._default_manager.order_by("key"))) == items


def test_every_column_is_a_field() -> None:
    common = {"id", "cluster", "seq", "gone", "source"}
    for table in mapping.mappings():
        assert {field.name for field in table.model._meta.get_fields()} - common == set(table.columns)


def test_lists_are_stored_as_json() -> None:
    for table in mapping.mappings():
        hints = get_type_hints(table.item)
        for column in table.columns[1:]:
            is_json = isinstance(table.model._meta.get_field(column), JSONField)
            hint = _some(hints[column])
            assert is_json == (is_dataclass(hint) or get_origin(hint) is tuple), column


def _filled(kind: type) -> Any:
    return kind(**{name: _value(hint) for name, hint in get_type_hints(kind).items() if name != "kind"})


def _value(hint: Any) -> Any:
    hint = _some(hint)
    if get_origin(hint) is tuple:
        parts = get_args(hint)
        return tuple(_value(part) for part in parts if part is not Ellipsis)
    if issubclass(hint, Enum):
        return list(hint)[-1]
    if is_dataclass(hint) and hint is not Message:
        return _filled(hint)
    samples: dict[type, Any] = {bool: True, int: 7, float: 2.5, str: "<b>é</b>", datetime: MOMENT}
    return say("code", name="<i>") if hint is Message else samples[hint]


def _some(hint: Any) -> Any:
    if get_origin(hint) in (Union, UnionType):
        return next(part for part in get_args(hint) if part is not type(None))
    return hint


def _defaults(kind: type) -> dict[str, Any]:
    return {field.name: field.default for field in fields(kind) if field.default is not MISSING}
