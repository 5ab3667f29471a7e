"""What rows show beside the fields of their own object: a role's machine, a volume's space, a node's plan."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from clusters.domain.values.registries import Registry
from clusters.domain.values.utilization import Utilization
from clusters.models import Cluster


@dataclass(frozen=True, slots=True)
class ListedMachine:
    """None is unknown. `may_run` is False only if the machine is known not to run."""

    may_run: bool
    is_measured: bool
    started_at: datetime | None
    addresses: tuple[str, ...]
    volumes: tuple[str, ...] | None
    offline_action: int | None
    notes: str
    guest_system: str = ""
    processors: int | None = None
    disks_mb: int | None = None  # of all its virtual disks
    checkpoints: int | None = None


@dataclass(frozen=True, slots=True)
class ListedSpace:
    """`capacity_mb` is 0 if the cluster reports no sizes."""

    space: Utilization | None
    capacity_mb: int | None
    tone: str


Find = Callable[[Any], Hashable]


@dataclass(frozen=True, slots=True)
class Extras:
    """`finder` returns the function that finds the value for an object, or None.

    A row is drawn again when the object with its id of the kind `twin` changes, or any of the kinds `shared`.
    """

    finder: Callable[[Cluster], Find]
    twin: str = ""
    shared: tuple[str, ...] = ()


NO_EXTRAS = Extras(lambda cluster: lambda item: None)
EXTRAS: Registry[str, Extras] = Registry()
"""By kind of list. `vms` adds those of roles."""


def extras_of(kind: str) -> Extras:
    return EXTRAS.get(kind, NO_EXTRAS)
