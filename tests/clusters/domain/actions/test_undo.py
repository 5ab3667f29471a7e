"""Undoing an operation: only where that interrupts no service."""

from dataclasses import replace

import pytest

from clusters.domain.commands import (
    Command,
    Failback,
    MoveDisk,
    MoveRole,
    PauseNode,
    ResumeNode,
    SetCluster,
    SetDisk,
    SetNode,
    SetResource,
    SetRole,
    StartRole,
    StopRole,
)
from clusters.domain.items import ClusterInfo, Disk, Item, Node, Resource, Role
from clusters.domain.requests.undo import undo_command
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from vms.domain.commands import (
    LiveMigrate,
    PauseMachine,
    QuickMigrate,
    RenameCheckpoint,
    ResumeMachine,
    SetMachine,
    SetOfflineAction,
    TurnOffMachine,
)
from vms.domain.hardware import Checkpoint, NewDisk
from vms.domain.items import OfflineAction, VirtualMachine

N1 = Node("n1", "N1")
N2 = Node("n2", "N2", paused=True)
WEB = Role("web", "WEB", owner="n1", priority=2000, preferred_owners=("n1", "n2"), failback=True)
VM = VirtualMachine(
    "web", "WEB", "web", owner="n1", memory_mb=4096, offline_action=OfflineAction.SAVE, tags=("shop", "test"),
    checkpoints=(Checkpoint("c1", "old"),),
)  # fmt: skip
DISK = Disk("csv", "CSV", use=DiskUse.SHARED_VOLUME, owner="n1")
STAGE = State.of([N1, N2, WEB, VM, DISK, Resource("res", "RES", "web"), Disk("d", "D", use=DiskUse.ROLE, owner="n1")])


def undo(command: Command, *items: Item) -> Command | None:
    return undo_command(
        command, State.of([*(item for item in STAGE.values() if item.id not in {i.id for i in items}), *items])
    )


@pytest.mark.parametrize(
    ("command", "undone"),
    [
        (LiveMigrate("web", "n2"), LiveMigrate("web", "n1")),
        (LiveMigrate("web"), LiveMigrate("web", "n1")),
        (PauseNode("n1", drain=False), ResumeNode("n1", Failback.NONE)),
        (ResumeNode("n2", Failback.NONE), PauseNode("n2", drain=False)),
        (ResumeNode("n2", Failback.IMMEDIATE), PauseNode("n2", drain=False)),
        (SetRole("web", (("priority", "3000"),)), SetRole("web", (("priority", "2000"),))),
        (SetRole("web", (("preferred_owners", ""),)), SetRole("web", (("preferred_owners", "n1,n2"),))),
        (SetRole("web", (("failover_threshold", "3"),)), SetRole("web", (("failover_threshold", ""),))),
        (SetRole("web", (("failback", "off"),)), SetRole("web", (("failback", "on"),))),
        (SetResource("res", (("possible_owners", "n1"),)), SetResource("res", (("possible_owners", "all"),))),
        (SetOfflineAction("web", OfflineAction.TURN_OFF), SetOfflineAction("web", OfflineAction.SAVE)),
        (SetMachine("web", (("memory_mb", "8192"),)), SetMachine("web", (("memory_mb", "4096"),))),
        (
            SetMachine("web", (("priority", "3000"), ("tags", "new"), ("cpus", "8"))),
            SetMachine("web", (("priority", "2000"), ("tags", "shop,test"), ("cpus", "1"))),
        ),
        (SetMachine("web", new_disks=(NewDisk("Logs", 1024),)), None),
        (RenameCheckpoint("web", "c1", "new"), RenameCheckpoint("web", "c1", "old")),
        (PauseMachine("web"), ResumeMachine("web")),
        (MoveDisk("csv", "n2"), MoveDisk("csv", "n1")),
        (SetDisk("csv", (("redirected", "on"),)), SetDisk("csv", (("redirected", "off"),))),
    ],
)
def test_the_undo_command_restores_the_earlier_value(command: Command, undone: Command) -> None:
    assert undo(command) == undone


@pytest.mark.parametrize(
    "command",
    [
        StopRole("web"), StartRole("web"), MoveRole("web", "n2"), QuickMigrate("web", "n2"), TurnOffMachine("web"),
        PauseNode("n1", drain=True), SetNode("n1", (("assigned_vote", "0"),)), MoveDisk("d", "n2"),
        SetDisk("csv", (("maintenance", "on"),)), SetDisk("csv", (("shared", "off"),)),
    ],
)  # fmt: skip
def test_an_operation_that_interrupts_service_cannot_be_undone(command: Command) -> None:
    assert undo(command) is None


def test_a_resume_with_failback_cannot_be_undone() -> None:
    assert undo(ResumeNode("n2", Failback.IMMEDIATE), replace(WEB, home="n2")) is None


def test_an_operation_without_a_change_cannot_be_undone() -> None:
    assert undo(SetRole("web", (("priority", "2000"),))) is None
    assert undo(PauseNode("n2", drain=False)) is None


def test_an_operation_on_a_removed_object_cannot_be_undone() -> None:
    assert undo_command(SetRole("nobody", (("priority", "0"),)), STAGE) is None


def test_only_the_balancer_among_the_properties_of_a_cluster_can_be_undone() -> None:
    info = ClusterInfo("self", "C", properties=(("AutoBalancerMode", "0"), ("SameSubnetDelay", "1000")))
    automatic = SetCluster((("AutoBalancerMode", "2"),))
    assert undo(automatic, info) == SetCluster((("AutoBalancerMode", "0"),))
    assert undo(SetCluster((*automatic.values, ("SameSubnetDelay", "500"))), info) is None
