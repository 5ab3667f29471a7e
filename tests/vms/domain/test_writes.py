"""Commands that write much get no yes if their volume may become full."""

from dataclasses import replace

import pytest

from clusters.domain.commands import StopRole
from clusters.domain.items import Disk
from clusters.domain.states import DiskUse
from clusters.domain.verdicts.of_commands import verdict_on
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, PACEMAKER, cluster, outside
from vms.domain import commands
from vms.domain.hardware import Checkpoint, NewDisk, VirtualDisk

DISK = VirtualDisk("d", "System", "vol", size_mb=400 * GB, used_mb=200 * GB)
WEB = replace(MACHINE, disks=(DISK,), checkpoints=(Checkpoint("c", "old", size_mb=250 * GB),))
MERGE = commands.DeleteCheckpoint("web", "c")
ADD_DISK = commands.SetMachine("web", (), new_disks=(NewDisk("Data", 200 * GB),))


def verdict(free_gb, *requested, also=()):
    volume = Disk("vol", "vol", use=DiskUse.SHARED_VOLUME, capacity_mb=1000 * GB, used_mb=(1000 - free_gb) * GB)
    return verdict_on(cluster(volume, WEB, *also), requested)


@pytest.mark.parametrize(
    ("command", "too_little_gb", "enough_gb"),
    [
        (MERGE, 199, 201),
        (commands.CreateCheckpoint("web"), 99, 101),
        (commands.ApplyCheckpoint("web", "c", "before"), 99, 101),
        (commands.SaveMachine("web"), 7, 9),
        (commands.QuickMigrate("web"), 7, 9),
        (StopRole("web"), 7, 9),
        (ADD_DISK, 199, 201),
    ],
)
def test_a_command_needs_room_for_what_it_writes(command, too_little_gb, enough_gb):
    (doubt,) = verdict(too_little_gb, command).missing
    assert (doubt.message.code, dict(doubt.message.params)["free_mb"]) == ("volume-may-fill", str(too_little_gb * GB))
    assert verdict(enough_gb, command).is_yes


def test_the_commands_of_a_request_must_fit_together():
    assert [verdict(300, *asked).answer for asked in ([MERGE], [ADD_DISK], [MERGE, ADD_DISK])] == [
        "yes",
        "yes",
        "unknown",
    ]


def test_an_unknown_amount_matters_only_on_a_nearly_full_volume():
    unread = replace(WEB, disks=(replace(DISK, size_mb=0),))
    assert [verdict(free_gb, MERGE, also=[unread]).answer for free_gb in (50, 500)] == ["unknown", "yes"]


def test_a_command_that_writes_nothing_needs_no_room():
    assert verdict(1, commands.TurnOffMachine("web")).is_yes
    assert verdict(1, MERGE, also=[PACEMAKER]).is_yes


def test_a_new_role_with_a_local_disk_gets_a_remark():
    local = outside("lab", "N1", disks=(VirtualDisk("d", "d", path="D:\\lab.vhdx"),))
    (remark,) = verdict(500, commands.AddMachine("lab"), also=[local]).remarks
    assert remark.code == "added-machine-may-not-fail-over"
    assert not verdict(500, commands.AddMachine("lab"), also=[outside("lab", "N1")]).remarks
