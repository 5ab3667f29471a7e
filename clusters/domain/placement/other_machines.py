"""Machines that run on the nodes, and are no roles. They use memory, and nothing moves them. `vms` finds them."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry


@dataclass(frozen=True, slots=True)
class OtherMachine:
    """A machine that runs, or may run. `volumes` are the disks of the cluster that have its files."""

    name: str
    node: str
    memory_mb: int | None
    volumes: frozenset[str] = frozenset()
    is_certain: bool = True  # False: its state is unknown
    are_volumes_known: bool = True


OTHER_MACHINES: ListRegistry[Callable[[State], Iterable[OtherMachine]]] = ListRegistry()
UNREAD_HOSTS: ListRegistry[Callable[[State], Iterable[str]]] = ListRegistry()
"""Functions that return the nodes that have not said which machines they have."""


def other_machines(state: State) -> list[OtherMachine]:
    return [machine for find in OTHER_MACHINES for machine in find(state)]
