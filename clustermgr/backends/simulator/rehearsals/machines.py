"""What the rehearsals need to know about virtual machines."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass

from clustermgr.backends.simulator.engine.engine import Tables
from clusters.domain.affinity import TOGETHER, AffinityRule
from clusters.domain.commands import Command
from clusters.domain.items import Role
from clusters.domain.placement.role_needs import NEEDED_VOLUMES
from clusters.domain.state import State

Group = tuple[str, Sequence[str]]
"""The name of roles that should not fail together, and their ids."""


@dataclass(frozen=True, slots=True)
class Machines:
    """`move_storage` returns the command for a role and a volume."""

    tables: Tables
    guest_clusters: Callable[[State], Iterable[Group]]
    move_storage: Callable[[str, str], Command]


def groups_of(state: State, machines: Machines, running: frozenset[str]) -> dict[frozenset[str], str]:
    """Return the names of all groups, by their running members. A group has at least two."""
    groups: dict[frozenset[str], str] = {}
    for name, members in (*machines.guest_clusters(state), *_kept_apart(state)):
        if len(present := running.intersection(members)) > 1:
            groups.setdefault(present, name)
    return groups


def needs_volume(state: State, role: str, volume: str) -> bool:
    return any(volume in find(state, role) for find in NEEDED_VOLUMES)


def _kept_apart(state: State) -> Iterator[Group]:
    yield from ((rule.name, rule.members) for rule in state.all(AffinityRule) if rule.rule_type not in TOGETHER)
    classes: dict[str, list[str]] = {}
    for role in state.all(Role):
        for name in (*role.anti_affinity, *role.apart_always):
            classes.setdefault(name, []).append(role.id)
    yield from sorted(classes.items())
