"""The settings of a move expire without the console, are renewed by it, and never hold up fencing."""

from datetime import timedelta

import pytest

from clustermgr.backends.pacemaker.state import moves
from clusters.domain.commands import Failback, MoveRole, PauseNode, ResumeNode
from clusters.domain.incidents.conditions.problems import find_problems
from clusters.domain.operations import Phase
from tests.lab.cluster.files import AGENT
from tests.lab.cluster.plan import HOSTS
from tests.lab.conftest import UNLIMITED, move_machine, owner_node
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import MACHINES
from tests.lab.machines.test_cancelled_migrations import SLOW, check_unaffected, is_migrating, start_slow_migration
from tests.lab.machines.test_machine_actions import do, is_clean, machine, names
from tests.lab.safety.outages import attempt, has_formed
from tests.lab.test_backend import ended, until
from vms.domain.commands import CancelMigration, LiveMigrate, RepairMachine

pytestmark = [pytest.mark.lab, pytest.mark.usefixtures("reset_machines")]


@pytest.fixture
def short_lease(monkeypatch):
    monkeypatch.setattr(moves, "LEASE", timedelta(seconds=20))


def process_of(name, node):
    return attempt(node, "pgrep", "-f", f"guest={name},")


async def result(backend, key):
    return (await until(backend, ended(key)))[-1].tasks[key]


def clean_up(lab):
    lab.settle()
    lab.run("exec", "node3", "crm_resource", "--cleanup")


async def test_a_renewal_does_not_interrupt_a_migration_whose_target_pacemaker_has_chosen(lab, backend, short_lease):
    await backend.observe("")
    lab.run("exec", "node1", "virsh", "migrate-setspeed", "vm1", SLOW)
    await backend.submit("long", LiveMigrate("vm1"))
    began = (await until(backend, is_migrating))[-1].at
    seen = (await until(backend, lambda seen: seen.at - began > moves.LEASE))[-1]
    assert not seen.tasks["long"].against_cancelling, "the block has expired"
    lab.run("exec", "node1", "virsh", "migrate-setspeed", "vm1", UNLIMITED)
    task = await result(backend, "long")
    assert task.phase is Phase.SUCCEEDED, task


async def test_a_guest_that_has_arrived_despite_a_failure_is_not_started_twice(lab, backend):
    await backend.observe("")
    false_failure = '/^"$REAL" "$@"$/i [ "$1" != migrate_to ] || { "$REAL" "$@"; exit 1; }'
    lab.run("exec", "node1", "sed", "--in-place=.good", false_failure, AGENT)
    guest = Guest(lab, "vm1")
    try:
        await backend.submit("arrives", LiveMigrate("vm1", (await names(backend))["node3"]))
        await result(backend, "arrives")
        await until(backend, is_clean(lab))
    finally:
        lab.run("exec", "node1", "mv", f"{AGENT}.good", AGENT)
    assert lab.runs("vm1", *HOSTS) == [owner_node(lab, "vm1")] == ["node3"]
    assert "<failure " not in attempt("node3", "crm_mon", "-1", "--output-as=xml")
    assert guest.output().is_uninterrupted


async def test_a_migration_of_a_drain_can_be_cancelled(lab, backend):
    ids, guest, process = await names(backend), Guest(lab, "vm1"), process_of("vm1", "node1")
    lab.run("exec", "node1", "virsh", "migrate-setspeed", "vm1", SLOW)
    await backend.submit("drain", PauseNode(ids["node1"]))
    await until(backend, is_migrating)
    await do(backend, "cancel", CancelMigration("vm1"))
    message = (await result(backend, "drain")).message
    assert (message.code, dict(message.params)["cause"]) == ("drain-held", "cause-broken-off")
    await do(backend, "resume", ResumeNode(ids["node1"], Failback.NONE))
    await check_unaffected(lab, backend, guest, ids["node1"])
    assert process_of("vm1", "node1") == process


def arrange_coordinator(lab, is_node1):
    """Restart Pacemaker on the coordinator until the wanted node has taken over. The oldest member wins."""
    for _ in range(2 * len(HOSTS)):
        coordinator = lab.run("exec", "node3", "crmadmin", "--dc_lookup", "--quiet").strip()
        if (coordinator == "node1") is is_node1:
            return
        lab.run("exec", coordinator, "systemctl", "restart", "pacemaker")
        lab.wait_until(has_formed)
        lab.settle()
        for name, node in MACHINES.items():
            assert move_machine(lab, name, node)
            lab.run("exec", node, "crm_resource", "--clear", "--resource", name)
    pytest.fail("the wanted node was not elected")


@pytest.mark.timeout(900)
@pytest.mark.parametrize(("is_drain", "is_coordinator"), [(False, True), (False, False), (True, False)])
async def test_a_failover_does_not_wait_for_a_migration_of_the_console(
    lab, backend, repaired, is_drain, is_coordinator
):
    """A new coordinator fences at once, but requests the migration a second time."""
    arrange_coordinator(lab, is_coordinator)
    ids, process = await names(backend), process_of("vm2", "node2")
    lab.run("exec", "node2", "virsh", "migrate-setspeed", "vm2", SLOW)
    await backend.submit("slow", PauseNode(ids["node2"]) if is_drain else LiveMigrate("vm2", ids["node3"]))
    await until(backend, lambda seen: bool(machine(seen, "vm2").migration_progress))
    lab.run("power-off", "node1")
    observations = await until(backend, ended("slow"))
    assert observations[-1].tasks["slow"].message.code == ("drain-held" if is_drain else "cancelled-for-fencing")
    assert is_coordinator or "fencing-waits" in str([find_problems(seen.state) for seen in observations])
    await until(backend, lambda _: bool(lab.runs("vm1", "node2", "node3")))
    if is_drain:
        await do(backend, "resume", ResumeNode(ids["node2"], Failback.NONE))
    await until(backend, is_clean(lab))
    assert process_of("vm2", "node2") == process


@pytest.mark.parametrize("is_power_cut", [False, True], ids=["guest crashes", "power cut"])
async def test_a_blocked_machine_fails_over_without_the_console(
    lab, backend, connect, repaired, short_lease, is_power_cut
):
    dying = connect()
    await start_slow_migration(lab, dying, "orphan")
    await dying.close()
    lab.run("exec", "node1", "virsh", "domjobabort", "vm1")
    lab.wait_until(lambda: 'blocked="true"' in attempt("node3", "crm_mon", "-1", "--output-as=xml"))
    lab.run(*(["power-off", "node1"] if is_power_cut else ["exec", "node1", "virsh", "destroy", "vm1"]))
    lab.wait_until(lambda: bool(lab.runs("vm1", "node2", "node3")))
    await until(backend, is_clean(lab))
    clean_up(lab)


async def test_a_machine_fails_over_to_the_node_that_a_dead_console_has_moved_it_from(
    lab, backend, connect, repaired, short_lease
):
    lab.run("exec", "node3", "crm_resource", "--ban", "--resource", "vm2", "--node", "node3")
    dying = connect()
    await dying.observe("")
    await dying.submit("away", MoveRole("vm2"))
    await dying.close()
    lab.wait_until(lambda: bool(lab.runs("vm2", "node1")))
    lab.run("power-off", "node1")
    lab.wait_until(lambda: bool(lab.runs("vm2", "node2")))
    lab.run("exec", "node3", "crm_resource", "--clear", "--resource", "vm2")
    await until(backend, is_clean(lab))


async def test_the_permanent_block_is_repaired_without_a_restart_once_all_nodes_have_the_agent(lab, backend):
    process = process_of("vm1", "node1")
    lab.run("exec", "node1", "cibadmin", "--modify", "--xml-text", '<op id="vm1-migrate_to" on-fail="block"/>')
    await until(backend, lambda seen: "permanent-block" in machine(seen, "vm1").repairs)
    lab.run("exec", "node3", "sed", "--in-place=.new", "/^    agent-version/d", AGENT)
    try:
        await backend.submit("early", RepairMachine("vm1"))
        refusal = (await result(backend, "early")).message
    finally:
        lab.run("exec", "node3", "mv", f"{AGENT}.new", AGENT)
    assert (refusal.code, dict(refusal.params)["nodes"]) == ("agent-is-outdated", "node3")
    await do(backend, "repair", RepairMachine("vm1"))
    lab.settle()
    assert "on-fail" not in lab.cib()
    assert process_of("vm1", "node1") == process


@pytest.mark.parametrize("has_migrated", [False, True], ids=["started", "migrated"])
def test_new_migration_options_do_not_restart_a_machine(lab, third, has_migrated):
    if has_migrated:
        assert move_machine(lab, third, "node1")
    (node,) = lab.runs(third, *HOSTS)
    process = process_of(third, node)
    lab.run("exec", node, "crm_resource", "-r", third, "-p", "migrate_options", "--parameter-value=--unsafe --verbose")
    lab.settle()
    assert process_of(third, node) == process
