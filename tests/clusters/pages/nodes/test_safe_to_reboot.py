"""Whether a node is safe to reboot: each condition is checked and shown."""

from dataclasses import replace

import pytest
from django.test import Client

from clusters.domain.items import Disk, Item, Node, Resource, Role, VolumeAccess
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskState, DrainState, RoleState
from clusters.ledger import snapshots
from clusters.models import Cluster
from clusters.presenters.details.details import find_subject
from clusters.presenters.details.draining import draining
from tests.support import sample_cluster

NODE = "ams-hv03"
DRAINED = Node(NODE, "AMS-HV03", paused=True, drain=DrainState.DRAINED, drain_done=16, drain_total=16)


@pytest.fixture
def drained(cluster: Cluster) -> Cluster:
    """The sample cluster, with AMS-HV03 drained."""
    sample_cluster.store(cluster, instead=tuple(_drained_items(snapshots.current(cluster.pk).state)))
    return cluster


def test_a_node_that_is_safe_to_reboot_shows_each_condition(drained: Cluster, alice: Client) -> None:
    page = alice.get(f"/clusters/ams/nodes/{NODE}").content.decode()
    assert "Why a reboot is safe" in page
    assert set(_conditions(drained)) >= {"Node", "Roles", "Disks", "Quorum", "Storage"}
    assert "While this node is away, the quorum survives 2 more failures." in page


def test_a_node_that_owns_a_disk_is_not_safe_to_reboot(drained: Cluster) -> None:
    disk = next(iter(snapshots.current(drained.pk).state.all(Disk)))
    _replace_items(drained, replace(disk, owner=NODE))
    assert _conditions(drained)["Disks"] == f"The node still owns {disk.name}."


def test_the_last_node_of_a_clone_is_not_safe_to_reboot(drained: Cluster, alice: Client) -> None:
    instance = Resource("proxy:0", "proxy", "proxy", owner=NODE, possible_owners=(NODE,))
    _replace_items(drained, Role("proxy", "proxy-clone", state=RoleState.ONLINE), instance)
    assert "proxy-clone" in _conditions(drained)["Roles"]
    assert "SAFE TO REBOOT" not in alice.get(f"/clusters/ams/nodes/{NODE}").content.decode()


def test_a_node_that_the_quorum_needs_is_not_safe_to_reboot(drained: Cluster, alice: Client) -> None:
    info = snapshots.current(drained.pk).state.cluster
    _replace_items(drained, replace(info, traits=(), votes_present=2, votes_needed=2))
    page = alice.get(f"/clusters/ams/nodes/{NODE}").content.decode()
    assert "SAFE TO REBOOT" not in page
    assert "The cluster would stop: only " in page


def test_a_node_is_not_safe_to_reboot_with_an_unknown_quorum(drained: Cluster) -> None:
    info = snapshots.current(drained.pk).state.cluster
    _replace_items(drained, replace(info, has_quorum=None))
    assert _conditions(drained)["Quorum"].startswith("The cluster does not report whether it has quorum. If this")


def test_the_only_node_that_reaches_a_volume_is_not_safe_to_reboot(drained: Cluster, alice: Client) -> None:
    state = snapshots.current(drained.pk).state
    volume = "csv-02"  # which the machines use
    others = [access for access in state.all(VolumeAccess) if access.disk == volume and access.node != NODE]
    _replace_items(drained, *(replace(other, state=AccessState.UNAVAILABLE) for other in others))
    assert _conditions(drained)["Storage"].startswith("No remaining node has a path to CSV-02. ")
    assert "SAFE TO REBOOT" not in alice.get(f"/clusters/ams/nodes/{NODE}").content.decode()


def test_a_volume_that_a_user_took_offline_does_not_prevent_a_reboot(drained: Cluster) -> None:
    state = snapshots.current(drained.pk).state
    volume = state.all(Disk)[0]
    accesses = [access for access in state.all(VolumeAccess) if access.disk == volume.id]
    offline = replace(volume, state=DiskState.OFFLINE)
    _replace_items(drained, offline, *(replace(access, state=AccessState.UNAVAILABLE) for access in accesses))
    assert _conditions(drained)["Storage"].startswith(f"Not in the normal state: {volume.name}")


def test_a_volume_whose_access_is_paused_has_unknown_paths(drained: Cluster) -> None:
    state = snapshots.current(drained.pk).state
    volume = state.all(Disk)[0]
    accesses = [access for access in state.all(VolumeAccess) if access.disk == volume.id]
    _replace_items(drained, *(replace(access, state=AccessState.PAUSED) for access in accesses))
    assert _conditions(drained)["Storage"].startswith(f"It is unknown which nodes reach {volume.name}.")


def _drained_items(state: State) -> list[Item]:
    roles = [role for role in state.all(Role) if NODE in (role.owner, role.target)]
    moved = [replace(role, owner="ams-hv01", target="", home=NODE) for role in roles]
    disks = [replace(disk, owner="ams-hv01") for disk in state.all(Disk) if disk.owner == NODE]
    return [DRAINED, *moved, *disks]


def _replace_items(cluster: Cluster, *items: Item) -> None:
    """Replace some objects of the cluster with the drained node."""
    state = snapshots.current(cluster.pk).state
    sample_cluster.store(cluster, instead=(*state.values(), *items))


def _conditions(cluster: Cluster) -> dict[str, str]:
    about = find_subject(cluster, "node", NODE)
    assert about is not None
    shown = draining(about)
    assert shown is not None
    return {check.mark.word: check.text for check in shown.checks}
