"""The page that adds disks, and the dialogs of disks."""

from dataclasses import replace

import pytest
from django.test import Client

from clustermgr.backends.pacemaker.acting.other_tools import REASONS
from clusters.domain import codec
from clusters.domain.commands import AddDisk, RepairDisk, TakeDiskOffline
from clusters.domain.items import ClusterInfo, Disk, Limits
from clusters.domain.limits import ANY, name_of
from clusters.domain.states import DiskState
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from tests.support.menus import whole_menu

PAGE = "/clusters/ams/add-disk/"
SPARE = UnclusteredDisk("spare", "Cluster Disk 7", 7, 1024 * 1024, file_system="NTFS")
OLD = UnclusteredDisk("old", "<img src=x onerror=alert(1)>", 8, 500 * 1024, 7 * 1024)
CUT = UnclusteredDisk("cut", "Cluster Disk 9", 9, 500 * 1024, unreachable_from=("ams-hv02",))


@pytest.fixture
def spares(cluster: Cluster) -> Cluster:
    sample_cluster.store(cluster, instead=(SPARE, OLD, CUT))
    return cluster


def commands() -> list[object]:
    return [codec.decode(operation.command) for operation in Operation.objects.order_by("pk")]


def test_the_selected_disks_are_requested_once(alice: Client, spares: Cluster) -> None:
    assert f'hx-get="{PAGE}"' in alice.get("/clusters/ams/disks/").content.decode()
    for _click in range(2):
        answer = alice.post(PAGE, {"disk": ["spare", "old"], "token": "t"})
        assert answer.headers["Location"] == "/clusters/ams/disks/"
    assert commands() == [AddDisk("spare"), AddDisk("old")]


@pytest.mark.slow
def test_the_page_says_why_a_disk_cannot_be_added(alice: Client, bob: Client, spares: Cluster) -> None:
    page = alice.get(PAGE).content.decode()
    assert "These nodes cannot reach the disk: AMS-HV02." in page
    assert "<img src=x" not in page
    refused = alice.post(PAGE, {"disk": "cut"})
    assert (refused.status_code, Operation.objects.count()) == (409, 0)
    assert "Select at least one disk." in alice.post(PAGE).content.decode()
    assert "You have read-only access to this cluster." in bob.get(PAGE).content.decode()


def test_a_disk_outside_the_cluster_that_is_gone_is_refused(alice: Client, cluster: Cluster) -> None:
    assert "No other disks are connected to the nodes." in alice.get(PAGE).content.decode()
    assert "This object no longer exists." in alice.post(PAGE, {"disk": "spare"}).content.decode()


def test_the_dialog_names_what_stops_with_a_volume(alice: Client, cluster: Cluster) -> None:
    address = "/clusters/ams/do/take-disk-offline?kind=disk&key=csv-02"
    page = alice.get(address).content.decode()
    assert "Saved or paused, stays unavailable" in page
    send_dialog(alice, address, {"token": "t", "reason": "firmware", "accept": "storage"})
    assert commands() == [TakeDiskOffline("csv-02")]


def test_a_failed_disk_gets_one_of_the_offered_disks(alice: Client, spares: Cluster) -> None:
    disk = state_of(spares).find(Disk, "csv-01")
    assert disk
    sample_cluster.store(spares, instead=(SPARE, OLD, CUT, replace(disk, state=DiskState.FAILED)))
    address = "/clusters/ams/do/repair-disk?kind=disk&key=csv-01"
    page = alice.get(address).content.decode()
    assert '<option value="spare">Cluster Disk 7 (1.0 TB)</option>' in page
    assert 'value="old"' not in page
    alice.post(address, {"token": "t", "replacement": "spare", "foretold": ""})
    assert commands() == [RepairDisk("csv-01", "spare")]


@pytest.mark.slow
def test_a_real_cluster_says_in_words_what_it_cannot_do(alice: Client, cluster: Cluster) -> None:
    limits = Limits(ANY, refuses=tuple((name_of(kind), reason) for kind, reason in REASONS.items()))
    info = replace(state_of(cluster).cluster, traits=())
    assert isinstance(info, ClusterInfo)
    sample_cluster.store(cluster, instead=(limits, info))
    assert "Disks of Pacemaker clusters are resources of roles." in alice.get(PAGE).content.decode()
    menu = whole_menu(alice, "/clusters/ams/menu/cluster/self")
    menu += alice.get("/clusters/ams/properties/?kind=cluster&key=self").content.decode()
    for reason in (
        "Pacemaker has no core resources.",
        "name in corosync.conf",
        "Destroy this cluster with its own tools",
    ):
        assert reason in menu
