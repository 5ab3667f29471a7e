"""A small cluster for tests of the controller, and a connection to it that fails at random.

The cluster records each command that it starts. It moves roles and remembers the keys of all commands, as the
simulator and the constraints of Pacemaker do."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from random import Random

from clusters.contract.backend import Answer, Observation, Question, Reading, Refused, Unreachable
from clusters.domain.commands import Command, MoveRole
from clusters.domain.items import ClusterInfo, Item, Node, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.models import Cluster
from tests.fixtures.ledger import NOON

STEPS_OF_A_MOVE = 4


@dataclass
class CommandProgress:
    """The progress of one command."""

    command: Command
    steps: int = 0
    phase: Phase = Phase.RUNNING


@dataclass
class FakeCluster:
    """The state of the cluster. It survives every crash of a controller."""

    at: datetime = NOON
    nodes: tuple[str, ...] = ("n1", "n2", "n3")
    owners: dict[str, str] = field(default_factory=dict)
    works: dict[str, CommandProgress] = field(default_factory=dict)
    starts: Counter[str] = field(default_factory=Counter)
    received: list[str] = field(default_factory=list)
    transitions: list[Transition] = field(default_factory=list)
    readings: dict[Key, Reading] = field(default_factory=dict)

    def receive(self, key: str, command: Command) -> None:
        """Start the command, unless its key is known."""
        self.received.append(key)
        if key not in self.works:
            self.starts[key] += 1
            self.works[key] = CommandProgress(command)

    def cancel(self, key: str) -> None:
        """Cancel the command if it is in progress."""
        if key in self.works and self.works[key].phase is Phase.RUNNING:
            self.works[key].phase = Phase.CANCELLED

    def tick(self, seconds: float = 1) -> None:
        """Let time pass."""
        self.at += timedelta(seconds=seconds)
        for key, work in self.works.items():
            if work.phase is Phase.RUNNING:
                work.steps += 1
                if work.steps >= STEPS_OF_A_MOVE:
                    self._finish(key, work)

    def _finish(self, key: str, work: CommandProgress) -> None:
        work.phase = Phase.SUCCEEDED
        if isinstance(work.command, MoveRole):
            role, target = work.command.role, work.command.target
            before, self.owners[role] = self.owners[role], target
            moved = Transition(self.at, Key("role", role), "owner", before, target, Cause.USER, NOTHING, key)
            self.transitions.append(moved)

    def look(self, cursor: str) -> Observation:
        """Return the complete state."""
        items: list[Item] = [ClusterInfo("self", "Pretend"), *(Node(name, name) for name in self.nodes)]
        roles = [Role(role, role, state=RoleState.ONLINE, owner=owner) for role, owner in sorted(self.owners.items())]
        tasks = {key: Task(work.phase, work.steps / STEPS_OF_A_MOVE) for key, work in self.works.items()}
        new = tuple(self.transitions[int(cursor or 0) :])
        state, cursor = State.of([*items, *roles]), str(len(self.transitions))
        return Observation(self.at, state, tasks, new, cursor=cursor, readings=self.readings)


class Crash(BaseException):
    """The process ended here."""


class FakeBackend:
    """A backend that never fails."""

    def __init__(self, engine: FakeCluster) -> None:
        self.engine = engine
        self.refusal: Message = NOTHING
        self.is_unreachable = False

    async def observe(self, cursor: str) -> Observation:
        if self.is_unreachable:
            raise Unreachable(say("timeout"))
        return self.engine.look(cursor)

    async def submit(self, key: str, command: Command) -> None:
        if self.refusal:
            raise Refused(self.refusal)
        self.engine.receive(key, command)

    async def cancel(self, key: str) -> None:
        self.engine.cancel(key)

    async def ask(self, question: Question) -> Answer:
        return Answer((say("request-not-supported", kind=question.kind),))

    def watch(self, wake: Callable[[], None]) -> None:
        return None

    async def close(self) -> None:
        return None


class FaultyBackend(FakeBackend):
    """A backend that fails at random in every possible way, until `is_reliable` is set."""

    def __init__(self, engine: FakeCluster, chance: Random) -> None:
        super().__init__(engine)
        self.chance = chance
        self.is_reliable = False
        self._earlier: Observation | None = None

    def maybe_crash(self, likelihood: float = 0.05) -> None:
        """End the process, sometimes."""
        if self._happens(likelihood):
            raise Crash

    async def observe(self, cursor: str) -> Observation:
        self.maybe_crash()
        if self._happens(0.1):
            raise Unreachable(say("timeout"))
        if self._earlier is not None and self._happens(0.1):
            return self._earlier
        self._earlier = await super().observe(cursor)
        return self._earlier

    async def submit(self, key: str, command: Command) -> None:
        self.maybe_crash(0.1)
        if self._happens(0.1):
            raise Unreachable(say("timeout"))  # the command did not arrive
        await super().submit(key, command)
        self.maybe_crash(0.1)
        if self._happens(0.1):
            raise Unreachable(say("timeout"))  # the command arrived, but its confirmation did not
        if self._happens(0.1):
            await super().submit(key, command)

    async def cancel(self, key: str) -> None:
        self.maybe_crash(0.1)
        if not self._happens(0.2):
            await super().cancel(key)
        self.maybe_crash(0.1)

    def _happens(self, likelihood: float) -> bool:
        return not self.is_reliable and self.chance.random() < likelihood


def connect(cluster: Cluster) -> FakeBackend:
    """Create the backend of these tests."""
    return FakeBackend(FakeCluster())
