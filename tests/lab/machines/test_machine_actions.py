"""Actions on machines of the real cluster; the output of the guest proves their effect."""

import time
from collections.abc import Callable

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Observation
from clusters.domain.commands import Command, MoveRole, StartRole
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.lab.cluster.plan import VOLUME
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.test_backend import ended, until
from vms.domain.commands import (
    LiveMigrate,
    QuickMigrate,
    SaveMachine,
    SetOfflineAction,
    ShutDownMachine,
    TurnOffMachine,
)
from vms.domain.items import OfflineAction, Power, VirtualMachine

pytestmark = pytest.mark.lab

MIN_HEARTBEATS = 4


async def do(backend: Libvirt, key: str, command: Command) -> Observation:
    """Submit the command, and observe until it has succeeded."""
    began = time.monotonic()
    await backend.submit(key, command)
    seen = (await until(backend, ended(key)))[-1]
    print(f"{command}: {time.monotonic() - began:.1f} s")
    assert seen.tasks[key].phase is Phase.SUCCEEDED, seen.tasks[key]
    return seen


def has_output(guest: Guest) -> Callable[[Observation], bool]:
    """Return a condition: the guest has written some lines."""
    return lambda _: len(guest.output().lines) > MIN_HEARTBEATS


async def names(backend: Libvirt) -> dict[str, str]:
    return {node.name: node.id for node in (await backend.observe("")).state.nodes()}


def machine(seen: Observation, name: str) -> VirtualMachine:
    found = seen.state.find(VirtualMachine, name)
    assert found
    return found


def is_clean(lab: Lab) -> Callable[[Observation], bool]:
    """Return a condition: the console has removed its temporary settings."""
    return lambda _: not lab.temporary_settings()


async def test_a_quick_migration_saves_and_restores(lab: Lab, backend: Libvirt, reset_machines: dict[str, str]) -> None:
    ids, guest = await names(backend), Guest(lab, "vm1")
    await until(backend, has_output(guest))
    seen = await do(backend, "quick-1", QuickMigrate("vm1", ids["node3"]))
    assert machine(seen, "vm1").owner == ids["node3"]
    before = len(guest.output().lines)
    await until(backend, lambda _: len(guest.output().lines) > before + MIN_HEARTBEATS)
    assert guest.output().is_uninterrupted
    assert not guest.output().boots
    await until(backend, is_clean(lab))


@pytest.mark.parametrize(
    ("action", "boots", "buttons"),
    [
        (OfflineAction.SAVE, 0, 0),
        (OfflineAction.SHUT_DOWN, 1, 1),
        (OfflineAction.SHUT_DOWN_FORCED, 1, 1),
        (OfflineAction.TURN_OFF, 1, 0),
    ],
)
async def test_a_move_runs_the_offline_action(
    lab: Lab, backend: Libvirt, restored_settings: None, action: OfflineAction, boots: int, buttons: int
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm1")
    seen = await do(backend, f"set-{action}", SetOfflineAction("vm1", action))
    assert machine(seen, "vm1").offline_action is action
    lab.settle()
    assert not guest.output().boots  # a changed setting restarts nothing
    await do(backend, f"move-{action}", MoveRole("vm1", ids["node2"]))
    moved = Guest(lab, "vm1")
    await until(backend, has_output(moved))
    assert (guest.output().boots, guest.output().buttons) == (boots, buttons)
    await until(backend, is_clean(lab))


async def test_a_live_migration_ignores_the_offline_action(  # F14, F15
    lab: Lab, backend: Libvirt, restored_settings: None
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm1")
    await do(backend, "set-unused", SetOfflineAction("vm1", OfflineAction.TURN_OFF))
    await do(backend, "live-unused", LiveMigrate("vm1", ids["node2"]))
    await until(backend, is_clean(lab))
    await do(backend, "quick-unused", QuickMigrate("vm1", ids["node3"]))
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted
    assert not guest.output().boots
    await until(backend, is_clean(lab))


async def test_several_machines_can_be_quick_migrated_at_once(  # F07
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids, guests = await names(backend), [Guest(lab, name) for name in reset_machines]
    for name in reset_machines:
        await backend.submit(f"quick-{name}", QuickMigrate(name, ids["node3"]))
    for name in reset_machines:
        seen = (await until(backend, ended(f"quick-{name}")))[-1]
        assert seen.tasks[f"quick-{name}"].phase is Phase.SUCCEEDED, seen.tasks
        assert machine(seen, name).owner == ids["node3"]
    for guest in guests:
        await until(backend, has_output(guest))
        assert guest.output().is_uninterrupted
    await until(backend, is_clean(lab))


@pytest.mark.parametrize(
    ("command", "power", "boots", "buttons"),
    [
        (SaveMachine("vm2"), Power.SAVED, 0, 0),
        (ShutDownMachine("vm2"), Power.OFF, 1, 1),
        (TurnOffMachine("vm2"), Power.OFF, 1, 0),
    ],
)
async def test_a_machine_is_stopped_by_the_chosen_method_and_started(
    lab: Lab,
    backend: Libvirt,
    restored_settings: None,
    command: SaveMachine | ShutDownMachine | TurnOffMachine,
    power: Power,
    boots: int,
    buttons: int,
) -> None:
    guest = Guest(lab, "vm2")
    await until(backend, has_output(guest))
    await do(backend, f"stop-{command.name}", command)
    await until(backend, is_clean(lab))
    assert machine(await backend.observe(""), "vm2").power is power
    await do(backend, f"start-{command.name}", StartRole("vm2"))
    await until(backend, has_output(Guest(lab, "vm2")))
    assert (guest.output().boots, guest.output().buttons) == (boots, buttons)


async def test_a_restarted_console_continues_a_quick_migration(
    lab: Lab, connect: Callable[[], Libvirt], reset_machines: dict[str, str]
) -> None:
    first = connect()
    ids = await names(first)
    await first.submit("killed-quick", QuickMigrate("vm1", ids["node2"]))
    await first.close()
    second = connect()
    seen = (await until(second, ended("killed-quick")))[-1]
    assert seen.tasks["killed-quick"].phase is Phase.SUCCEEDED
    await until(second, is_clean(lab))


async def test_a_restarted_console_removes_temporary_settings(
    lab: Lab, connect: Callable[[], Libvirt], restored_settings: None
) -> None:
    first, guest = connect(), Guest(lab, "vm2")
    await until(first, has_output(guest))
    await first.submit("killed-off", TurnOffMachine("vm2"))
    await first.close()
    second = connect()
    clean = is_clean(lab)
    assert clean((await until(second, clean))[-1])
    await do(second, "killed-start", StartRole("vm2"))
    await until(second, has_output(Guest(lab, "vm2")))
    # The guest was turned off and not shut down: it received no shutdown request, and has booted again.
    assert (guest.output().boots, guest.output().buttons) == (1, 0)


@pytest.mark.parametrize(  # a folder that does not exist, and the default, which may not be shared
    "unfit", [("--set-parameter=state_dir", "--parameter-value=/nowhere"), ("--delete-parameter=state_dir",)]
)
async def test_a_quick_migration_that_cannot_save_fails(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str], unfit: tuple[str, ...]
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm1")
    folder = ("exec", "node1", "crm_resource", "--resource=vm1")
    lab.run(*folder, *unfit)
    lab.settle()
    await backend.submit("unsaved", QuickMigrate("vm1", ids["node2"]))
    seen = (await until(backend, ended("unsaved")))[-1]
    assert (seen.tasks["unsaved"].phase, seen.tasks["unsaved"].message.code) == (Phase.FAILED, "memory-not-kept")
    await until(backend, lambda _: guest.output().boots == 1)  # Pacemaker did not fence the node for it
    assert {node.state for node in seen.state.nodes()} == {NodeState.UP}
    lab.run(*folder, "--set-parameter=state_dir", f"--parameter-value={VOLUME}")
    await until(backend, is_clean(lab))
    lab.settle()
