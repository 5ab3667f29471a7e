"""One thing that a wall reports."""

from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.incidents.harm import Harm, Rank

LOOKS = {
    Harm.ROLES_DOWN: "down",
    Harm.CRITICAL: "critical",
    Harm.UNKNOWN: "unknown",
    Harm.WARNING: "warning",
    Harm.PLANNED: "work",
}
"""The names of the styles and shapes."""


class Progress(NamedTuple):
    """`going` have begun."""

    done: int
    going: int
    total: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """A cause, another problem, or planned work. All texts are fit for the wall, and times are those of the console.

    `cause` is the number of its first incident. `who` has acknowledged it or started the work; "" if the wall does not
    name accounts. `where` is the name of the cluster, unless the title has it.
    """

    cluster: int
    rank: Rank
    title: str
    detail: str = ""
    where: str = ""
    since: datetime | None = None
    until: datetime | None = None  # the time limit of planned work
    cause: int | None = None
    who: str = ""
    acknowledged_at: datetime | None = None
    progress: Progress | None = None
    progress_label: str = ""
    is_node_down: bool = False
    roles_down: int = 0
    lost: int = 0  # roles, if this says that they did not come back after a start
    stage: PowerStage | None = None  # if this is the shutdown or start of the cluster

    @property
    def harm(self) -> Harm:
        return self.rank.harm

    @property
    def look(self) -> str:
        return LOOKS[self.harm]

    @property
    def sign(self) -> str:
        return "power" if self.stage else self.look
