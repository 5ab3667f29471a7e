"""The roles of each node as tiles, one letter for each. Only the nodes whose roles changed are computed again.

A letter represents the shape and colour of a state, so that 8,000 roles are a few short texts.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from clusters.domain.items import Item, Role
from clusters.domain.state import State
from clusters.presenters.lists.moves import NEVER, changes_since
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION, role_severity
from clusters.presenters.words import states

Look = tuple[str, str]
"""Shape and tone."""

CHANGED_OUTSIDE: Look = ("warn", "warn")
LOOKS: tuple[Look, ...] = tuple(dict.fromkeys((shape, tone) for shape, tone, _word in states.ROLE.values()))
LETTERS: Mapping[Look, str] = {look: chr(ord("a") + place) for place, look in enumerate(LOOKS)}
LOOK_OF: Mapping[str, Look] = {letter: look for look, letter in LETTERS.items()}


class Tiles(NamedTuple):
    """The letters of a node's roles, in the order of their names, and their ids."""

    letters: str = ""
    roles: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class TilesByNode:
    """The roles by node, "" for those without a node."""

    roles: Mapping[str, Mapping[str, Role]]
    tiles: Mapping[str, Tiles]


_cache: dict[int, tuple[int, TilesByNode]] = {}
"""By cluster, with the number of the observation."""


def tiles_by_node(cluster_id: int | None, state: State) -> TilesByNode:
    """Return the roles of each node, without the internal groups of the cluster. Without an id, nothing is cached."""
    if cluster_id is None:
        return _updated(TilesByNode({}, {}), (), state.all(Role))
    cached = _cache.get(cluster_id)
    observation, changes = changes_since(cluster_id, Role.kind, state, cached[0] if cached else NEVER)
    if cached is None or changes is None:
        cached = _cache[cluster_id] = observation, _updated(TilesByNode({}, {}), (), state.all(Role))
    elif changes:
        removed = (change.before for change in changes)
        added = (change.after for change in changes)
        cached = _cache[cluster_id] = observation, _updated(cached[1], removed, added)
    return cached[1]


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _cache.pop(cluster_id, None)


def letter(role: Role) -> str:
    """Return the letter for the state of a role."""
    shape, tone, _word = states.ROLE.get(role.status, states.ROLE["unknown"])
    if tone in ("calm", "work") and role_severity(role) >= NEEDS_ATTENTION:
        return LETTERS[CHANGED_OUTSIDE]
    return LETTERS[shape, tone]


def with_marks(tiles: Tiles, marks: Mapping[str, states.StateMark]) -> Tiles:
    """Return the tiles in which some roles have another mark than that of their state."""
    if not marks:
        return tiles
    pairs = zip(tiles.letters, tiles.roles, strict=True)
    letters = (LETTERS[marks[role].shape, marks[role].tone] if role in marks else own for own, role in pairs)
    return Tiles("".join(letters), tiles.roles)


def _updated(before: TilesByNode, removed: Iterable[Item | None], added: Iterable[Item | None]) -> TilesByNode:
    """Return the tiles after these changes. The earlier ones stay as they are, because other threads may use them."""
    roles = dict(before.roles)
    touched = defaultdict[str, dict[str, Role]](dict)

    def of_node(node: str) -> dict[str, Role]:
        if node not in touched:
            touched[node] = dict(roles.get(node, {}))
        return touched[node]

    for role in removed:
        if isinstance(role, Role):
            of_node(role.owner).pop(role.id, None)
    for role in added:
        if isinstance(role, Role) and role.is_workload:
            of_node(role.owner)[role.id] = role
    tiles = {**before.tiles, **{node: _tiles(found.values()) for node, found in touched.items()}}
    roles |= touched
    return TilesByNode(
        {node: found for node, found in roles.items() if found},
        {node: found for node, found in tiles.items() if found.roles},
    )


def _tiles(roles: Iterable[Role]) -> Tiles:
    listed = sorted(roles, key=lambda role: (role.name, role.id))
    return Tiles("".join(map(letter, listed)), tuple(role.id for role in listed))
