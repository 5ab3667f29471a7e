"""What the rehearsals need to know about virtual machines."""

from collections.abc import Callable
from dataclasses import dataclass

from clustermgr.backends.simulator.engine.engine import Tables
from clusters.domain.commands import Command
from clusters.domain.placement.apart import groups_apart
from clusters.domain.placement.role_needs import NEEDED_VOLUMES
from clusters.domain.state import State


@dataclass(frozen=True, slots=True)
class Machines:
    """`move_storage` returns the command for a role and a volume."""

    tables: Tables
    move_storage: Callable[[str, str], Command]


def groups_of(state: State, running: frozenset[str]) -> dict[frozenset[str], str]:
    """Return the names of all groups, by their running members. A group has at least two."""
    groups: dict[frozenset[str], str] = {}
    for name, members in groups_apart(state):
        if len(present := running.intersection(members)) > 1:
            groups.setdefault(present, name)
    return groups


def needs_volume(state: State, role: str, volume: str) -> bool:
    return any(volume in find(state, role) for find in NEEDED_VOLUMES)
