"""The console stops in the middle of each job that writes a temporary setting, and then the node loses its power.

The machines fail over without the console, except those in maintenance: the next console hands them back. One whose
disks may be reverted in part stays off.
"""

import asyncio
import re
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.acting import checkpoints
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.options import transports
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.state import moves
from clusters.domain.commands import ManageRole
from clusters.domain.incidents.conditions.problems import role_problems
from clusters.domain.items import Role
from clusters.domain.log import Level
from clusters.domain.messages import NOTHING
from clusters.domain.operations import Phase
from tests.lab.cluster.plan import VOLUME
from tests.lab.conftest import all_joined, move_machine
from tests.lab.guest_console import Guest
from tests.lab.machines.test_machine_actions import do, has_output, is_clean, machine
from tests.lab.test_backend import ended, until
from vms.domain import commands

pytestmark = [pytest.mark.lab, pytest.mark.thorough]

OTHERS = ("node2", "node3")
LIFETIME = timedelta(seconds=20)
TEMPORARY = "//*[starts-with(@id,'console-')][rule or nvpair[@name='maintenance' or @name='stop-orphan-resources']]"


@pytest.fixture
def add_machine(lab, monkeypatch):
    """Return a function that starts a machine on node1."""
    monkeypatch.setattr(moves, "LEASE", LIFETIME)
    names = []

    def add(name, *options):
        names.append(name)
        lab.run("add-vm", name, "--node", "node1", *options)

    yield add
    lab.wait_until(lambda: all_joined(lab))
    lab.run("exec", "node1", "cibadmin", "--delete-all", "--force", "--xpath", TEMPORARY)
    for name in names:
        lab.run("exec", "node1", "crm_resource", "--resource", name, "--meta", "-p", "target-role", "-v", "Stopped")
        for node in lab.runs(name, "node1", *OTHERS):  # the stop would wait for a deaf guest
            lab.run("exec", node, "virsh", "destroy", name, exit_codes=(0, 1))
        lab.run("rm-vm", name)
        lab.run("exec", "node1", "virsh", "undefine", name, exit_codes=(0, 1))


class Connection:
    """Passes no more programs to its node after one with that text."""

    def __init__(self, transport, last, died):
        self._transport, self._last, self._died = transport, last, died

    def __getattr__(self, name):
        return getattr(self._transport, name)

    async def run(self, argv, deadline_s, stdin=""):
        if self._died.is_set():
            raise asyncio.CancelledError
        finished = await self._transport.run(argv, deadline_s, stdin)
        if self._last in " ".join((*argv, stdin)) and argv[0] != "crm_simulate":
            self._died.set()
        return finished


async def die_during(lab, command, last='operation="lt"'):
    """Let a console of its own die after the program with that text: by default, the first that writes an expiry."""
    died = asyncio.Event()
    key = f"dead-{command.name}"
    backend = Libvirt(Pacemaker([Connection(node, last, died) for node in transports(lab.options())], "lab", key))

    async def work():
        await backend.observe("")
        await backend.submit(key, command)
        raise AssertionError((await until(backend, ended(key)))[-1].tasks[key])

    tasks = asyncio.create_task(work()), asyncio.create_task(died.wait())
    await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for task in tasks:
        task.cancel()
    results = await asyncio.gather(*tasks, return_exceptions=True)
    await backend.close()
    assert died.is_set(), results


async def checkpoint_of(name, backend):
    await backend.observe("")
    await do(backend, f"checkpoint-{name}", commands.CreateCheckpoint(name))
    return machine(await backend.observe(""), name).checkpoints[0].id


async def shutdown(lab, backend):
    await die_during(lab, commands.ShutDownMachine("web"), "shutdown --domain")


async def turn_off(lab, backend):
    await die_during(lab, commands.TurnOffMachine("web"))


async def checkpoint(lab, backend):
    await die_during(lab, commands.ApplyCheckpoint("web", await checkpoint_of("web", backend)), "snapshot-revert")


async def before_checkpoint(lab, backend):
    await die_during(lab, commands.ApplyCheckpoint("web", await checkpoint_of("web", backend)), "console-attempt")


async def addition(lab, backend):
    await backend.observe("")
    await do(backend, "leave", commands.RemoveMachine("web"))
    await until(backend, is_clean(lab))
    await die_during(lab, commands.AddMachine(f"{VOLUME}/web/web.xml"), "console-adding")
    lab.settle()


async def removal(lab, backend):
    with pytest.MonkeyPatch.context() as patch:  # the whole node is then in maintenance, as on Pacemaker 3
        patch.setattr("clustermgr.backends.pacemaker.acting.removals.ignores_option", lambda view: True)
        await die_during(lab, commands.RemoveMachine("web"), "cluster-recheck-interval")


@pytest.mark.parametrize("job", [shutdown, turn_off, checkpoint, removal])
async def test_the_machine_fails_over(lab, add_machine, connect, job):
    add_machine("web", "--deaf")
    if job is removal:  # Pacemaker fences no node while it manages no resource at all
        add_machine("other", "--node", "node2")
    await job(lab, connect())
    assert all(expiry <= datetime.now(UTC) + LIFETIME for expiry in read_cib(lab.cib()).expiries.values())
    assert lab.runs("web", "node1")
    lab.run("power-off", "node1")
    lab.wait_until(lambda: len(lab.runs("web", *OTHERS)) == 1)


@pytest.mark.parametrize("job", [before_checkpoint, addition])
async def test_a_machine_in_maintenance_fails_over_when_the_console_returns(lab, add_machine, connect, job):
    add_machine("web", "--deaf")
    await job(lab, connect())
    assert not read_cib(lab.cib()).expiries
    lab.run("power-off", "node1")
    lab.wait_until(lambda: not re.search(r"web.*Started node1", lab.run("exec", "node2", "crm_mon", "-1")))
    assert not lab.runs("web", *OTHERS)
    backend = Libvirt(Pacemaker(transports(lab.options()), "lab", "dead-"))
    try:
        if job is addition:
            await until(backend, lambda seen: seen.state.find(Role, "web"))
            await do(backend, "dead-manage", ManageRole("web", on=True))
        await until(backend, lambda seen: len(lab.runs("web", *OTHERS)) == 1)
    finally:
        await backend.close()


async def test_a_machine_with_several_disks_stays_off_if_its_node_fails_during_a_revert(
    lab, add_machine, connect, monkeypatch
):
    add_machine("web")
    second = f"{VOLUME}/web/second.qcow2"
    lab.run("exec", "node1", "qemu-img", "create", "-q", "-f", "qcow2", second, "16M")
    lab.wait_until(lambda: "HEARTBEAT" in lab.run("console", "web"))
    lab.run("exec", "node1", "virsh", "attach-disk", "web", second, "vdb", "--subdriver", "qcow2")
    backend = connect()
    await backend.observe("")
    await do(backend, "refresh", commands.RefreshConfiguration("web"))
    apply = commands.ApplyCheckpoint("web", await checkpoint_of("web", backend))
    await do(backend, "undisturbed", apply)
    assert read_cib(lab.cib()).meta("web", "target-role") == "Started"
    assert "web.xml" not in lab.run("exec", "node1", "ls", "/etc/libvirt/qemu")
    monkeypatch.setattr(checkpoints, "REVERT", checkpoints.REVERT.replace("--force", "--force; sleep 100"))
    await backend.submit("disturbed", apply)
    await until(backend, lambda seen: read_cib(lab.cib()).meta("web", "target-role") == "Stopped")
    await backend.close()
    lab.run("power-off", "node1")
    lab.wait_until(lambda: "Stopped (disabled" in lab.run("exec", "node2", "crm_mon", "-1", "--inactive"))
    lab.run("exec", "node2", "crm_resource", "--resource", "web", "--meta", "--delete-parameter", "maintenance")
    lab.wait_until(lambda: "Stopped (disabled)" in lab.run("exec", "node2", "crm_mon", "-1", "--inactive"))
    assert not lab.runs("web", *OTHERS)


async def test_a_revert_fails_without_a_fencing_if_its_node_stops(lab, add_machine, backend, monkeypatch):
    add_machine("web")
    mark = f"{VOLUME}/web/reverted"
    wait = f"--force; touch {mark}; while [ -e {mark} ]; do sleep 1; done"
    monkeypatch.setattr(checkpoints, "REVERT", checkpoints.REVERT.replace("--running --force", f"--running {wait}"))
    await backend.submit("apply", commands.ApplyCheckpoint("web", await checkpoint_of("web", backend)))
    await until(backend, lambda seen: "reverted" in lab.run("exec", "node1", "ls", f"{VOLUME}/web"))
    lab.run("exec", "node1", "systemctl", "stop", "pacemaker")
    lab.run("exec", "node1", "virsh", "destroy", "web")  # as an unmount does
    lab.run("exec", "node1", "rm", mark)
    task = (await until(backend, ended("apply")))[-1].tasks["apply"]
    assert (task.phase, task.message.code) == (Phase.FAILED, "role-left-unmanaged")
    assert "guest-ended-during-checkpoint" in dict(task.message.params)["why"]
    assert "Fence" not in lab.run("exec", "node2", "crm_simulate", "--live-check", "--run")
    lab.run("exec", "node1", "systemctl", "start", "pacemaker")
    lab.wait_until(lambda: all_joined(lab))
    lab.run("exec", "node1", "crm_resource", "--resource", "web", "--meta", "--delete-parameter", "is-managed")


async def test_a_repaired_machine_migrates_when_pacemaker_stops_on_its_node(lab, add_machine):
    add_machine("web")
    lab.run("exec", "node1", "crm_resource", "--resource", "web", "--delete-parameter", "migration_transport")
    lab.settle()
    process = lab.run("exec", "node1", "cat", "/run/libvirt/qemu/web.pid")
    await die_during(lab, commands.RepairMachine("web"), 'name="migration_transport"')
    lab.settle()
    assert lab.run("exec", "node1", "cat", "/run/libvirt/qemu/web.pid") == process
    lab.run("exec", "node1", "systemctl", "stop", "pacemaker")
    lab.wait_until(lambda: len(lab.runs("web", *OTHERS)) == 1)
    (node,) = lab.runs("web", *OTHERS)
    assert "migrated" in lab.run("exec", node, "virsh", "domstate", "--reason", "web")
    lab.run("exec", "node1", "systemctl", "start", "pacemaker")


async def test_a_shutdown_is_renewed_lets_the_machine_move_and_fails_if_the_guest_is_killed(lab, add_machine, backend):
    add_machine("web", "--deaf")
    backend.watch(lambda: None)
    await backend.observe("")
    await backend.submit("slow", commands.ShutDownMachine("web"))
    await until(backend, lambda seen: seen.tasks["slow"].message.code == "guest-shutdown-awaited")
    (first,) = read_cib(lab.cib()).expiries.values()
    assert move_machine(lab, "web", "node2")
    await until(backend, lambda seen: max(read_cib(lab.cib()).expiries.values()) > first)
    lab.run("exec", "node2", "sh", "-c", "kill $(cat /run/libvirt/qemu/web.pid)")  # as an unmount does
    task = (await until(backend, ended("slow")))[-1].tasks["slow"]
    assert (task.phase, task.message.code) == (Phase.FAILED, "guest-killed")


async def test_a_shutdown_that_the_monitor_notices_is_no_failure(lab, add_machine, backend, monkeypatch):
    monkeypatch.setattr(moves, "LEASE", 3 * LIFETIME)
    add_machine("web")
    backend.watch(lambda: None)
    await until(backend, has_output(Guest(lab, "web")))
    await backend.submit("off", commands.ShutDownMachine("web"))
    await until(backend, lambda seen: seen.tasks["off"].message.code == "guest-shutdown-awaited")
    lab.wait_until(lambda: "fail-count-web" in lab.cib())  # the console stands still meanwhile
    observations = await until(backend, ended("off"))
    observations += await until(backend, is_clean(lab))
    task = observations[-1].tasks["off"]
    assert (task.phase, task.message) == (Phase.SUCCEEDED, NOTHING)
    for seen in observations:
        assert not list(role_problems(seen.state.find(Role, "web"), seen.state))
        assert not [entry for entry in seen.log if entry.level is Level.ERROR]
    assert "fail-count-web" not in lab.cib()
    assert not lab.runs("web", "node1", *OTHERS)
