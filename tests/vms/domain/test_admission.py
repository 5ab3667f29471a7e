"""When a new virtual machine is refused before anything is created."""

from dataclasses import replace
from typing import Any

import pytest

from clusters.domain.actions import admission as actions
from clusters.domain.actions.definition import ActionContext
from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING
from clusters.domain.states import DiskState, DiskUse
from tests.support.small_cluster import VM, cluster
from vms.domain.admission import disk_size_mb, refusal, volume_for
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.items import FileType, HostOffer, StoredFile, UnclusteredMachine

FULL = Disk("vol1", "vol1", use=DiskUse.SHARED_VOLUME, capacity_mb=100_000, used_mb=90_000)
ROOMY = replace(FULL, id="vol2", name="vol2", used_mb=0)
FAILED = replace(ROOMY, id="vol3", name="vol3", state=DiskState.FAILED)
FILES = (
    StoredFile("debian.vhdx", "debian", FileType.TEMPLATE, "vol1", 2000),
    StoredFile("old.vhdx", "old", FileType.DISK, "vol1", 95_000),
    StoredFile("setup.iso", "setup", FileType.ISO, "vol1", 700),
)
OUTSIDE = UnclusteredMachine("u1", "TEST", "u1", VM, "N1")
STATE = cluster(FULL, ROOMY, FAILED, *FILES, OUTSIDE, HostOffer("N1", "N1", switches=("lan",)))
NEW = CreateMachine("new", size_mb=20_000)


@pytest.mark.parametrize(
    ("changes", "code"),
    [
        ({}, ""),
        ({"machine": " "}, "name-missing"),
        ({"machine": "web-01"}, "name-in-use"),
        ({"machine": "test"}, "name-in-use"),
        ({"cpus": 0}, "not-a-value"),
        ({"memory_mb": 90_000}, "not-enough-memory-anywhere"),
        ({"memory_mb": 90_000, "start": False}, ""),
        ({"memory_mb": 61_000, "node": "N1"}, "not-enough-memory"),
        ({"node": "N9"}, "no-such-node"),
        ({"memory_max_mb": 1024}, "memory-outside-limits"),
        ({"switch": "moon"}, "no-such-switch"),
        ({"size_mb": 0}, "disk-needs-size"),
        ({"volume": "vol1"}, "volume-too-small"),
        ({"volume": "vol3"}, "volume-not-online"),
        ({"volume": "vol9"}, "no-shared-volume"),
        ({"source": DiskSource.TEMPLATE, "image": "debian.vhdx", "size_mb": 0}, ""),
        ({"source": DiskSource.TEMPLATE, "image": "old.vhdx"}, "no-such-file"),
        ({"source": DiskSource.EXISTING, "image": "old.vhdx", "size_mb": 0}, ""),
        ({"dvd": "setup.iso"}, ""),
        ({"dvd": "debian.vhdx"}, "no-such-file"),
    ],
)
def test_a_machine_that_cannot_be_created_is_refused_with_the_cause(changes: dict[str, Any], code: str) -> None:
    command = replace(NEW, **changes)
    assert refusal(STATE, command).code == code
    assert actions.refusal(command, ActionContext(STATE)).code == code


def test_an_incomplete_machine_can_be_created_again() -> None:
    assert refusal(cluster(ROOMY, replace(OUTSIDE, config="")), replace(NEW, machine="TEST")) == NOTHING


def test_the_disk_gets_the_volume_with_most_free_space_and_the_size_of_its_image() -> None:
    copied = replace(NEW, source=DiskSource.TEMPLATE, image="debian.vhdx", size_mb=0)
    used = replace(copied, source=DiskSource.EXISTING, image="old.vhdx")
    assert [getattr(volume_for(STATE, file), "id", "") for file in (copied, used)] == ["vol2", "vol1"]
    assert [disk_size_mb(STATE, file) for file in (copied, used)] == [2000, 95_000]
