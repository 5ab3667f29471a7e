"""A change of a cluster, with all that its incidents need to know about it."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime

from clusters.domain.incidents.incident import (
    Identity,
    ObjectProblem,
)
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.verdicts.margin import Margin

Waiting = Mapping[Identity, ObjectProblem]
"""The problems that are not due yet."""


@dataclass(frozen=True, slots=True)
class ObservedStep:
    """A change of a cluster. `before` is None if the former state is not known.

    `reported` are problems that the state does not contain: no response, failed operations, drains without progress.
    """

    before: State | None
    after: State
    at: datetime  # cluster time
    reported: tuple[ObjectProblem, ...] = ()
    missing_since: Mapping[Key, datetime] = field(default_factory=dict)  # the nodes that the quorum has lacked
    waiting: Waiting = field(default_factory=dict)  # after the previous step
    recheck: Collection[str] = ()  # roles whose problems may have changed without them
    margin: Margin | None = None
    notable: Collection[Role] | None = None  # as in `Circumstances`
    until: datetime | None = None  # the state is known to have lasted until then
