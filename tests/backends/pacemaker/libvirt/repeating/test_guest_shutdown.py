"""A requested shutdown never turns a guest off, and leaves the role to Pacemaker again."""

import asyncio
from contextlib import nullcontext

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.acting.stopping import guest_shutdown
from clustermgr.backends.pacemaker.state.overrides import is_being_shut_down
from clusters.contract.backend import Refused
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Phase
from tests.backends.pacemaker.libvirt.real_tools import needs_tools
from tests.backends.pacemaker.libvirt.repeating.interrupted_cluster import InterruptedCluster
from tests.backends.pacemaker.libvirt.repeating.test_repeated_jobs import needs_pacemaker, web
from vms.domain.commands import ShutDownMachine, TurnOffMachine

pytestmark = [needs_tools, needs_pacemaker, pytest.mark.slow]


@pytest.fixture
def cluster(tmp_path, monkeypatch):
    monkeypatch.setattr(guest_shutdown, "POLL_SECONDS", 0.001)
    cluster = InterruptedCluster(tmp_path / "cluster")
    web(cluster, is_running=True)
    return cluster


def target_role(cluster):
    cluster.observe()
    return cluster.view.cib.definitions["web"].meta.get("target-role")


async def test_the_role_stops_after_its_guest(cluster):
    await cluster.complete(ShutDownMachine("web"))
    assert (cluster.libvirt.running, cluster.libvirt.turned_off, target_role(cluster)) == ({}, [], "Stopped")
    assert cluster.is_watched("web")


@pytest.mark.parametrize("forced", [False, True])
async def test_a_guest_that_ignores_the_request_keeps_running(cluster, monkeypatch, forced):
    monkeypatch.setattr(guest_shutdown, "WAIT_MINUTES", 0.001)
    cluster.libvirt.deaf.add("web")
    with pytest.raises(Refused, match="guest-keeps-running"):
        await cluster.complete(ShutDownMachine("web", forced=forced))
    assert (list(cluster.libvirt.running), target_role(cluster), cluster.is_watched("web")) == (["web"], None, True)


async def test_a_forced_shutdown_takes_over_from_one_that_waits(cluster):
    cluster.libvirt.deaf.add("web")
    jobs = Jobs()
    guests = guest_shutdown.GuestShutdowns(jobs, cluster.cluster)

    async def until(condition):
        async with asyncio.timeout(60):
            while not condition(tasks := jobs.with_tasks(cluster.tasks)):
                cluster.observe()
                await asyncio.sleep(0)
        return tasks

    try:
        await guests.begin("op-1", ShutDownMachine("web"))
        await guests.begin("op-2", ShutDownMachine("web", forced=True))
        await until(lambda tasks: tasks["op-2"].message.code == "guest-shutdown-awaited")
        jobs.cancel("op-2")
        tasks = await until(lambda tasks: not jobs.is_running("op-1"))
    finally:
        await jobs.close()
    assert (tasks["op-1"].phase, tasks["op-2"].phase) == (Phase.CANCELLED, Phase.CANCELLED)
    assert (list(cluster.libvirt.running), cluster.is_watched("web")) == (["web"], True)


async def test_such_a_guest_can_be_turned_off(cluster):
    cluster.libvirt.deaf.add("web")
    await cluster.complete(TurnOffMachine("web"))
    assert (cluster.libvirt.turned_off, target_role(cluster), cluster.is_watched("web")) == (["web"], "Stopped", True)


async def test_a_console_that_stops_leaves_the_role_in_maintenance_for_the_next_one(cluster, monkeypatch):
    asked = asyncio.Event()
    monkeypatch.setattr(cluster.libvirt, "_shutdown", lambda name: asked.set())
    job = asyncio.create_task(cluster.complete(ShutDownMachine("web")))
    await asked.wait()
    job.cancel()
    await asyncio.gather(job, return_exceptions=True)
    assert not cluster.is_watched("web")


async def test_one_observation_that_cannot_be_trusted_leaves_no_maintenance(cluster, monkeypatch):
    reasons = iter([NOTHING, NOTHING, NOTHING, say("no-quorum")])  # before and after the pause is written
    monkeypatch.setattr(cluster, "why_untrusted", lambda: next(reasons, NOTHING))
    await cluster.complete(ShutDownMachine("web"))
    assert [key for key in cluster.tasks if "pause" in key] == ["op-1-part-pause-1"]


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("events", "is_killed"), [
    (["web': Shutdown Finished after guest request", "web': Stopped Shutdown"], False),
    (["web': Shutdown Finished after host request", "web': Stopped Shutdown"], True),
    (["web': Stopped Failed", "web': Shutdown Finished after guest request", "web': Stopped Shutdown"], True),
    (["db': Stopped Destroyed"], False),
    (["web': Started Migrated", "web': Stopped Failed"], False),
    (["web': Stopped Migrated", "web': Started Migrated", "web': Stopped Destroyed"], True),
])  # fmt: skip
async def test_the_shutdown_of_a_killed_guest_fails(cluster, events, is_killed):
    for event in events:
        cluster.ending.read_event(f"event 'lifecycle' for domain '{event}\n")
    with pytest.raises(Refused, match="guest-killed") if is_killed else nullcontext():
        await cluster.complete(ShutDownMachine("web"))
    assert target_role(cluster) == "Stopped"


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("attribute", "is_managed"), [("", True), ('on-fail="fence"', False)])
async def test_the_role_stays_managed_if_its_monitor_can_be_overridden(cluster, monkeypatch, attribute, is_managed):
    monitor = f'<operations><op id="check" name="monitor" interval="10s" {attribute}/></operations>'
    cluster.execute(("cibadmin", "--modify", "--xml-text", f'<primitive id="web">{monitor}</primitive>'))
    seen = []

    def shut_down(name):
        seen.append((cluster.is_watched(name), is_being_shut_down(name, cluster.view.cib)))
        del cluster.libvirt.running[name]

    monkeypatch.setattr(cluster.libvirt, "_shutdown", shut_down)
    await cluster.complete(ShutDownMachine("web"))
    assert (seen, target_role(cluster), cluster.view.cib.expiries) == ([(is_managed, is_managed)], "Stopped", {})
