"""What all cards of a board have in common."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum

from clusters.domain.items import Role
from clusters.domain.placement.failover_load import FailoverLoad
from clusters.models import Cluster
from clusters.presenters.board.failures import Failures
from clusters.presenters.board.tiles import TilesByNode
from clusters.presenters.lists.power import Power
from clusters.presenters.words.states import StateMark


class Look(StrEnum):
    """How the board shows roles."""

    NAMES = "names"
    SQUARES = "squares"
    PATTERNS = "patterns"


@dataclass(frozen=True, slots=True)
class BoardFacts:
    """A cluster with what is known of its nodes and roles.

    `labels` are the names of the nodes as far as they fit, `arriving` the roles that are moving to each node, and
    `departed` the numbers of roles that a drain has moved away from it. `stayed` says why roles could not leave.
    """

    cluster: Cluster
    look: Look
    names: Mapping[str, str]
    labels: Mapping[str, str]
    tiles: TilesByNode
    loads: Mapping[str, FailoverLoad]
    failures: Failures = field(default_factory=Failures)
    arriving: Mapping[str, Sequence[Role]] = field(default_factory=dict)
    departed: Mapping[str, int] = field(default_factory=dict)
    stayed: Mapping[str, str] = field(default_factory=dict)
    power: Power | None = None  # while the cluster shuts down, is off or starts
    quiet: Mapping[str, StateMark] = field(default_factory=dict)  # the marks that this gives to roles
    without_paths: frozenset[str] = frozenset()  # nodes that reach a shared volume only through others
