"""Where the disks of virtual machines go when they leave a volume."""

from dataclasses import replace

import pytest

from clusters.domain.actions.registry import ACTIONS, consequences
from clusters.domain.items import Disk, Item
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from tests.support.small_cluster import VM, cluster
from vms.domain.commands import MoveStorage
from vms.domain.hardware import VirtualDisk
from vms.domain.storage_plans import evacuation_plan, refusal


def volume(name: str, free_mb: int) -> Disk:
    return Disk(name, name, use=DiskUse.SHARED_VOLUME, capacity_mb=100_000, used_mb=100_000 - free_mb)


def machine(name: str, size_mb: int, used_mb: int | None = None) -> Item:
    disks = (VirtualDisk("d1", "System", "old", size_mb, used_mb), VirtualDisk("d2", "Data", "big", 500))
    return replace(VM, id=name, name=name, role=name, disk="old", disks=disks)


STATE = cluster(
    volume("old", 0), volume("big", 50_000), volume("small", 30_000),
    machine("a", 40_000), machine("b", 20_000, 5_000), machine("c", 24_000), machine("d", 30_000),
)  # fmt: skip


def test_each_machine_gets_the_volume_with_most_free_space() -> None:
    plan = evacuation_plan(STATE, "old")
    assert [(move.machine.name, move.disks, move.target) for move in plan] == [
        ("a", ("d1",), "big"), ("b", ("d1",), "small"), ("c", ("d1",), "small"), ("d", ("d1",), ""),
    ]  # fmt: skip
    assert [move.size.used_mb for move in plan] == [40_000, 5_000, 24_000, 30_000]
    assert plan[-1].refusal == say("volume-too-small", disk="big", needed_mb=30_000, free_mb=10_000)


def test_the_reason_why_disks_stay_is_known() -> None:
    alone, unknown = cluster(volume("old", 0), machine("a", 1)), Disk("new", "new", use=DiskUse.SHARED_VOLUME)
    assert [move.refusal.code for move in evacuation_plan(alone, "old")] == ["no-other-volume"]
    assert [move.refusal.code for move in evacuation_plan(STATE, "old", "gone")] == ["volume-not-online"] * 4
    assert [move.target for move in evacuation_plan(cluster(unknown, machine("a", 1)), "old")] == ["new"]


def test_a_chosen_volume_gets_all_that_fit() -> None:
    assert [move.target for move in evacuation_plan(STATE, "old", "small")] == ["", "small", "small", ""]


def test_the_action_names_the_machines_that_fit_nowhere() -> None:
    messages = consequences(ACTIONS["evacuate-volume"], STATE, [Key("disk", "old")])
    assert messages[-1] == say("machines-stay-on-volume", machines="d")


@pytest.mark.parametrize(
    ("state", "command", "code"),
    [
        (STATE, MoveStorage("a", "big"), ""),
        (STATE, MoveStorage("a", "small"), "volume-too-small"),
        (STATE, MoveStorage("a", "small", ("d2",)), ""),
        (STATE, MoveStorage("a", "gone"), "volume-not-online"),
        (STATE, MoveStorage("a", "big", ("d9",)), "no-such-disk"),
    ],
)
def test_a_move_that_cannot_work_is_refused(state: State, command: MoveStorage, code: str) -> None:
    assert refusal(state, command).code == code
