"""The whole cluster shuts down and starts again, also if the console dies or a node stays off."""

import pytest

from clusters.contract.backend import PARTLY, Refused
from clusters.domain.commands import MaintainCluster, ManageRole, StartCluster, StartNode, StopCluster
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.operations import SUCCEEDED, Phase
from clusters.domain.states import NodeState, RoleState
from clusters.domain.values.role_statuses import RoleStatus
from tests.lab.cluster.plan import HOSTS, STATE
from tests.lab.storm import account
from tests.lab.whole_cluster.power_work import boot, cut_power, fenced_nodes, has_ended, services

pytestmark = pytest.mark.lab

STOPPED = "cluster-service-stopped"
COUNT_MIGRATIONS = ("grep", "-c", "execution of migrate_to", "/var/log/pacemaker/pacemaker.log")


def migrations(lab):
    return [lab.run("exec", node, *COUNT_MIGRATIONS, exit_codes=(0, 1)) for node in HOSTS]


def boots(lab, machines):
    return [lab.run("console", name).count("BOOTED") for name in machines]


def is_stopped(seen):
    return {node.information.code for node in seen.state.nodes()} == {STOPPED}


def left_in_order(operator):
    return sorted(dict(entry.params)["node"] for entry in operator.log if entry.code == 1063)


def assert_shut_down(lab, operator):
    assert operator.state.cluster.has_quorum is False
    assert {role.state for role in operator.state.all(Role)} == {RoleState.OFFLINE}
    assert [services(lab, node) for node in HOSTS] == [["inactive", "inactive"]] * len(HOSTS)


@pytest.mark.essential
async def test_machines_are_saved_where_they_run_and_continue_after_a_power_cut(lab, operator, machines):
    before = migrations(lab), boots(lab, machines)
    assert await operator.carry_out(StopCluster()) == SUCCEEDED
    assert_shut_down(lab, operator)
    assert left_in_order(operator) == list(HOSTS)
    assert {operator.status(name) for name in machines} == {RoleStatus.SAVED}
    assert not any(node.paused for node in operator.state.nodes())
    cut_power(lab)
    await operator.restart()
    boot(lab)
    await operator.until(is_stopped)
    assert {operator.status(name) for name in machines} == {RoleStatus.SAVED}
    assert Refusals(operator.state).reason(StartNode, Key("node", "1")).code == "start-all-nodes-together"
    assert await operator.carry_out(StartCluster()) == SUCCEEDED
    await operator.until_running(machines)
    assert (migrations(lab), boots(lab, machines)) == before
    assert fenced_nodes(lab) == []


@pytest.mark.parametrize("stage", ["start corosync", "--allow-create", "stop pacemaker", "is-active", "stop corosync"])
async def test_a_shutdown_continues_after_the_console_has_died(lab, operator, machines, stage):
    before = migrations(lab), boots(lab, machines)
    key = await operator.die_during(StopCluster(), before=stage)
    await operator.restart()
    assert await operator.carry_out(StopCluster(), key) == SUCCEEDED
    assert_shut_down(lab, operator)
    assert await operator.carry_out(StartCluster()) == SUCCEEDED
    await operator.until_running(machines)
    assert (migrations(lab), boots(lab, machines)) == before
    assert fenced_nodes(lab) == []


@pytest.mark.parametrize("stage", ["start corosync", "start pacemaker", "crm_mon"])
async def test_a_start_continues_after_the_console_has_died(lab, operator, machines, stage):
    await operator.carry_out(StopCluster())
    if stage == "crm_mon":  # stopped nodes are asked that, too
        key = "start-before-election"
        await operator.until(lambda seen: key in seen.tasks, key, StartCluster())
    else:
        key = await operator.die_during(StartCluster(), before=stage)
    await operator.restart()
    assert (await operator.carry_out(StartCluster(), key)).phase is Phase.SUCCEEDED
    await operator.until_running(machines)
    assert fenced_nodes(lab) == []


async def test_a_console_that_returns_after_the_boot_does_not_shut_the_cluster_down_again(lab, operator, machines):
    key = await operator.die_during(StopCluster(), before="is-active")
    lab.wait_until(lambda: has_ended(lab))
    cut_power(lab, starts_at_boot=True)
    boot(lab)
    lab.wait_until(lambda: all(lab.runs(name, *HOSTS) for name in machines))  # nothing in the CIB holds them back
    await operator.restart()
    task = await operator.carry_out(StopCluster(), key)
    assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "started-after-shutdown")
    assert all(lab.runs(name, *HOSTS) for name in machines)


@pytest.mark.timeout(600)
async def test_roles_start_again_if_the_console_dies_before_it_stops_pacemaker(lab, operator, machines):
    key = await operator.die_during(StopCluster(), before="stop pacemaker")
    lab.wait_until(lambda: not any(lab.runs(name, *HOSTS) for name in machines))
    lab.wait_until(lambda: all(lab.runs(name, *HOSTS) for name in machines), patience_s=400)
    await operator.restart()
    assert await operator.carry_out(StopCluster(), key) == SUCCEEDED
    assert_shut_down(lab, operator)


async def test_a_node_that_stays_off_is_named_and_fenced(lab, operator, machines):
    await operator.carry_out(StopCluster())
    cut_power(lab)
    boot(lab, HOSTS[:2])
    seen = await operator.until(lambda seen: [node.information.code for node in seen.state.nodes()].count(STOPPED) == 2)
    assert PARTLY in seen.sources[0].error.params
    assert (seen.state.cluster.has_quorum, {node.state for node in seen.state.nodes()}) == (None, {NodeState.DOWN})
    task = await operator.carry_out(StartCluster())
    assert (task.phase, dict(task.message.params)) == (Phase.SUCCEEDED, {"nodes": "node3"})
    await operator.until_running(machines)
    assert fenced_nodes(lab) == ["node3"]
    assert await operator.carry_out(StopCluster()) == SUCCEEDED
    assert {role.state for role in operator.state.all(Role)} == {RoleState.OFFLINE}


@pytest.mark.parametrize("hold", [lambda on: ManageRole("vm1", not on), MaintainCluster], ids=["role", "cluster"])
async def test_a_shutdown_is_refused_while_an_unmanaged_role_runs(lab, operator, hold):
    await operator.carry_out(hold(True))
    try:
        with pytest.raises(Refused, match="shutdown-leaves-roles"):
            await operator.carry_out(StopCluster())
        assert [services(lab, node) for node in HOSTS] == [["active", "active"]] * len(HOSTS)
    finally:
        await operator.carry_out(hold(False))


async def test_a_stop_from_outside_is_an_orderly_leave_and_an_unmanaged_machine_runs_on(lab, operator):
    await operator.carry_out(ManageRole("vm1", False))
    for node in HOSTS:
        lab.run("exec", node, "systemctl", "--no-block", "stop", "pacemaker")
    await operator.until(is_stopped)
    await operator.restart()
    await operator.until(is_stopped)
    try:
        assert left_in_order(operator) == list(HOSTS)
        assert (operator.status("vm1"), operator.status("vm2")) == (RoleStatus.RUNNING_OUTSIDE, RoleStatus.SAVED)
    finally:
        await operator.carry_out(StartCluster())
        await operator.carry_out(ManageRole("vm1", True))


async def test_a_power_cut_is_no_orderly_leave(lab, operator):
    cut_power(lab)
    await operator.restart()
    boot(lab)
    await operator.until(is_stopped)
    assert left_in_order(operator) == []


async def test_without_the_right_nothing_stops_and_the_refusal_says_what_to_run(lab, operator, machines):
    operator.options |= {"user": account.NAME}
    for node in HOSTS:
        lab.run("exec", node, "sh", "-c", account.node_script(account.NAME, (STATE / "ssh/id.pub").read_text()))
    await operator.restart()
    with pytest.raises(Refused, match="service-right-missing") as refusal:
        await operator.carry_out(StopCluster())
    assert dict(refusal.value.message.params)["command"] == "pcs cluster stop --all"
    assert not lab.temporary_settings()
    assert all(lab.runs(name, *HOSTS) for name in machines)
