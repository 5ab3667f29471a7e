"""The steps of a restart: a stop with the operation's key, and then a start with a key of its own."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.commands import StartRole, StopRole
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Operation, Phase, Status, Submit, Task
from clusters.domain.requests.restarts import advance_restart, as_sent, sent_impact
from clusters.domain.values.impact import DOWN, LOST, Down, Impact
from tests.support.small_cluster import VM, cluster
from vms.domain.commands import RestartMachine, ShutDownMachine

NOW = datetime(2026, 1, 1, tzinfo=UTC)
RESTART = RestartMachine("web")
STOP, START = Submit("1", ShutDownMachine("web")), Submit("1-restart", StartRole("web"))
QUEUED = Operation("1", RESTART)
STOPPING = replace(QUEUED, status=Status.RUNNING, submitted_at=NOW - timedelta(minutes=1))
STARTING = replace(STOPPING, has_stopped=True)
FAILED = Task(Phase.FAILED, message=say("no-quorum"))
# The guest has booted after the stop was sent, so a second stop would interrupt its new run.
BOOTED_AGAIN = cluster(replace(VM, started_at=NOW))

# The operation, the cluster's report and the keys that this console has sent; its status, message and next commands.
STEPS = {
    "it begins with the stop": (QUEUED, None, (), Status.RUNNING, "", (STOP,)),
    "cancelled in the queue": (
        replace(QUEUED, cancel_requested=True), None, (), Status.CANCELLED, "cancelled-before-start", (),
    ),
    "overdue in the queue": (replace(QUEUED, is_overdue=True), None, (), Status.FAILED, "overdue-not-sent", ()),
    "the stop is not reported yet": (STOPPING, None, {STOP.key}, Status.RUNNING, "", ()),
    "another console has sent the stop": (STOPPING, RUNNING, (), Status.RUNNING, "", ()),
    "the stop is forgotten": (STOPPING, None, (), Status.UNKNOWN, "restart-not-repeated", ()),
    "the stop fails": (STOPPING, FAILED, {STOP.key}, Status.FAILED, "restart-ends-with-stop", ()),
    "the guest ignores it on Pacemaker": (
        STOPPING, Task(Phase.FAILED, message=say("guest-keeps-running")), {STOP.key}, Status.FAILED,
        "guest-keeps-running", (),
    ),
    "the stop succeeds": (STOPPING, SUCCEEDED, {STOP.key}, Status.RUNNING, "", (START,)),
    "the stop succeeds while no console runs": (
        replace(STOPPING, is_overdue=True), SUCCEEDED, (), Status.RUNNING, "", (START,),
    ),
    "the start is not reported yet": (STARTING, None, {START.key}, Status.RUNNING, "", ()),
    "the start is forgotten": (STARTING, None, {STOP.key}, Status.RUNNING, "", (START,)),
    "the start is forgotten for hours": (replace(STARTING, is_overdue=True), None, (), Status.RUNNING, "", (START,)),
    "the start runs": (STARTING, RUNNING, {START.key}, Status.RUNNING, "", ()),
    "the start fails": (STARTING, FAILED, {START.key}, Status.FAILED, "restart-only-stopped", ()),
    "the start succeeds": (STARTING, SUCCEEDED, {START.key}, Status.SUCCEEDED, "", ()),
}  # fmt: skip


@pytest.mark.parametrize(("operation", "task", "ours", "status", "code", "sent"), STEPS.values(), ids=STEPS)
def test_the_next_step(operation, task, ours, status, code, sent):
    after, effects = advance_restart(operation, task, NOW, ours, BOOTED_AGAIN)
    assert (after.status, after.message.code, effects) == (status, code, sent)
    assert (after.key, after.command) == ("1", RESTART)


@pytest.mark.parametrize("remark", [NOTHING, say("already-on-node", node="N1")])
def test_the_result_keeps_what_the_cluster_says_about_the_start(remark):
    after, _ = advance_restart(STARTING, replace(SUCCEEDED, message=remark), NOW, (), BOOTED_AGAIN)
    assert after.message == remark


@pytest.mark.parametrize(("operation", "sent", "is_overdue"), [
    (STOPPING, STOP, True),
    (STARTING, START, False),
    (Operation("1", StopRole("web")), Submit("1", StopRole("web")), True),
], ids=["its stop", "its start", "another command"])  # fmt: skip
def test_after_a_long_interruption_a_backend_continues_only_the_start(operation, sent, is_overdue):
    known = as_sent(replace(operation, is_overdue=True))
    assert (known.key, known.command, known.is_overdue) == (sent.key, sent.command, is_overdue)


SHUTS_DOWN = Impact({"role/web": {DOWN: Down.SHUT_DOWN}})


@pytest.mark.parametrize(("command", "key", "confirmed", "permitted"), [
    (RESTART, STOP.key, SHUTS_DOWN, Impact({"role/web": {DOWN: Down.SHUT_DOWN, LOST: 1}})),
    (RESTART, START.key, SHUTS_DOWN, None),
    (RESTART, STOP.key, None, None),
    (StopRole("web"), "1", SHUTS_DOWN, SHUTS_DOWN),
], ids=["its stop", "its start", "nothing confirmed", "another command"])  # fmt: skip
def test_only_the_stop_of_a_restart_may_leave_the_confirmed_roles_off(command, key, confirmed, permitted):
    assert sent_impact(command, key, confirmed) == permitted
