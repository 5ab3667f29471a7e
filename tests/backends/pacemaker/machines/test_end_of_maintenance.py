"""The end of a temporary maintenance gets no node fenced. Pacemaker's own scheduler is the judge."""

import asyncio
import os
import re
from types import SimpleNamespace

import pytest

from clustermgr.backends.pacemaker.forecasting.scheduler import read_plan
from clustermgr.backends.pacemaker.libvirt.acting import checkpoints
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.acting.monitoring_pause import MonitoringPause
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.state import overrides
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import ManageRole, PatchNode, PauseNode, StopCluster, StopNode
from clusters.domain.messages import NOTHING, from_parameter, say
from clusters.domain.operations import ENDINGS, Phase
from tests.backends.pacemaker.acting.test_fencing_checks import LEFT, ONLY_COROSYNC, is_fenced
from tests.backends.pacemaker.machines.file_cluster import CONFIG
from tests.backends.pacemaker.machines.test_adding_running_machines import BY_HAND, SIMULATE, cluster_in, meta
from tests.backends.pacemaker.pacemaker_programs import JOINED, needs_pacemaker, run_program
from vms.domain.commands import AddMachine, RemoveMachine

pytestmark = [needs_pacemaker, pytest.mark.slow]


async def change(cluster, old, new):
    """Change the file, and let the nodes report that."""
    async with cluster._lock:
        cluster.file.write_text(re.sub(old, new, cluster.file.read_text(), count=1, flags=re.DOTALL))
    await cluster.answer("node2", ("cibadmin", "--bump"), "")


async def stop_pacemaker_on_node1(cluster, state=LEFT):
    """It stops all but the machine, which is in maintenance."""
    web = re.search(r'<lrm_resource id="web".*?</lrm_resource>', cluster.file.read_text(), re.DOTALL)[0]
    records = f'<lrm id="1"><lrm_resources>{web}</lrm_resources></lrm>'
    await change(
        cluster,
        r'<node_state id="1".*?</node_state>',
        f'<node_state id="1" uname="node1" {state}>{records}</node_state>',
    )


async def begin_shutdown_of_node1(cluster):
    request = '<instance_attributes id="status-1"><nvpair id="end" name="shutdown" value="1"/></instance_attributes>'
    await change(cluster, r'<instance_attributes id="status-1" ?/>', request)


async def revert(cluster, pause, virsh="true"):
    """Run the node's program with a stand-in for virsh."""
    folder = cluster.file.parent
    (folder / "virsh").write_text(f"#!/bin/sh\n{virsh}\n")
    (folder / "virsh").chmod(0o755)
    program = ("sh", "-c", checkpoints.REVERT, "snapshot-revert", "web", "first", "", pause.path_on("node1"))
    async with cluster._lock:
        finished = await cluster._run((f"PATH={folder}:{os.environ['PATH']}", *program))
    await cluster.answer("node2", ("cibadmin", "--bump"), "")
    return finished


async def pause_during(cluster, event):
    """Return the task of a job in whose maintenance the event happens."""
    backend, jobs = cluster.connect(), Jobs()

    async def work(job):
        pause = MonitoringPause("web", backend._managed, job)
        async with pause:
            await event(backend, pause)
        return NOTHING

    try:
        await backend.observe("")
        jobs.begin("op", work)
        async with asyncio.timeout(60):
            while (task := jobs.with_tasks((await backend.observe("")).tasks)["op"]).phase not in ENDINGS:
                async with cluster._lock:  # until a change in progress has ended
                    await asyncio.sleep(0)
    finally:
        await jobs.close()
        await backend.close()
    return task


@pytest.mark.thorough_variants
@pytest.mark.parametrize("state", [LEFT, ONLY_COROSYNC], ids=["both are stopped", "only Corosync runs"])
async def test_a_role_stays_unmanaged_if_pacemaker_has_stopped_on_its_node(tmp_path, state):
    cluster = cluster_in(tmp_path, BY_HAND)
    task = await pause_during(cluster, lambda *_: stop_pacemaker_on_node1(cluster, state))
    assert (task.phase, task.message.code) == (Phase.FAILED, "role-left-unmanaged")
    assert list(from_parameter(dict(task.message.params)["why"])) == [say("fenced-when-managed", node="node1")]
    assert meta(cluster) == {"is-managed": "false"}
    afterwards = cluster.file.read_text().replace(ONLY_COROSYNC, LEFT)
    assert not is_fenced(afterwards, tmp_path)
    assert is_fenced(afterwards.replace('"is-managed"', '"unused"'), tmp_path)


@pytest.mark.thorough
async def test_a_role_is_managed_again_if_its_node_has_stayed(tmp_path):
    cluster = cluster_in(tmp_path, BY_HAND)
    task = await pause_during(cluster, lambda *_: stop_pacemaker_on_node1(cluster, JOINED))
    assert (task.phase, meta(cluster)) == (Phase.SUCCEEDED, {})


@pytest.mark.thorough_variants
@pytest.mark.parametrize("code", [0, 1])
async def test_the_node_ends_the_maintenance_after_a_revert_and_may_then_shut_down(tmp_path, code):
    cluster = cluster_in(tmp_path, BY_HAND)
    seen = []

    async def event(backend, pause):
        seen.extend([(await revert(cluster, pause, f"exit {code}")).code, meta(cluster)])
        await begin_shutdown_of_node1(cluster)

    task = await pause_during(cluster, event)
    assert (seen, task.phase, meta(cluster)) == ([code, {}], Phase.SUCCEEDED, {})


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "disturb",
    [
        begin_shutdown_of_node1,
        lambda cluster: stop_pacemaker_on_node1(cluster, JOINED.replace('join="member"', 'join="down"')),
        lambda cluster: stop_pacemaker_on_node1(cluster, JOINED.replace('expected="member"', 'expected="down"')),
        lambda cluster: change(cluster, r'name="console-attempt" value="\w+"', 'name="console-attempt" value="next"'),
    ],
    ids=["shutting down", "left", "expected to leave", "taken over"],
)
async def test_the_node_leaves_a_maintenance_that_is_still_needed(tmp_path, disturb):
    cluster = cluster_in(tmp_path, BY_HAND)
    seen = {}

    async def event(backend, pause):
        await disturb(cluster)
        await revert(cluster, pause)
        seen.update(meta(cluster))

    await pause_during(cluster, event)
    assert seen["maintenance"] == "true"


@pytest.mark.thorough
async def test_a_revert_whose_guest_is_killed_says_so(tmp_path):
    cluster = cluster_in(tmp_path, BY_HAND)

    async def run(argv, deadline_s, stdin=""):
        return Finished(1, "", "error: failed to get domain 'web'")

    async def event(backend, pause):
        await stop_pacemaker_on_node1(cluster)
        machine = SimpleNamespace(name="web", vm=SimpleNamespace(id="web"))
        await checkpoints._run_revert(("sh",), machine, SimpleNamespace(node="node1", run=run))

    task = await pause_during(cluster, event)
    reasons = [reason.code for reason in from_parameter(dict(task.message.params)["why"])]
    assert (task.phase, reasons) == (Phase.FAILED, ["guest-ended-during-checkpoint", "fenced-when-managed"])


async def test_no_maintenance_begins_on_a_node_that_shuts_down(tmp_path):
    cluster = cluster_in(tmp_path, BY_HAND)
    await begin_shutdown_of_node1(cluster)
    task = await pause_during(cluster, None)
    assert (task.message, meta(cluster)) == (say("node-shutting-down", node="node1"), {})


@pytest.mark.thorough
async def test_the_console_neither_stops_the_node_nor_manages_the_role_during_its_own_maintenance(tmp_path):
    cluster = cluster_in(tmp_path, BY_HAND)
    codes = []

    async def event(backend, pause):
        backend._cluster._patch_commands._argv = ("true",)
        for command in (StopNode("1"), StopCluster(), PatchNode("1"), ManageRole("web", on=True)):
            with pytest.raises(Refused) as refused:
                await backend.submit(command.name, command)
            codes.append(refused.value.message.code)

    assert (await pause_during(cluster, event)).phase is Phase.SUCCEEDED
    stops = ["service-needed", "shutdown-leaves-roles", "patch-command-needs-drain"]
    assert codes == [*stops, "role-paused-by-operation"]


@pytest.mark.thorough
async def test_a_drain_leaves_the_volumes_to_a_machine_in_maintenance(tmp_path):
    cluster = await revert_interrupted(tmp_path)
    task = await cluster.do(PauseNode("1"))
    assert (task.phase, task.message.code) == (Phase.FAILED, "drain-held")
    assert not cluster.find(".//nvpair[@name='standby']")


async def revert_interrupted(folder):
    cluster = cluster_in(folder, BY_HAND)
    pause = overrides.Override("web", meta={"maintenance": "true"})
    label = overrides.stop_label("earlier-part-pause-1")
    await cluster.answer(
        "node1", overrides.create([(label, [pause], None, None)], read_cib(cluster.file.read_text())), ""
    )
    return cluster


async def addition_interrupted(folder):
    cluster = cluster_in(folder)
    cluster.lost_answer = 1
    await cluster.do(AddMachine(CONFIG), until_lost_answer=True)
    return cluster


async def removal_interrupted(folder):
    """With this option, the whole node is in maintenance meanwhile, as on Pacemaker 3."""
    cluster = cluster_in(folder, BY_HAND)
    await cluster._run(("crm_attribute", "--name=stop-orphan-resources", "--update=true"))
    cluster.lost_answer = 2
    await cluster.do(RemoveMachine("web"), until_lost_answer=True)
    assert cluster.find(".//node[@id='1']//nvpair[@name='maintenance']")
    return cluster


async def watch(cluster):
    """Let a new console observe the cluster for longer than it keeps unused settings."""
    backend = cluster.connect()
    try:
        for _ in range(overrides.UNUSED_OBSERVATIONS + 3):
            await backend.observe("")
            await asyncio.gather(backend._cluster._cleanup._task)
    finally:
        await backend.close()


def is_fenced_next_year(cluster, folder):
    return is_fenced(re.sub(r'end="\d{4}', 'end="2001', cluster.file.read_text()), folder)


@pytest.mark.parametrize("interrupted", [revert_interrupted, addition_interrupted, removal_interrupted])
async def test_no_node_is_fenced_while_the_console_is_dead_or_when_it_returns(tmp_path, interrupted):
    cluster = await interrupted(tmp_path)
    await stop_pacemaker_on_node1(cluster)
    assert not is_fenced_next_year(cluster, tmp_path)
    await watch(cluster)
    assert not is_fenced_next_year(cluster, tmp_path)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("interrupted", [revert_interrupted, removal_interrupted])
async def test_the_next_console_ends_the_maintenance(tmp_path, interrupted):
    cluster = await interrupted(tmp_path)
    await watch(cluster)
    assert not cluster.find(".//nvpair[@name='maintenance']")
    assert meta(cluster).get("is-managed") is None


async def test_the_next_console_does_not_start_a_machine_twice(tmp_path):
    cluster = await revert_interrupted(tmp_path)
    cluster.host = "node2"
    await watch(cluster)
    assert meta(cluster)["maintenance"] == "true"


async def test_manage_ends_a_maintenance_that_was_left_behind(tmp_path):
    cluster = await revert_interrupted(tmp_path)
    assert (await cluster.do(ManageRole("web", on=True))).phase is Phase.SUCCEEDED
    assert (meta(cluster), cluster.planned) == ({}, set())


async def test_manage_does_not_get_the_node_fenced_or_the_machine_started_twice(tmp_path):
    cluster = await revert_interrupted(tmp_path)
    cluster.host = "node2"
    assert (await cluster.do(ManageRole("web", on=True))).message.code == "runs-on-another-host"
    cluster.host = "node1"
    await stop_pacemaker_on_node1(cluster)
    assert (await cluster.do(ManageRole("web", on=True))).message.code == "would-fence-machines"
    assert meta(cluster)["maintenance"] == "true"


async def test_the_next_stop_of_a_role_does_not_end_a_maintenance(tmp_path):
    cluster = await revert_interrupted(tmp_path)
    assert overrides.ended_stops(read_cib(cluster.file.read_text()), (), lambda key: True) == []


async def test_the_commands_of_the_manual_end_a_maintenance(tmp_path):
    role = await revert_interrupted(tmp_path)
    await role._run(("crm_resource", "--resource", "web", "--meta", "--delete-parameter", "maintenance"))
    assert "maintenance" not in meta(role)
    node = await removal_interrupted(tmp_path)
    await node._run(("crm_attribute", "--node", "node1", "--name", "maintenance", "--delete"))
    assert not node.find(".//nvpair[@name='maintenance']")


async def test_the_machines_of_a_node_in_maintenance_fail_over(tmp_path):
    cluster = await removal_interrupted(tmp_path)
    fenced = f'<node_state id="1" uname="node1" {LEFT}/>'  # fencing deletes the records of a node
    await change(cluster, r'<node_state id="1".*?</node_state>', fenced)
    assert ("web", "start") in read_plan(run_program(cluster.file.read_text(), tmp_path, *SIMULATE)).operations
