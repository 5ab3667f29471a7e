"""Plain values for changes in progress, which checkpoints store field by field."""

from dataclasses import dataclass, field
from enum import StrEnum

from clusters.domain.log import ChangeReason
from clusters.domain.messages import NOTHING, Message

# How a resource goes offline (`RoleChange.manner`). Virtual machines add their offline actions.
AS_CONFIGURED = ""
SAVE = "save"  # keep the memory on storage: a quick migration
KILL = "kill"  # its process ends at once: an unplanned failover


class Service(StrEnum):
    """The state of a node's Cluster service. After a loss of quorum it restarts, and is TRYING until it can join."""

    OFF = "off"  # no power
    STOPPED = "stopped"  # by an administrator, who also has to start it
    TRYING = "trying"  # running, but there is no cluster that it can join
    JOINING = "joining"
    MEMBER = "member"
    ISOLATED = "isolated"  # without contact to the cluster; its virtual machines continue to run
    RIVAL = "rival"  # in a partition that claims quorum beside the one with forced quorum (Q13)


@dataclass
class RoleChange:
    """A change of a role that is in progress: it starts, stops or moves.

    `node` is its node at the end, and `manner` says how its resources go offline. `tasks` end together with the change.
    `word` is the status that lists show during the change.
    """

    role: str
    node: str
    why: ChangeReason
    manner: str = AS_CONFIGURED
    tasks: list[str] = field(default_factory=list)
    word: str = ""


@dataclass
class Drain:
    """A node that is being drained. `afterwards` is what follows: "", "stop", "shut-down", "restart" or "evict"."""

    node: str
    why: ChangeReason
    task: str = ""
    target: str = ""
    pending: list[str] = field(default_factory=list)
    total: int = 0
    failed: list[str] = field(default_factory=list)
    awaited: list[str] = field(default_factory=list)  # roles that leave after their present operation has ended
    afterwards: str = ""
    gentle: bool = True  # live and quick migration; otherwise each role uses its offline action
    remember: bool = True  # whether roles remember this node, so that they can fail back to it


@dataclass(frozen=True, slots=True)
class ResourceOutcome:
    """How long a resource takes to start or stop in cluster time, and NOTHING or why that fails at the end.

    `at_limit` is the timer for a stop that takes longer than the resource may be pending; "" lets the stop continue.
    """

    ms: int
    failure: Message = NOTHING
    at_limit: str = "resource-timeout"


@dataclass(frozen=True, slots=True)
class MigrationStage:
    """One part of a live migration: name, duration, progress in percent at its beginning and end, and what is left to
    copy. A stage that is not `revocable` cannot be cancelled."""

    name: str
    ms: int
    begin: int
    end: int
    round: int = 0
    left_mb: int = 0
    revocable: bool = True
    written_mb: int = 0  # changed during this round before the stage began


@dataclass
class Transfer:
    """A live migration that is queued or running. `behind` names the limit for which it waits."""

    role: str
    source: str
    target: str
    why: ChangeReason
    order: int
    task: str = ""
    running: bool = False
    stages: tuple[MigrationStage, ...] = ()
    stage: int = 0
    stage_began: int = 0
    percent: int = 0
    mb_s: int = 0  # network speed for this migration
    behind: Message = NOTHING
    is_to_best: bool = False  # it gets another target if its own stops accepting roles while it waits


@dataclass
class SimulatedJob:
    """Work that takes time and is no change of a role's state or owner, such as copying disks.

    `work` names it. `parts` are the steps, disks or roles that are left, with `current` in progress. `failed` are those
    that could not be done.
    """

    task: str
    work: str
    node: str = ""
    volume: str = ""
    began: int = 0
    ms: int = 0
    size_mb: int = 0
    parts: list[str] = field(default_factory=list)
    current: str = ""
    failed: list[str] = field(default_factory=list)
    total: int = 0
    command: str = ""  # as JSON
