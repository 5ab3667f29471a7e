"""Checks that nodes, drains, resources and roles change only as the tables of `lifecycle` allow."""

from collections.abc import Mapping
from typing import Any

from clusters.domain.items import Item, Node, Resource, Role, key_of
from clusters.domain.observing import lifecycle

STATE_FIELDS: tuple[tuple[type[Item], str, Mapping[Any, frozenset[Any]]], ...] = (
    (Node, "state", lifecycle.NODE),
    (Node, "drain", lifecycle.DRAIN),
    (Resource, "state", lifecycle.RESOURCE),
    (Role, "state", lifecycle.ROLE),
)


def illegal_changes(before: Item, after: Item, now: int) -> list[str]:
    """Return each change that no table allows, as a line."""
    found = []
    for kind, field, table in STATE_FIELDS:
        if isinstance(after, kind):
            old, new = getattr(before, field), getattr(after, field)
            if new is not old and new not in table[old]:
                found.append(f"{now / 1000} {key_of(after)} {field}: {old} -> {new}")
    return found
