"""The report of the ready-made rehearsals, as a value that can be stored and read without the cluster."""

from dataclasses import dataclass
from enum import StrEnum

from clustermgr.rehearsals.domain.cases import Case, RehearsalKind
from clusters.domain.messages import NOTHING, Message

MAX_SUBJECTS = 20  # that a finding names


class RehearsalVerdict(StrEnum):
    SURVIVES = "survives"
    UNKNOWN = "unknown"
    LOSES = "loses"  # roles that ran before do not run afterwards
    BLOCKED = "blocked"  # the patching run does not reach its end
    STOPS = "stops"  # the cluster has no quorum


RANKS = {
    RehearsalVerdict.SURVIVES: 0,
    RehearsalVerdict.UNKNOWN: 0,
    RehearsalVerdict.LOSES: 1,
    RehearsalVerdict.BLOCKED: 2,
    RehearsalVerdict.STOPS: 3,
}


class Obstacle(StrEnum):
    """Why something is not survived."""

    QUORUM = "quorum"
    OWNERS = "owners"  # no possible owner is left
    MEMORY = "memory"
    RULES = "rules"  # an enforced affinity rule
    NO_AUTO_START = "no-auto-start"
    ONE_VOLUME = "one-volume"  # all machines of a group that should protect each other need the same volume
    OTHER = "other"


class SuggestedChange(StrEnum):
    """What could be changed against an obstacle."""

    WITNESS = "witness"  # a witness outside the sites
    VOTES = "votes"  # every node gets a vote
    ADD_NODE = "add-node"
    ALLOW_OWNERS = "allow-owners"
    ADD_MEMORY = "add-memory"
    RELAX_RULES = "relax-rules"
    AUTO_START = "auto-start"
    MOVE_STORAGE = "move-storage"


@dataclass(frozen=True, slots=True)
class Subject:
    """An object, with the name that it had."""

    id: str
    name: str


@dataclass(frozen=True, slots=True)
class Outcome:
    """How one rehearsal has ended.

    `interruption_s` is the longest of the roles that restarted. `lost_groups` counts the groups of which no machine is
    left on a volume's loss. `reason` says why the result is unknown, or why the patching run does not end.
    """

    case: Case
    verdict: RehearsalVerdict
    restarted: int = 0
    lost: int = 0
    interruption_s: int = 0
    lost_groups: int = 0
    duration_s: int = 0  # of a patching run
    reason: Message = NOTHING

    @property
    def is_expected(self) -> bool:
        """Whether only single machines on a failed volume are lost, or machines without a replica."""
        if self.case.drill is RehearsalKind.UNREPLICATED:
            return True
        return (
            self.case.drill is RehearsalKind.VOLUME and self.verdict is RehearsalVerdict.LOSES and not self.lost_groups
        )


@dataclass(frozen=True, slots=True)
class Cure:
    """A change that has helped on a second copy. `before` and `after` are the same rehearsal without and with it."""

    change: SuggestedChange
    before: Outcome
    after: Outcome
    memory_mb: int = 0  # added to each node
    role: Subject | None = None  # whose disks move
    volume: Subject | None = None  # to there
    nodes: int = 0  # that were added


@dataclass(frozen=True, slots=True)
class Finding:
    """An obstacle, the rehearsals that meet it (worst first), and the first of the `count` roles that it concerns."""

    obstacle: Obstacle
    cases: tuple[Case, ...]
    count: int = 0
    roles: tuple[Subject, ...] = ()
    group: str = ""
    votes_left: int = 0
    votes: int = 0
    reason: Message = NOTHING
    cure: Cure | None = None


@dataclass(frozen=True, slots=True)
class Report:
    """`outcomes` has one for each row: of the cases with the witness, only the worst."""

    outcomes: tuple[Outcome, ...]
    findings: tuple[Finding, ...]
    running: int  # roles
    nodes: int  # in service
    seconds: int = 0  # that the rehearsals took
    has_disk_witness: bool = False
    is_windows: bool = True
    assumes_owners: bool = False  # the possible owners of machines were not read, and count as unrestricted


def badness(outcome: Outcome) -> tuple[int, bool, int, int]:
    """Return a key that sorts the best outcome first."""
    return RANKS[outcome.verdict], outcome.verdict is RehearsalVerdict.UNKNOWN, outcome.lost, outcome.interruption_s
