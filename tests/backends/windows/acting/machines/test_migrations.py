"""Migrations that are cancelled, refused or fail end with their real result."""

import pytest

from clustermgr.backends.windows.acting.refusals import cause_in
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import VM, accepted, codes, command, in_lab, is_on, lab_with, sent
from tests.winlab.logs.definitions import AVAILABILITY, VMMS
from tests.winlab.tables.columns import ROW
from vms.domain.commands import CancelMigration, LiveMigrate, QuickMigrate
from vms.domain.items import OfflineAction, VirtualMachine

pytestmark = pytest.mark.slow

MIGRATE, MOVE, SET = "Move-ClusterVirtualMachineRole", "Move-ClusterGroup", "Set-ClusterParameter"
THIRD = "vm web03 on=N1 memory=8g"


async def migrating(console, role=VM, to="N2", status="live-migrating"):
    """Return the key of a live migration that its operation follows."""
    key = await accepted(console, LiveMigrate, role, to)
    await console.until(lambda: console.find(Role, role).status == status and console.tasks[key][-1].message)
    return key


def write_error(console, node, log, code, text, *values):
    row = ROW["log"](Time=console.lab.engine.moment(), Id=code, Level=2, Message=text, Names=[], Values=list(values))
    console.lab.nodes[node].write_event(log, row)


async def cancel_by_operation(console, key, role):
    assert not console.tasks[key][-1].against_cancelling
    await console.backend.cancel(key)


async def cancel_by_command(console, key, role):
    task = await console.carry_out(CancelMigration(console.id(Role, role)), step_s=0)
    assert task.phase is Phase.SUCCEEDED, task


async def cancel_outside(console, key, role):
    console.lab.run(f"cancel-migration {role}")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("cancel", [cancel_by_operation, cancel_by_command, cancel_outside])
async def test_waiting_and_running_migrations_are_cancelled(cancel):
    async with controlled(lab_with("", THIRD)) as console:
        running, waiting = await migrating(console), await migrating(console, "web03", "N3", "queued")
        for key, role in ((waiting, "web03"), (running, VM)):
            await cancel(console, key, role)
            assert (await console.end(key, step_s=0)).phase is Phase.CANCELLED
            assert (console.owner(role), console.find(Role, role).target) == ("N1", "")
        assert not console.lab.engine.transfers


async def test_a_cancellation_in_the_last_stage_is_too_late():
    async with controlled(lab_with()) as console:
        key = await migrating(console)
        while in_lab(console).migration != 3:
            console.lab.advance(0.05)
        refused = await console.carry_out(CancelMigration(console.id(Role, VM)), step_s=0)
        assert (refused.phase, refused.message) == (Phase.FAILED, say("too-late-to-cancel"))
        await console.backend.cancel(key)
        await console.until(lambda: sent(console) == [MIGRATE] * 3)
        task = await console.end(key)
        assert (task.phase, task.message) == (Phase.SUCCEEDED, say("hyperv-cancelled-too-late"))


async def test_a_machine_that_cannot_migrate_gets_no_call():
    lab = lab_with("", "node N3 memory=4g")
    lab.run("pause-vm web02")
    async with controlled(lab) as console:
        reasons = {
            CancelMigration(console.id(Role, VM)): "no-migration",
            command(console, LiveMigrate, "web02", "N1"): "invalid-state",
            command(console, LiveMigrate, to="N1"): "already-owner",
            command(console, QuickMigrate, to="N3"): "not-enough-memory",
        }
        for refused, reason in reasons.items():
            task = await console.carry_out(refused)
            assert (task.phase, task.message.code) == (Phase.FAILED, reason)
        assert sent(console) == []


async def test_a_migration_that_another_node_refuses_is_repeated_on_the_owner():
    async with controlled(lab_with()) as console:
        console.lab.commands.migrates_only_on_owner = True
        role, owner = ("web02", "N2") if console.backend.node == "N1" else (VM, "N1")
        key = await migrating(console, role, "N3")
        await console.backend.cancel(key)
        assert (await console.end(key, step_s=0)).phase is Phase.CANCELLED
        assert [node for node, _ in console.lab.commands.calls] == [console.backend.node, owner] * 2


@pytest.mark.parametrize("kind", [LiveMigrate, QuickMigrate])
async def test_a_refusal_of_the_cluster_is_final(kind):
    async with controlled(lab_with("offline=turn-off")) as console:
        console.lab.commands.refused = {MIGRATE: 5953}
        assert (await console.carry_out(command(console, kind, to="N2"))).phase is Phase.FAILED
        assert sent(console) == [MIGRATE]
        assert is_on("N1")(console)


async def test_the_offline_action_stays_save_while_the_move_may_still_begin():
    async with controlled(lab_with("offline=turn-off")) as console:
        console.lab.commands.refused = {MIGRATE: 5}
        console.lab.commands.ignored = {"Move-ClusterGroup"}
        task = await console.carry_out(command(console, QuickMigrate, to="N2"))
        assert (task.phase, codes(task.message)[-1]) == (Phase.UNKNOWN, "hyperv-offline-action-not-restored")
        assert in_lab(console).offline_action == OfflineAction.SAVE


async def test_a_migration_that_never_begins_has_an_unknown_result():
    async with controlled(lab_with()) as console:
        console.lab.commands.ignored = {MIGRATE}
        task = await console.carry_out(command(console, LiveMigrate, to="N2"))
        assert (task.phase, task.message.code) == (Phase.UNKNOWN, "windows-no-effect-yet")


async def test_a_migration_that_only_the_log_shows_fails_without_the_long_wait():
    async with controlled(lab_with(), no_effect_s=3600) as console:
        console.lab.commands.ignored = {MIGRATE}
        key = await console.begin(command(console, LiveMigrate, to="N2"))
        await console.until(lambda: sent(console))
        write_error(console, "N2", VMMS, 21125, "No switch", console.find(VirtualMachine, VM).uuid)
        task = await console.end(key, step_s=0)
        assert (task.phase, task.message.code) == (Phase.FAILED, "hyperv-migration-stayed")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("log", "code", "text", "cause"),
    [
        (AVAILABILITY, 21502, "It is using processor-specific features <b>", "hyperv-migration-processors-differ"),
        (AVAILABILITY, 21502, "Keine Verbindung. (0x8007274c)", "hyperv-migration-not-connected"),
        (AVAILABILITY, 21125, "Nicht genügend Speicher (0x8007000E)", cause_in("0x8007000E").code),
        (AVAILABILITY, 21502, "Unbekannt (0x80001234)", "hyperv-migration-reason-in-logs"),
    ],
)
async def test_a_failed_migration_has_its_cause_and_the_events_of_both_nodes(log, code, text, cause):
    async with controlled(lab_with(german=True)) as console:
        uuid = console.find(VirtualMachine, VM).uuid.upper()
        write_error(console, "N2", VMMS, 21125, "of an earlier try", uuid)
        console.lab.run(f"run 60s\nfail migration-fails {VM} percent=50")
        key = await migrating(console)
        write_error(console, "N2", VMMS, 21125, "of another machine", "web02")
        write_error(console, "N2", log, code, text, uuid)
        task = await console.end(key)
        assert (task.phase, codes(task.message)) == (Phase.FAILED, ["hyperv-migration-stayed", cause])
        shown = dict(task.message.params)["original"]
        assert f"N2 {code}: {text}" in shown
        assert "N1 21502: Fehler bei der Livemigration" in shown
        assert "of an" not in shown
        await console.until(lambda: any(entry.code == code for seen in console.observations for entry in seen.log))
        assert is_on("N1")(console)


async def test_an_earlier_cancellation_does_not_hide_a_failure():
    async with controlled(lab_with()) as console:
        key = await migrating(console)
        await cancel_by_command(console, key, VM)
        await console.end(key, step_s=0)
        console.lab.run(f"fail migration-fails {VM} percent=50")
        assert (await console.carry_out(command(console, LiveMigrate, to="N2"))).phase is Phase.FAILED


async def test_the_loss_of_the_target_is_named():
    async with controlled(lab_with()) as console:
        key = await migrating(console, to="N3")
        await console.backend.close()
        console.lab.run("fail power N3\nrun 300s")
        await console.restart()
        task = await console.end(key)
        assert (task.phase, codes(task.message)) == (Phase.FAILED, ["hyperv-migration-stayed", "node-lost"])


@pytest.mark.parametrize("kind", [LiveMigrate, QuickMigrate])
async def test_a_restart_on_the_target_is_no_migration(kind):
    async with controlled(lab_with("", "vm lost on=N3 memory=32g preferred=N3,N1")) as console:
        key = await accepted(console, kind, "lost", "N1")
        await console.backend.close()
        console.lab.run("fail power N3\nrun 400s")
        await console.restart()
        task = await console.end(key)
        assert (console.owner("lost"), console.find(Node, "N3").state) == ("N1", NodeState.DOWN)
        assert (task.phase, codes(task.message)) == (Phase.FAILED, ["hyperv-migration-restarted", "node-lost"])


async def test_a_restart_after_the_migration_does_not_undo_its_success():
    async with controlled(lab_with()) as console:
        key = await migrating(console)
        await console.backend.close()
        console.lab.run(f"settle\nreset {VM}\nrun 30s")
        await console.restart()
        assert (await console.end(key)).phase is Phase.SUCCEEDED


async def test_without_uptime_and_events_the_result_is_unknown():
    async with controlled(lab_with()) as console:
        key = await migrating(console)
        console.lab.set(failing={"machines", "Get-WsfcLog"})
        task = await console.end(key)
        assert (task.phase, task.message.code) == (Phase.UNKNOWN, "hyperv-migration-unconfirmed")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("fault", "refused", "calls"),
    [("", {MOVE: 5071}, [SET, MOVE, SET]), (f"fail start-fails {VM}.vm", {}, [SET, MOVE, SET]), ("", {SET: 5}, [SET])],
)
async def test_the_offline_action_returns_after_a_failed_move(fault, refused, calls):
    async with controlled(lab_with("offline=shut-down")) as console:
        console.lab.commands.refused = {MIGRATE: 5} | refused
        console.lab.run(fault or "run 1s")
        task = await console.carry_out(command(console, QuickMigrate, to="N2"), step_s=5)
        assert task.phase is Phase.FAILED
        assert "hyperv-offline-action-not-restored" not in codes(task.message)
        assert sent(console) == [MIGRATE, MIGRATE, *calls]
        assert in_lab(console).offline_action is OfflineAction.SHUT_DOWN


async def test_an_offline_action_that_does_not_return_is_reported():
    async with controlled(lab_with("offline=shut-down")) as console:
        console.lab.commands.refused = {MIGRATE: 5}
        key = await accepted(console, QuickMigrate, to="N2")
        console.lab.commands.refused = {SET: 5}
        task = await console.end(key)
        assert task.phase is Phase.FAILED
        assert codes(task.message)[1:3] == ["hyperv-quick-migrated", "hyperv-offline-action-not-restored"]


async def test_a_queued_migration_to_the_best_node_chooses_again_if_that_is_paused():
    async with controlled(lab_with("", THIRD)) as console:
        await migrating(console)
        key = await console.begin(LiveMigrate(console.id(Role, "web03"), shown_node=console.id(Node, "N3")))
        await console.until(lambda: console.find(Role, "web03").status == "queued" and console.tasks[key][-1].message)
        assert console.lab.engine.transfers["web03"].target == "N3"
        console.lab.run("pause N3")
        task = await console.end(key)
        assert (task.phase, console.owner("web03")) == (Phase.SUCCEEDED, "N2"), task
