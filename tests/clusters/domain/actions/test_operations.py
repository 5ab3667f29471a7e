"""The states of an operation: one result each, and no command is sent twice after crashes and lost messages."""

from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from clusters.domain.commands import Command, EvictNode, MoveRole, Replay, StartRole
from clusters.domain.messages import say
from clusters.domain.operations import NEXT, OPEN, Cancel, Operation, Phase, Status, Submit, Task, advance

T0 = datetime(2026, 3, 4, tzinfo=UTC)
BY_REPLAY: dict[Replay, Command] = {
    Replay.CONVERGE: StartRole("web"),
    Replay.ADOPT: MoveRole("web"),
    Replay.ONCE: EvictNode("N1"),
}


def running(**values: Any) -> Operation:
    return replace(Operation("k", BY_REPLAY[Replay.CONVERGE], Status.RUNNING), **values)


def test_every_status_has_its_transitions() -> None:
    assert set(NEXT) == set(Status)
    assert {status for status, after in NEXT.items() if after} == OPEN


def test_a_queued_operation_is_submitted_once_it_is_stored_as_running() -> None:
    operation, effects = advance(Operation("k", StartRole("web")), None, T0)
    assert (operation.status, operation.submitted_at) == (Status.RUNNING, T0)
    assert effects == (Submit("k", StartRole("web")),)


def test_an_operation_that_is_cancelled_in_the_queue_never_starts() -> None:
    operation, effects = advance(Operation("k", StartRole("web"), cancel_requested=True), None, T0)
    assert (operation.status, effects) == (Status.CANCELLED, ())


@pytest.mark.parametrize(
    ("phase", "status"),
    [(Phase.SUCCEEDED, Status.SUCCEEDED), (Phase.FAILED, Status.FAILED), (Phase.CANCELLED, Status.CANCELLED)],
)
def test_the_cluster_decides_the_result(phase: Phase, status: Status) -> None:
    assert advance(running(), Task(phase), T0)[0].status is status


def test_a_result_counts_after_the_deadline() -> None:
    assert advance(running(deadline=T0), Task(Phase.SUCCEEDED), T0)[0].status is Status.SUCCEEDED


def test_without_a_result_an_operation_is_lost_after_its_deadline() -> None:
    assert advance(running(deadline=T0), Task(Phase.RUNNING), T0)[0].status is Status.LOST


def test_a_command_of_this_controller_is_not_sent_again() -> None:
    assert advance(running(), None, T0, ours={"k"}) == (running(), ())


@pytest.mark.parametrize("replay", [Replay.CONVERGE, Replay.ADOPT])
def test_a_command_of_an_earlier_controller_is_sent_again_if_harmless(replay: Replay) -> None:
    operation = running(command=BY_REPLAY[replay])
    assert advance(operation, None, T0) == (operation, (Submit("k", BY_REPLAY[replay]),))


def test_a_command_that_must_not_be_repeated_ends_with_an_unknown_result() -> None:
    operation, effects = advance(running(command=BY_REPLAY[Replay.ONCE]), None, T0)
    assert (operation.status, effects) == (Status.UNKNOWN, ())


def test_a_cancellation_is_sent_once() -> None:
    operation, effects = advance(running(cancel_requested=True), Task(Phase.RUNNING), T0)
    assert (operation.status, effects) == (Status.CANCELLING, (Cancel("k"),))
    assert advance(operation, Task(Phase.RUNNING, 0.5), T0)[1] == ()


def test_an_operation_that_cannot_be_cancelled_continues_with_a_reason() -> None:
    reason = say("cannot-be-cancelled")
    operation, effects = advance(running(cancel_requested=True), Task(Phase.RUNNING, against_cancelling=reason), T0)
    assert (operation.status, operation.message, operation.cancellable, effects) == (Status.RUNNING, reason, False, ())


def test_an_operation_that_succeeds_while_cancelling_has_succeeded() -> None:
    cancelling = running(status=Status.CANCELLING)
    assert advance(cancelling, Task(Phase.SUCCEEDED), T0)[0].status is Status.SUCCEEDED


@dataclass
class FakeCluster:
    """A cluster that starts one task for each key, however often the command is sent."""

    tasks: dict[str, Task] = field(default_factory=dict)
    started: int = 0

    def submit(self, key: str) -> None:
        if key not in self.tasks:
            self.started += 1
            self.tasks[key] = Task(Phase.RUNNING, 0.0)


class OperationStateMachine(RuleBasedStateMachine):
    """A controller that is repeatedly killed between storing and sending, and a cluster that remembers all commands."""

    @initialize(replay=st.sampled_from(Replay), time_limit_s=st.none() | st.integers(1, 40))
    def request(self, replay: Replay, time_limit_s: int | None) -> None:
        deadline = None if time_limit_s is None else T0 + timedelta(seconds=time_limit_s)
        self.stored = Operation("k", BY_REPLAY[replay], deadline=deadline)
        self.cluster = FakeCluster()
        self.now = T0
        self.submitted: set[str] = set()
        self.sent = 0
        self.results: list[Status] = []

    @rule(crash=st.sampled_from(["", "before acting", "submit lost"]))
    def step(self, crash: str) -> None:
        """Decide, store and send. The process may end after storing, or the command may be lost."""
        self.now += timedelta(seconds=1)
        task = self.cluster.tasks.get("k")
        after, effects = advance(self.stored, task, self.now, self.submitted)
        if after.status not in OPEN and self.stored.status in OPEN:
            self.results.append(after.status)
        self.stored = after
        for effect in effects:
            if crash == "before acting":
                self.submitted.clear()
                return
            self.submitted.add("k")
            self._carry_out(effect, lost=crash == "submit lost")

    def _carry_out(self, effect: Submit | Cancel, *, lost: bool) -> None:
        if isinstance(effect, Submit):
            self.sent += 1
            if lost:
                self.submitted.clear()
            else:
                self.cluster.submit("k")
        elif "k" in self.cluster.tasks:
            self.cluster.tasks["k"] = Task(Phase.CANCELLED)

    @rule()
    def restart(self) -> None:
        """Let another controller take over, which has submitted nothing itself."""
        self.submitted.clear()

    @precondition(lambda self: self.stored.status in OPEN)
    @rule()
    def cancel(self) -> None:
        self.stored = replace(self.stored, cancel_requested=True)

    @precondition(lambda self: "k" in self.cluster.tasks)
    @rule(phase=st.sampled_from([Phase.WAITING, Phase.RUNNING, Phase.SUCCEEDED, Phase.FAILED]))
    def progress(self, phase: Phase) -> None:
        if self.cluster.tasks["k"].phase in (Phase.WAITING, Phase.RUNNING):
            self.cluster.tasks["k"] = Task(phase, 0.5)

    @invariant()
    def has_one_result(self) -> None:
        assert len(getattr(self, "results", [])) <= 1

    @invariant()
    def starts_once(self) -> None:
        assert not hasattr(self, "cluster") or self.cluster.started <= 1

    @invariant()
    def a_command_that_must_not_be_repeated_is_sent_once(self) -> None:
        if hasattr(self, "stored") and self.stored.command.replay is Replay.ONCE:
            assert self.sent <= 1

    @invariant()
    def the_result_agrees_with_the_cluster(self) -> None:
        if getattr(self, "results", []) and self.results[0] in (Status.SUCCEEDED, Status.FAILED):
            assert self.cluster.tasks["k"].phase == self.results[0].value

    def teardown(self) -> None:
        """Without further requests, every operation that has a deadline ends."""
        if hasattr(self, "stored") and self.stored.deadline is not None:
            for _ in range(45):
                self.step("")
            assert self.stored.status not in OPEN


@pytest.mark.thorough
def test_every_operation_ends_once_with_the_result_of_the_cluster() -> None:
    run_state_machine_as_test(OperationStateMachine, settings=settings(max_examples=150, stateful_step_count=30))
