"""An action test as a stored value: its steps, and their results."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from clusters.domain.incidents.trials import TRIAL
from clusters.domain.messages import NOTHING, Message
from vms.domain.items import OfflineAction


class StepKind(StrEnum):
    CREATE = "create"
    SET_OFFLINE_ACTION = "set-offline-action"
    START = "start"
    LIVE_MIGRATE = "live-migrate"
    QUICK_MIGRATE = "quick-migrate"
    MOVE = "move"
    TURN_OFF = "turn-off"
    CHANGE = "change"
    RESIZE = "resize"
    DELETE = "delete"
    DISCARD = "discard"


class StepVerdict(StrEnum):
    PASSED = "passed"
    FAILED = "failed"
    INCONCLUSIVE = "inconclusive"
    NOT_TESTED = "not-tested"
    NOT_NEEDED = "not-needed"


MIGRATIONS = (StepKind.LIVE_MIGRATE, StepKind.QUICK_MIGRATE, StepKind.MOVE)
REMOVALS = (StepKind.TURN_OFF, StepKind.DELETE, StepKind.DISCARD)
SHUTDOWNS = (OfflineAction.SHUT_DOWN_FORCED, OfflineAction.SHUT_DOWN)
OFFLINE_ACTIONS = (OfflineAction.TURN_OFF, OfflineAction.SAVE, *SHUTDOWNS)
"""A new machine has Save, so each of them is a change."""


@dataclass(frozen=True, slots=True)
class ActionStep:
    kind: StepKind
    offline_action: OfflineAction | None = None

    @property
    def needs_guest(self) -> bool:
        """Whether the cluster asks an operating system to shut down, which the machine does not have."""
        return self.kind is StepKind.MOVE and self.offline_action in SHUTDOWNS


@dataclass(frozen=True, slots=True)
class StepResult:
    step: ActionStep
    verdict: StepVerdict
    message: Message = NOTHING


# A failed migration can leave the machine off, so each has a start before it.
ROUND = (StepKind.SET_OFFLINE_ACTION, *(kind for migration in MIGRATIONS for kind in (StepKind.START, migration)))
STEPS = (
    ActionStep(StepKind.CREATE),
    *(ActionStep(kind, action) for action in OFFLINE_ACTIONS for kind in ROUND),
    *map(ActionStep, (StepKind.TURN_OFF, StepKind.CHANGE, StepKind.RESIZE)),
    *map(ActionStep, REMOVALS * 2),  # the second time only after a failure
)


@dataclass(frozen=True, slots=True)
class ActionTest:
    """`machine` is the name of the test machine. Only `uuid`, which its creation reports, says which machine it is."""

    machine: str
    volume: str = ""
    folder: str = ""
    waiting: tuple[ActionStep, ...] = STEPS
    results: tuple[StepResult, ...] = ()
    uuid: str = ""
    may_exist: bool = False  # the cluster may have the machine, or files of it
    stopped: Message = NOTHING  # why only the removal continues
    obstacle: Message = NOTHING  # why the next step cannot begin
    blocked_at: datetime | None = None  # wall time
    is_unfinished: bool = False  # the machine may or may not have become a role, so only a discard removes the rest

    @property
    def total(self) -> int:
        return len(self.results) + len(self.waiting)

    @property
    def has_ended(self) -> bool:
        return not self.waiting

    @property
    def step(self) -> ActionStep:
        return self.waiting[0]

    @property
    def token(self) -> str:
        """The token of the operation for the next step."""
        return f"{len(self.results)}{'' if self.step.kind in REMOVALS else TRIAL}"
