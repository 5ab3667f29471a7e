"""The end of a temporary maintenance gets no node fenced. Pacemaker's own scheduler is the judge."""

import asyncio
import re
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.acting.monitoring_pause import MonitoringPause
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.state import overrides
from clusters.domain.messages import NOTHING, from_parameter, say
from clusters.domain.operations import ENDINGS, Phase
from tests.backends.pacemaker.acting.test_fencing_checks import LEFT, ONLY_COROSYNC, is_fenced
from tests.backends.pacemaker.machines.test_adding_running_machines import BY_HAND, cluster_in, meta
from tests.backends.pacemaker.pacemaker_programs import JOINED, needs_pacemaker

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


async def pause_during(cluster, event):
    """Return the task of a job in whose maintenance the event happens."""
    backend, jobs = cluster.connect(), Jobs()

    async def work(job):
        async with MonitoringPause("web", backend._managed, job):
            await event()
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


@pytest.mark.parametrize("state", [LEFT, ONLY_COROSYNC], ids=["both are stopped", "only Corosync runs"])
async def test_a_role_stays_unmanaged_if_pacemaker_has_stopped_on_its_node(tmp_path, state):
    cluster = cluster_in(tmp_path, BY_HAND)
    task = await pause_during(cluster, lambda: stop_pacemaker_on_node1(cluster, state))
    assert (task.phase, task.message.code) == (Phase.FAILED, "role-left-unmanaged")
    assert list(from_parameter(dict(task.message.params)["why"])) == [say("fenced-when-managed", node="node1")]
    assert meta(cluster) == {"is-managed": "false"}
    afterwards = cluster.file.read_text().replace(ONLY_COROSYNC, LEFT)
    assert not is_fenced(afterwards, tmp_path)
    assert is_fenced(afterwards.replace('"is-managed"', '"unused"'), tmp_path)


async def test_a_role_is_managed_again_if_its_node_has_stayed(tmp_path):
    cluster = cluster_in(tmp_path, BY_HAND)
    task = await pause_during(cluster, lambda: stop_pacemaker_on_node1(cluster, JOINED))
    assert (task.phase, meta(cluster)) == (Phase.SUCCEEDED, {})


async def test_the_maintenance_of_an_earlier_console_can_expire_safely(tmp_path):
    cluster = cluster_in(tmp_path, BY_HAND)
    pause = overrides.Override("web", meta={"maintenance": "true"})
    setting = overrides.stop_label("op-part-pause-1"), [pause], datetime.now(UTC) + timedelta(minutes=5), None
    await cluster.answer("node2", overrides.create([setting], read_cib(cluster.file.read_text())), "")
    await stop_pacemaker_on_node1(cluster)
    backend = cluster.connect()
    try:
        async with asyncio.timeout(60):
            while "is-managed" not in meta(cluster):
                await backend.observe("")
                async with cluster._lock:
                    await asyncio.sleep(0)
    finally:
        await backend.close()
    assert not is_fenced(re.sub(r'end="\d{4}', 'end="2001', cluster.file.read_text()), tmp_path)
