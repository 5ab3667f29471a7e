"""The behaviours F01 to F24 of docs/reference/behaviours.md, through the Windows backend."""

import pytest

from clusters.domain.commands import MoveRole, StopRole, TakeOffline
from clusters.domain.items import Disk, Node, Role, VolumeAccess
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.states import AccessState, NodeState
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import VM, accepted, codes, command, in_lab, is_on, lab_with, sent
from vms.domain.commands import AddMachine, LiveMigrate, QuickMigrate, RefreshConfiguration, SetMachine
from vms.domain.items import GuestService, OfflineAction, Power, UnclusteredMachine, VirtualMachine

pytestmark = pytest.mark.slow

MIGRATE, MOVE = "Move-ClusterVirtualMachineRole", "Move-ClusterGroup"
REFRESH = "Update-ClusterVirtualMachineConfiguration"
THIRD = "vm web03 on=N1 memory=8g"


async def shows_power(console, power, role=VM):
    await console.until(lambda: console.find(VirtualMachine, role).power is power)


async def succeeds(console, key):
    task = await console.end(key)
    assert task.phase is Phase.SUCCEEDED, task


def has_restarted(console):
    return in_lab(console).started_at != in_lab(console, "web02").started_at


def events(console):
    return [entry.code for seen in console.observations for entry in seen.log]


async def test_f01_live_migration_copies_memory_first():
    async with controlled(lab_with()) as console:
        key, target = await accepted(console, LiveMigrate, to="N2"), console.id(Node, "N2")
        await console.until(lambda: console.tasks[key][-1].message == say("hyperv-migration-preparing", target=target))
        console.lab.advance(5)
        await console.until(lambda: 0.4 < (console.tasks[key][-1].progress or 0) < 0.9)
        await console.until(lambda: console.tasks[key][-1].message == say("hyperv-migration-copying", target=target))
        role = console.find(Role, VM)
        assert (console.owner(VM), role.status, role.target) == ("N1", "live-migrating", target)
        assert console.find(VirtualMachine, VM).power is Power.RUNNING
        await succeeds(console, key)
        assert is_on("N2")(console)
        assert sent(console) == [MIGRATE]


async def test_f02_connections_survive_live_migration():
    async with controlled(lab_with()) as console:
        await succeeds(console, await accepted(console, LiveMigrate, to="N2"))
        role = console.id(Role, VM)
        assert {seen.state.find(VirtualMachine, role).power for seen in console.observations[1:]} == {Power.RUNNING}
        assert not has_restarted(console)
        assert in_lab(console).blackout_ms < 1000


async def test_f03_no_disk_changes_its_owner_on_a_shared_volume():
    async with controlled(lab_with()) as console:
        await succeeds(console, await accepted(console, LiveMigrate, to="N2"))
        await console.read_everything()
        assert console.find(Disk, "vol1").owner == console.id(Node, "N1")
        assert is_on("N2")(console)


@pytest.mark.parametrize("kind", [LiveMigrate, QuickMigrate])
async def test_f04_f09_migrations_are_planned_work_only(kind):
    async with controlled(lab_with("", "vm lost on=N3")) as console:
        console.lab.run("fail isolate N3\nrun 30s")
        await console.until(lambda: console.find(Node, "N3").state is NodeState.ISOLATED)
        task = await console.carry_out(command(console, kind, "lost", to="N1"), step_s=0)
        assert (task.phase, task.message.code, sent(console)) == (Phase.FAILED, "node-down-planned-only", [])


async def test_f05_one_live_migration_at_a_time_per_server():
    async with controlled(lab_with("", THIRD)) as console:
        first, second = (
            await accepted(console, LiveMigrate, to="N2"),
            await accepted(console, LiveMigrate, "web03", "N3"),
        )
        reason = say("migration-limit", node=console.id(Node, "N1"), limit=1, behind=console.id(Role, VM))
        await console.until(lambda: console.tasks[second][-1].message == reason)
        assert console.tasks[second][-1].phase is Phase.WAITING
        await succeeds(console, first)
        await succeeds(console, second)
        assert (console.owner(VM), console.owner("web03")) == ("N2", "N3")


async def test_f06_other_servers_migrate_at_the_same_time():
    async with controlled(lab_with(nodes=4)) as console:
        keys = await accepted(console, LiveMigrate, to="N3"), await accepted(console, LiveMigrate, "web02", "N4")
        await console.until(lambda: {console.find(Role, name).status for name in (VM, "web02")} == {"live-migrating"})
        for key in keys:
            await succeeds(console, key)
            assert Phase.WAITING not in {task.phase for task in console.tasks[key]}


async def test_f07_many_quick_migrations_at_once():
    names = (VM, "web03", "web04")
    async with controlled(lab_with("", "vm web03 web04 on=N1 memory=8g")) as console:
        keys = [await accepted(console, QuickMigrate, name, "N3") for name in names]
        await console.until(lambda: {console.find(Role, name).status for name in names} == {"quick-migrating"})
        assert {in_lab(console, name).power for name in names} == {Power.SAVING}
        for key in keys:
            await succeeds(console, key)
        assert {console.owner(name) for name in names} == {"N3"}


async def saves_and_restores(console, kind):
    key = await accepted(console, kind, to="N2")
    await shows_power(console, Power.SAVING)
    await console.until(lambda: console.find(Role, VM).information.code == "move-saving")
    assert console.owner(VM) == "N1"
    console.lab.advance(15)
    await shows_power(console, Power.RESTORING)
    await console.until(lambda: console.find(Role, VM).information.code == "move-restoring")
    assert (console.owner(VM), console.tasks[key][-1].phase) == ("N2", Phase.RUNNING)
    await succeeds(console, key)
    assert is_on("N2")(console)
    assert not has_restarted(console)


async def test_f08_quick_migration_saves_and_restores():
    async with controlled(lab_with()) as console:
        await saves_and_restores(console, QuickMigrate)
        assert sent(console) == [MIGRATE]


async def test_f10_move_saves_by_default():
    async with controlled(lab_with()) as console:
        await saves_and_restores(console, MoveRole)
        assert sent(console) == [MOVE]


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("action", "after_s", "owner"),
    [("shut-down", 100, "N1"), ("shut-down-forced", 7, "N2"), ("turn-off", 1, "N2")],
    ids=["f11", "f12", "f13"],
)
async def test_f11_f12_f13_move_stops_the_guest_by_its_offline_action(action, after_s, owner):
    async with controlled(lab_with(f"offline={action}")) as console:
        console.lab.run(f"fail guest-slow {VM} seconds=120")
        key = await accepted(console, MoveRole, to="N2")
        await shows_power(console, Power.STOPPING)
        console.lab.advance(after_s)
        await console.read_everything()
        assert (console.owner(VM), console.find(Role, VM).status) == (owner, "moving")
        await succeeds(console, key)
        assert is_on("N2")(console)
        assert has_restarted(console)


@pytest.mark.parametrize("kind", [LiveMigrate, QuickMigrate])
async def test_f14_f15_migrations_ignore_the_offline_action(kind):
    async with controlled(lab_with("offline=turn-off")) as console:
        await succeeds(console, await accepted(console, kind, to="N2"))
        assert not has_restarted(console)
        assert (sent(console), in_lab(console).offline_action) == ([MIGRATE], OfflineAction.TURN_OFF)


async def test_f16_a_crash_runs_no_offline_action():
    async with controlled(lab_with("", "vm lost on=N3 offline=save")) as console:
        before = console.find(VirtualMachine, "lost").started_at
        console.lab.run("fail power N3\nrun 300s")
        await console.until(lambda: console.owner("lost") != "N3")
        await console.read_everything()
        machine = console.find(VirtualMachine, "lost")
        assert (machine.power, machine.offline_action, sent(console)) == (Power.RUNNING, OfflineAction.SAVE, [])
        assert machine.started_at != before


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("action", "power"), [("save", Power.SAVED), ("shut-down", Power.OFF)])
async def test_f17_taking_offline_runs_the_offline_action(action, power):
    async with controlled(lab_with(f"offline={action}", f"{THIRD} offline={action}")) as console:
        await succeeds(console, await accepted(console, StopRole))
        assert console.find(VirtualMachine, VM).power is power
        resources = console.state.resources_of(console.id(Role, "web03"))
        resource = next(resource for resource in resources if resource.type == "virtual-machine")
        await succeeds(console, await console.begin(TakeOffline(resource.id)))
        await shows_power(console, power, "web03")


async def test_f18_save_is_the_default_offline_action():
    lab = lab_with()
    lab.run(f"remove {VM}")
    async with controlled(lab) as console:
        await succeeds(console, await console.begin(AddMachine(console.find(UnclusteredMachine, VM).config)))
        assert console.find(VirtualMachine, VM).offline_action is OfflineAction.SAVE
        await succeeds(console, await accepted(console, StopRole))
        assert in_lab(console).power is Power.SAVED
        assert "Set-ClusterParameter" not in [name for _, steps in lab.commands.calls for name, _ in steps]


async def test_f19_the_cluster_watches_the_machine():
    async with controlled(lab_with()) as console:
        before = console.find(VirtualMachine, VM).started_at
        console.lab.run(f"fail guest-crash {VM}\nrun 90s")
        await console.read_everything()
        assert 1069 in events(console)
        assert console.find(VirtualMachine, VM).started_at != before
        assert is_on("N1")(console)
        assert sent(console) == []


async def test_f20_the_host_cluster_leaves_a_guest_cluster_alone():
    async with controlled(lab_with("", f"guest-cluster sql nodes={VM},web02 on={VM}")) as console:
        console.lab.run("fail guest-service sql\nrun 60s")
        await console.read_everything()
        assert console.lab.engine.facts.find(GuestService, "sql").owner == "web02"
        assert is_on("N1")(console)
        assert 1069 not in events(console)
        assert not has_restarted(console)


async def test_f21_settings_changed_outside_need_a_refresh():
    async with controlled(lab_with()) as console:
        console.lab.run(f"change-outside {VM} switch=LAN2")
        task = await console.carry_out(command(console, LiveMigrate, to="N2"))
        assert (task.phase, task.message.code) == (Phase.FAILED, "hyperv-migration-stayed")
        await succeeds(console, await console.begin(command(console, RefreshConfiguration)))
        await succeeds(console, await accepted(console, LiveMigrate, to="N2"))
        assert sent(console) == [MIGRATE, REFRESH, MIGRATE]


async def test_f22_settings_changed_through_the_cluster_need_no_refresh():
    async with controlled(lab_with()) as console:
        await succeeds(console, await console.begin(command(console, SetMachine, values=(("memory_mb", "12288"),))))
        assert (console.find(Role, VM).memory_mb, in_lab(console).drift) == (12288, ())
        assert sent(console) == ["Set-VMMemory", REFRESH]
        await succeeds(console, await accepted(console, LiveMigrate, to="N2"))


async def test_f23_all_nodes_use_one_volume_at_once():
    async with controlled(lab_with()) as console:
        volume = console.id(Disk, "vol1")
        states = [access.state for access in console.state.all(VolumeAccess) if access.disk == volume]
        assert states == [AccessState.DIRECT] * 3
        machines = console.state.all(VirtualMachine)
        assert {(machine.disk, machine.power) for machine in machines} == {(volume, Power.RUNNING)}
        assert len({machine.owner for machine in machines}) == 2


async def test_f24_a_hint_where_nodes_differ_blocks_nothing():
    async with controlled(lab_with("", "node N3 hardware=older memory=32g")) as console:
        assert codes(console.state.cluster.hint) == ["nodes-differ"]
        await succeeds(console, await accepted(console, LiveMigrate, to="N3"))
