"""A test failover never touches a real one, and its machine stays with the replica."""

from contextlib import asynccontextmanager

import pytest

from clustermgr.backends.simulator.machines.replicas.states import force
from clustermgr.backends.windows.endpoint.roles import operator_role, reader_role
from clusters.domain.commands import Failback, PauseNode, ResumeNode
from clusters.domain.items import Role
from clusters.domain.operations import Phase
from clusters.domain.values.replication import ReplicationState
from tests.backends.windows.acting.cases.replication import NAME, TEST, replica
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.test_interruptions import Interruption
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.ids import group_id
from vms.domain.commands import StartTestFailover, StopTestFailover
from vms.domain.items import UnclusteredMachine

REPLICA_SWITCHES = {"replica-times", "replica-actions", "test-roles", "test-links"}
START, STOP = StartTestFailover(group_id(NAME)), StopTestFailover(group_id(NAME))
STOPPING = "Stop-WsfcTestFailover"


@asynccontextmanager
async def under_test(*switches):
    lab = replica()
    disagree(lab, *switches)
    async with controlled(lab, no_effect_s=60) as console:
        await succeeds(console, START)
        yield console, lab


async def succeeds(console, command):
    task = await console.carry_out(command)
    assert task.phase is Phase.SUCCEEDED, task
    return task.message


def fail_over(lab):
    with lab.present():
        force(lab.engine, NAME, ReplicationState.FAILOVER_WAITS)
        lab.publish()


def begin_another_test(lab):
    lab.run(f"stop-test-failover {NAME}\nrun 5s\ntest-failover {NAME}\nrun 1m")


def part_in_drains(lab):
    """The replica prefers another node than its test machine."""
    with lab.present():
        for name, node in ((NAME, "R2"), (TEST, "R3")):
            lab.engine.change(lab.engine.facts.role(name), preferred_owners=(node,))


def test_no_role_of_the_endpoint_has_a_cmdlet_for_real_failovers():
    for role in reader_role(), operator_role(True, True), operator_role(False):
        assert "VMFailover" not in role
        assert "VMReplication" not in role


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "code"),
    [
        (fail_over, "real-failover-in-progress"),
        (lambda lab: lab.set(empty=["replication"]), "windows-table-empty"),
        (lambda lab: lab.set(failing=["replication"]), "windows-table-failed"),
    ],
)
async def test_nothing_is_sent_without_proof_that_there_is_no_real_failover(change, code):
    async with under_test() as (console, lab):
        change(lab)
        assert (await console.carry_out(STOP)).message.code == code
        assert not lab.commands.count(STOPPING)


@pytest.mark.slow
async def test_the_node_refuses_if_a_real_failover_begins_after_the_last_read():
    async with under_test() as (console, lab):
        console.wire = lambda moment, node, steps: steps[0][0] == STOPPING and fail_over(lab)
        task = await console.carry_out(STOP)
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-failover-not-excluded")


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("moment", ["before", "after"])
@pytest.mark.parametrize("meanwhile", [fail_over, begin_another_test])
async def test_the_call_is_not_repeated_for_what_began_while_the_console_was_down(moment, meanwhile):
    async with under_test() as (console, lab):
        restart = console.restart

        async def restart_later():
            await restart()
            meanwhile(lab)

        console.restart = restart_later
        Interruption(console, 1, moment, "console")
        task = await console.carry_out(STOP)
        assert lab.commands.count(STOPPING) == (moment == "after")
        assert not lab.commands.count("Remove-ClusterGroup")
        if (moment, meanwhile) == ("before", fail_over):
            assert "real-failover-in-progress" in str(task.message)
        else:
            assert task.phase is Phase.SUCCEEDED, task


@pytest.mark.slow
@pytest.mark.parametrize(("left", "code"), [("role", ""), ("machine", "windows-test-machine-left")])
async def test_an_empty_role_is_removed_and_a_remaining_machine_is_reported(left, code):
    async with under_test() as (console, lab):
        lab.replicas.leaves = left
        assert (await console.carry_out(STOP)).message.code == code
        assert bool(lab.engine.facts.find(Role, TEST)) == bool(code)


@pytest.mark.slow
async def test_a_replica_follows_its_test_machine_through_drain_and_failback():
    async with under_test() as (console, lab):
        part_in_drains(lab)
        for command, node in ((PauseNode("1"), "R3"), (ResumeNode("1", Failback.IMMEDIATE), "R1")):
            assert not await succeeds(console, command)
            assert (console.owner(NAME), console.owner(TEST)) == (node, node)
        assert lab.commands.count("Move-ClusterGroup")
        await succeeds(console, STOP)
        assert lab.engine.facts.find(Role, TEST) is None


@pytest.mark.slow
async def test_a_failed_drain_reports_the_parted_test_and_the_next_one_joins_it():
    async with under_test() as (console, lab):
        part_in_drains(lab)
        lab.run(f"fail migration-fails '{TEST}'")
        task = await console.carry_out(PauseNode("1"))
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-tests-parted")
        lab.run("heal")
        assert not await succeeds(console, PauseNode("1"))
        assert console.find(Role, NAME).replication.test.role == group_id(TEST)


@pytest.mark.slow
async def test_a_drain_reports_a_test_that_hyper_v_has_lost():
    async with under_test("test-links") as (console, lab):
        part_in_drains(lab)
        assert "windows-test-lost" in str(await succeeds(console, PauseNode("1")))


@pytest.mark.slow
async def test_a_test_machine_without_a_role_prevents_a_drain_until_the_test_ends():
    async with under_test("test-roles") as (console, lab):
        assert (await console.carry_out(PauseNode("1"))).message.code == "test-machine-cannot-move"
        assert not lab.commands.count("Suspend-ClusterNode")
        await succeeds(console, STOP)
        assert not lab.engine.facts.all(UnclusteredMachine)
        await console.until(lambda: not console.state.all(UnclusteredMachine))
        await succeeds(console, PauseNode("1"))


@pytest.mark.slow
async def test_a_refused_test_fails_with_the_error_of_windows():
    disagree(lab := replica(), "replica-actions")
    async with controlled(lab) as console:
        assert (await console.carry_out(START)).message.code == "windows-refused-unknown"
