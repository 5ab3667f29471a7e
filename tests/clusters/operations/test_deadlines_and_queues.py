"""Decisions about all open operations after an observation: deadlines of waiting operations, and drains in turn."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.commands import MoveRole, PauseNode, ResumeNode, SetRole
from clusters.domain.messages import say
from clusters.domain.operations import ENDINGS, Operation, Phase, Status, Task
from clusters.operations.decisions import advance_all

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
MOVE = MoveRole("web", "n2")
TIME_LIMIT = MOVE.time_limit


@pytest.mark.parametrize(("phase", "extension"), [(Phase.WAITING, TIME_LIMIT), (Phase.RUNNING, timedelta(minutes=1))])
def test_the_deadline_of_a_waiting_operation_is_extended(phase: Phase, extension: timedelta) -> None:
    waiting = Operation("k", MOVE, Status.WAITING, deadline=NOON + timedelta(minutes=1))
    changed = advance_all([waiting], {"k": Task(phase)}, NOON, (), (), fresh=True).changed
    assert [operation.deadline for operation in changed] == [NOON + extension]


def test_a_deadline_is_not_stored_at_every_observation() -> None:
    waiting = Operation("k", MOVE, Status.WAITING, deadline=NOON + TIME_LIMIT)
    assert not advance_all(
        [waiting], {"k": Task(Phase.WAITING)}, NOON + timedelta(seconds=1), (), (), fresh=True
    ).changed


def test_a_resume_has_the_same_time_limit_as_a_drain() -> None:
    assert ResumeNode.time_limit == PauseNode.time_limit


def drain(node: str, batch: str = "b", **values: object) -> Operation:
    return replace(Operation(f"k-{node}", PauseNode(node, drain=True), batch=batch), **values)


def started(*stored: Operation) -> list[str]:
    effects = advance_all(stored, {}, NOON, ("k-n1",), (), fresh=True).effects
    return [effect.key for effect in effects]


def test_drains_of_one_request_run_in_turn() -> None:
    second, third = drain("n2"), drain("n3")
    assert started(drain("n1"), second, third) == ["k-n1"]
    assert started(drain("n1", status=Status.RUNNING), second, third) == []
    assert started(second, third) == ["k-n2"]
    changed = advance_all([drain("n1"), second], {}, NOON, (), (), fresh=True).changed
    assert (changed[1].status, changed[1].message) == (Status.QUEUED, say("drain-waits", node="n1"))


def test_a_waiting_drain_can_be_cancelled() -> None:
    cancelled = drain("n2", cancel_requested=True)
    changed = advance_all([drain("n1", status=Status.RUNNING), cancelled], {}, NOON, ("k-n1",), (), fresh=True).changed
    assert [operation.status for operation in changed] == [Status.CANCELLED]


def test_drains_of_separate_requests_do_not_wait() -> None:
    assert started(drain("n1", ""), drain("n2", ""), drain("n3", "other")) == ["k-n1", "k-n2", "k-n3"]


def test_changes_of_one_object_in_a_request_run_in_turn() -> None:
    first, second, other = (
        Operation(key, SetRole(role, (("priority", "1000"),)), batch="b")
        for key, role in (("k1", "web"), ("k2", "web"), ("k3", "dc"))
    )
    assert started(first, second, other) == ["k1", "k3"]
    assert started(second, other) == ["k2", "k3"]


@pytest.mark.parametrize("phase", [Phase.SUCCEEDED, Phase.FAILED, Phase.CANCELLED])
def test_the_next_operation_starts_in_the_step_in_which_the_earlier_one_ends(phase: Phase) -> None:
    first, second = drain("n1", status=Status.RUNNING), drain("n2")
    decision = advance_all([first, second], {"k-n1": Task(phase)}, NOON, ("k-n1",), (), fresh=True)
    assert [operation.status for operation in decision.changed] == [ENDINGS[phase], Status.RUNNING]
    assert [effect.key for effect in decision.effects] == ["k-n2"]


def test_after_a_restart_the_first_change_is_sent_again_and_the_others_still_wait() -> None:
    first, second = (
        Operation(key, SetRole("web", ((name, "1"),)), status, batch="b")
        for key, name, status in (("k1", "priority", Status.RUNNING), ("k2", "failback", Status.QUEUED))
    )
    assert started(first, second) == ["k1"]
