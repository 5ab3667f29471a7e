"""Whether a virtual machine fits on the nodes and volumes of a cluster."""

from dataclasses import replace

import pytest

from clusters.domain.items import Disk, Role
from clusters.domain.messages import NOTHING
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, RoleType
from tests.support.small_cluster import N2, N3, WEB, cluster
from vms.domain import sizing

NEW = Role("new", "NEW", RoleType.VIRTUAL_MACHINE, memory_mb=8_000)


def test_a_new_machine_goes_to_the_node_with_most_free_memory() -> None:
    fit = sizing.fit(cluster(), NEW)
    assert (fit.node, fit.refusal, fit.count, fit.stranded) == ("N2", NOTHING, 3, 0)
    assert [(room.before_mb, room.after_mb) for room in fit.rooms] == [(4_000, 4_000), (0, 8_000), (0, 0)]


def test_a_machine_that_is_too_large_fits_nowhere() -> None:
    fit = sizing.fit(cluster(), replace(NEW, memory_mb=65_000))
    assert (fit.node, fit.refusal.code, fit.count) == ("", "not-enough-memory-anywhere", 0)


def test_the_requested_node_is_checked_although_others_are_better() -> None:
    assert sizing.fit(cluster(), NEW, "N1").node == "N1"
    full = sizing.fit(cluster(), replace(NEW, memory_mb=62_000), "N1")
    assert (full.node, full.refusal.code, full.count) == ("", "not-enough-memory", 2)


def test_roles_that_could_not_restart_after_the_loss_of_a_node_are_counted() -> None:
    state = cluster(replace(N2, paused=True), replace(N3, paused=True))
    assert sizing.fit(state, NEW).stranded == 3  # all that would then run on the only node


def test_the_present_memory_of_a_machine_counts_as_free() -> None:
    assert sizing.fit(cluster(), replace(WEB, memory_mb=64_000), "N1").node == "N1"


def test_only_online_shared_volumes_hold_new_disks() -> None:
    volumes = [
        Disk("small", "Small", use=DiskUse.SHARED_VOLUME, capacity_mb=100, used_mb=60),
        Disk("large", "Large", use=DiskUse.SHARED_VOLUME, capacity_mb=100, used_mb=50),
        Disk("failed", "Failed", DiskState.FAILED, DiskUse.SHARED_VOLUME, capacity_mb=900),
        Disk("witness", "Witness", use=DiskUse.WITNESS, capacity_mb=900),
    ]
    assert [volume.id for volume in sizing.shared_volumes(cluster(*volumes))] == ["large", "small"]
    assert sizing.volume_refusal(volumes[0], 40) == NOTHING
    assert sizing.volume_refusal(volumes[0], 41).code == "volume-too-small"
    assert sizing.volume_refusal(None, 1).code == "no-shared-volume"


@pytest.mark.parametrize(
    ("name", "free"),
    [("NEW", "NEW"), ("web-01", "web-02"), ("FILES", "FILES-2"), ("WEB-09", "WEB-09"), ("web", "web-2")],
)
def test_a_name_in_use_gets_the_next_free_number(name: str, free: str) -> None:
    state: State = cluster()
    assert sizing.free_name(state, name) == free
