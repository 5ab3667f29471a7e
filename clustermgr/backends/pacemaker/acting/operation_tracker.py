"""Follows the operations in progress until they reach their goals, and keeps the results of ended ones."""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace

from clustermgr.backends.pacemaker.acting.move_results import is_restart
from clustermgr.backends.pacemaker.acting.stalls import Stalls
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, parent_key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import ENDINGS, RUNNING, SUCCEEDED, Phase, Task

MAX_RESULTS = 512
CANNOT_BE_CANCELLED = say("cannot-be-cancelled")
Goal = Callable[[View], Task]
"""Returns the task of an operation. It has ended when the goal is reached."""


class OperationTracker:
    """Goals and results by operation key. Moves have a constraint instead of a goal. Keys of this console's operations
    begin with `own`."""

    def __init__(self, own: str = "") -> None:
        self._own = own
        self.goals: dict[str, Goal] = {}
        self.ended: dict[str, Task] = {}
        self.drains: dict[str, str] = {}  # in progress: id of the node
        self._last_tasks: dict[str, Task] = {}
        self._stalls = Stalls()
        self._starting: set[str] = set()

    @property
    def open_keys(self) -> frozenset[str]:
        """The keys of operations that are in progress or starting."""
        return frozenset(self.goals) | self._starting

    @contextmanager
    def starting(self, key: str) -> Iterator[None]:
        """Mark an operation as starting while its programs run."""
        self._starting.add(key)
        try:
            yield
        finally:
            self._starting.discard(key)

    def __contains__(self, key: str) -> bool:
        return key in self.goals or key in self.ended

    def is_own(self, key: str) -> bool:
        """Return whether the operation belongs to this console. Constraints of others are never removed."""
        return (parent_key(key) or key).startswith(self._own)

    def ended_keys(self) -> frozenset[str]:
        """Return the keys of this console's ended operations."""
        return frozenset(filter(self.is_own, self.ended))

    def end(self, key: str, task: Task) -> None:
        """Record the result of an operation, unless it has one already."""
        self.ended.setdefault(key, task)
        while len(self.ended) > MAX_RESULTS:
            self.ended.pop(next(iter(self.ended)))

    def refuse(self, reasons: Mapping[str, Message]) -> None:
        """Let operations fail with these reasons."""
        for key, reason in reasons.items():
            self.goals.pop(key, None)
            self._last_tasks.pop(key, None)
            self.drains.pop(key, None)
            self.end(key, Task(Phase.FAILED, message=reason))

    def update(self, view: View) -> None:
        """End the operations that have reached their goal, or cannot reach it."""
        for key, goal in list(self.goals.items()):
            self._last_tasks[key] = task = self._stalls.with_stall(key, goal(view))
            if task.phase in ENDINGS:
                del self.goals[key], self._last_tasks[key]
                self.drains.pop(key, None)
                self.end(key, task)

    def with_stall(self, key: str, task: Task) -> Task:
        """Return a move's task, or a failure after too long without progress. Call this once per observation."""
        return self._stalls.with_stall(key, task)

    def in_progress(self) -> dict[str, Task]:
        """Return the tasks of operations in progress, as last observed. Only drains can be cancelled."""
        return {
            key: replace(
                self._last_tasks.get(key, RUNNING),
                against_cancelling=NOTHING if key in self.drains else CANNOT_BE_CANCELLED,
            )
            for key in self.goals
        }

    def confirm_live_migrations(self, roles: Container[str], known_moves: Iterable[MoveConstraint]) -> dict[str, Task]:
        """Correct the results of moves of these roles from restart to live migration (docs/connect/pacemaker.md).
        Return those that are operations of their own."""
        corrected = [move.key for move in known_moves if move.role in roles and is_restart(self.ended.get(move.key))]
        self.ended |= dict.fromkeys(corrected, SUCCEEDED)
        return {key: self.ended[key] for key in corrected if not parent_key(key)}
