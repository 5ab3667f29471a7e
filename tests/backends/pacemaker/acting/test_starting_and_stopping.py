"""Starting and stopping roles: refusals, and failures with their reasons. The clusters are read by the real crm_mon."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.commands import HANDLERS, refusal
from clustermgr.backends.pacemaker.acting.operation_tracker import CANNOT_BE_CANCELLED
from clustermgr.backends.pacemaker.acting.stalls import MIN_OBSERVATIONS, MIN_STALL_SECONDS, Stalled, Stalls
from clustermgr.backends.pacemaker.backend import Pacemaker
from clusters.domain.commands import BringOnline, Command, StartRole, StopRole
from clusters.domain.keys import Key
from clusters.domain.messages import from_parameter, say
from clusters.domain.operations import Phase, Task
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker import pacemaker_programs
from tests.backends.pacemaker.pacemaker_programs import NODES, build_cib, dummy, meta, needs_pacemaker, pairs
from tests.backends.pacemaker.recordings import recorded_view

NOWHERE = "".join(f'<rsc_location id="not-{node}" rsc="web" node="{node}" score="-INFINITY"/>' for node in NODES)
UNMANAGED = dummy("web", meta("web", is_managed="false"))
MAINTENANCE = {"maintenance-mode": "true"}
IN_STANDBY = {node: f'<instance_attributes id="{node}-own">{pairs(node, {"standby": "on"})}</instance_attributes>'
              for node in NODES}  # fmt: skip
CHAIN = f'<group id="chain">{dummy("first", meta("first", target_role="Stopped"))}{dummy("second")}</group>'
AFTER = '<rsc_order id="after" first="db" then="web" kind="Mandatory"/>'


def result_of(command: Command, cib: str, folder: Path) -> Task:
    task: Task = HANDLERS[type(command)].task(command, pacemaker_programs.read_view(cib, folder))
    return task


def reason_codes(task: Task) -> list[str]:
    """Return the code of each reason, with its node or role."""
    facts = dict(task.message.params)
    messages = ((message.code, dict(message.params)) for message in from_parameter(facts["why"]))
    return [f"{code} {params.get('node', params.get('role', ''))}".strip() for code, params in messages]


def is_planned(cib: str, folder: Path) -> bool:
    """Return whether the real scheduler would start the role."""
    plan = pacemaker_programs.run_program(cib, folder, "crm_simulate", "--live-check", "--simulate")
    return any(line.split()[1:5] == ["Resource", "action:", "web", "start"] for line in plan.splitlines())


@needs_pacemaker
@pytest.mark.parametrize(("resources", "options", "code"), [
    (UNMANAGED, {}, "resource-unmanaged"),
    (dummy("web"), MAINTENANCE, "cluster-maintenance-mode"),
])  # fmt: skip
def test_an_unmanaged_role_cannot_be_started_or_stopped(
    tmp_path: Path, resources: str, options: Mapping[str, str], code: str
) -> None:
    view = pacemaker_programs.read_view(build_cib(resources, options=options), tmp_path)
    assert refusal(StartRole, Key("role", "web"), view).code == code
    assert refusal(StopRole, Key("role", "web"), view).code == code


def test_a_blocked_role_can_be_started_and_not_stopped() -> None:
    """Pacemaker also reports a blocked role as unmanaged."""
    view = recorded_view("migration-failed-blocked")
    assert not refusal(StartRole, Key("role", "vm1"), view)
    assert refusal(StopRole, Key("role", "vm1"), view) == say("resource-blocked-now", role="vm1")


def test_starting_a_role_that_stays_blocked_names_the_failure() -> None:
    task = HANDLERS[StartRole].task(StartRole("vm1"), recorded_view("migration-failed-blocked"))
    assert (type(task), task.message.code) == (Stalled, "resource-failed-because")


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize(("cib", "reasons"), [
    (build_cib(dummy("web"), NOWHERE), [f"why-node-forbidden {node}" for node in NODES]),
    (build_cib(dummy("web"), nodes=IN_STANDBY), [f"why-node-standby {node}" for node in NODES]),
    (build_cib(dummy("db", meta("db", target_role="Stopped")) + dummy("web"), AFTER), ["why-earlier-stopped db"]),
    (build_cib(UNMANAGED), ["resource-unmanaged"]),
    (build_cib(dummy("web"), options=MAINTENANCE), ["cluster-maintenance-mode"]),
    (build_cib(dummy("web", meta("web", target_role="Stopped"))), ["why-stopped-by-administrator"]),
], ids=["forbidden", "standby", "order", "unmanaged", "maintenance", "stopped again"])  # fmt: skip
def test_a_start_that_is_impossible_gives_its_reasons(tmp_path: Path, cib: str, reasons: list[str]) -> None:
    task = result_of(StartRole("web"), cib, tmp_path)
    assert isinstance(task, Stalled)
    assert reason_codes(task) == reasons
    assert not is_planned(cib, tmp_path)


@needs_pacemaker
def test_the_scheduler_starts_a_role_that_nothing_prevents(tmp_path: Path) -> None:
    """Checks that `is_planned` in the test above can be true."""
    assert is_planned(build_cib(dummy("web")), tmp_path)


@needs_pacemaker
def test_a_resource_waits_for_the_previous_one_in_its_group(tmp_path: Path) -> None:
    task = result_of(BringOnline("second"), build_cib(CHAIN), tmp_path)
    assert reason_codes(task)[0] == "why-earlier-stopped first"


@needs_pacemaker
def test_a_running_role_has_been_started(tmp_path: Path) -> None:
    cib = build_cib(dummy("web"), running=(("web", "node1"),))
    assert result_of(StartRole("web"), cib, tmp_path).phase is Phase.SUCCEEDED


def test_a_running_role_with_an_ignored_failure_has_been_started() -> None:
    view = recorded_view("healthy")
    ignored = tuple(
        replace(unit, members=tuple(replace(member, failed=True, failure_ignored=True) for member in unit.members))
        for unit in view.monitor.units
    )
    view = replace(view, monitor=replace(view.monitor, units=ignored))
    assert HANDLERS[StartRole].task(StartRole("vm1"), view).phase is Phase.SUCCEEDED


@needs_pacemaker
def test_starting_a_removed_role_fails(tmp_path: Path) -> None:
    assert result_of(StartRole("gone"), build_cib(dummy("web")), tmp_path) == Stalled(
        Phase.RUNNING, message=say("role-gone", role="gone")
    )


@needs_pacemaker
def test_a_start_is_in_progress_while_pacemaker_probes(tmp_path: Path) -> None:
    """Pacemaker probes after every clean-up."""
    probing = build_cib(dummy("web"), NOWHERE).replace('rc-code="7"', 'rc-code="193"', 1)
    assert result_of(StartRole("web"), probing, tmp_path) == Task(Phase.RUNNING)


def test_a_start_waits_for_migrations() -> None:
    view = recorded_view("migrating")
    stopped = tuple(
        replace(unit, members=tuple(replace(member, role="Stopped", nodes=()) for member in unit.members))
        if unit.id == "vm1" else unit
        for unit in view.monitor.units
    )  # fmt: skip
    view = replace(view, monitor=replace(view.monitor, units=stopped))
    assert HANDLERS[StartRole].task(StartRole("vm1"), view) == Task(
        Phase.RUNNING, message=say("waits-for-moves", behind="vm2")
    )


def test_a_start_that_failed_on_all_nodes_gives_the_reason() -> None:
    task = HANDLERS[StartRole].task(StartRole("vm3"), recorded_view("vm-start-failed-everywhere"))
    assert isinstance(task, Stalled)
    assert task.message.code == "resource-failed-because"


def test_a_start_continues_on_another_node_after_a_failure() -> None:
    view = recorded_view("vm-start-failed-everywhere")
    tried = tuple(
        replace(unit, members=tuple(replace(member, role="Starting", nodes=("2",)) for member in unit.members))
        for unit in view.monitor.units
    )
    counted = {place: replace(count, count="INFINITY") for place, count in view.monitor.fail_counts.items()}
    view = replace(view, monitor=replace(view.monitor, units=tried, fail_counts=counted))
    task = HANDLERS[StartRole].task(StartRole("vm3"), view)
    assert (type(task), task.phase, task.message.code) == (Task, Phase.RUNNING, "resource-failed-because")


@needs_pacemaker
@pytest.mark.parametrize(("resources", "constraints", "reasons"), [
    (UNMANAGED, "", ["resource-unmanaged", "why-wanted-again web"]),
    (dummy("web"), "", ["why-wanted-again web"]),
    (dummy("web", meta("web", target_role="Stopped")) + dummy("last", meta("last", is_managed="false")),
     '<rsc_order id="before" first="web" then="last" kind="Mandatory"/>', ["why-later-unmanaged last"]),
])  # fmt: skip
def test_a_stop_that_is_impossible_gives_its_reasons(
    tmp_path: Path, resources: str, constraints: str, reasons: list[str]
) -> None:
    cib = build_cib(resources, constraints, running=(("web", "node1"), ("last", "node1")))
    task = result_of(StopRole("web"), cib, tmp_path)
    assert isinstance(task, Stalled)
    assert reason_codes(task) == reasons


@needs_pacemaker
def test_a_stop_without_an_obstacle_is_in_progress(tmp_path: Path) -> None:
    cib = build_cib(dummy("web", meta("web", target_role="Stopped")), running=(("web", "node1"),))
    assert result_of(StopRole("web"), cib, tmp_path) == Task(Phase.RUNNING)


STALLED = Stalled(Phase.RUNNING, message=say("resource-unmanaged"))


def test_an_operation_fails_after_standing_still_for_long() -> None:
    """The reason is shown after some seconds, and the operation fails with it later."""
    times = iter((0, 5, 10, 20))
    stalls = Stalls(lambda: next(times))
    results = [stalls.with_stall("k", STALLED) for _ in range(4)]
    assert results == [Task(Phase.RUNNING), STALLED, STALLED, Task(Phase.FAILED, message=STALLED.message)]


def test_standing_still_needs_both_time_and_observations() -> None:
    immediate, slow = Stalls(lambda: 0.0), iter(range(0, 10**6, 3600))
    assert {immediate.with_stall("k", STALLED).phase for _ in range(10 * MIN_OBSERVATIONS)} == {Phase.RUNNING}
    stalls = Stalls(lambda: next(slow))
    assert {stalls.with_stall("k", STALLED).phase for _ in range(MIN_OBSERVATIONS - 1)} == {Phase.RUNNING}


def test_progress_restarts_the_time_limit() -> None:
    now = 0.0
    stalls = Stalls(lambda: now)
    for _ in range(MIN_OBSERVATIONS):
        stalls.with_stall("k", STALLED)
    now = 2 * MIN_STALL_SECONDS
    stalls.with_stall("k", Task(Phase.RUNNING))
    assert stalls.with_stall("k", STALLED) == Task(Phase.RUNNING)


@needs_pacemaker
async def test_a_failed_operation_contains_the_reasons(tmp_path: Path) -> None:
    backend = Pacemaker(pacemaker_programs.scheduler_nodes(build_cib(dummy("web"), NOWHERE), tmp_path))
    clock = [0.0]
    backend._operations._stalls._now = lambda: clock[0]
    await backend.observe("")
    await backend.submit("k", StartRole("web"))
    for clock[0] in range(MIN_OBSERVATIONS):
        assert (await backend.observe("")).tasks["k"] == Task(Phase.RUNNING, against_cancelling=CANNOT_BE_CANCELLED)
    clock[0] = MIN_STALL_SECONDS - 1
    assert (await backend.observe("")).tasks["k"].phase is Phase.RUNNING
    assert backend._operations.in_progress()["k"].message.code == "start-held"
    clock[0] = MIN_STALL_SECONDS
    task = (await backend.observe("")).tasks["k"]
    assert (task.phase, reason_codes(task)) == (Phase.FAILED, [f"why-node-forbidden {node}" for node in NODES])


@needs_pacemaker
def test_the_reasons_are_sentences(tmp_path: Path) -> None:
    task = result_of(StartRole("web"), build_cib(dummy("web"), nodes=IN_STANDBY), tmp_path)
    assert "node1 is in standby. node2 is in standby." in sentence(task.message)


def test_reasons_that_cannot_be_read_are_shown_as_they_are() -> None:
    assert "novelty" in sentence(say("stop-held", why="novelty"))
    assert "7" in sentence(say("stop-held", why="7"))
