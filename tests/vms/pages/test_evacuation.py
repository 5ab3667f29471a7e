"""The plan for the evacuation of a volume."""

from dataclasses import replace
from html import unescape

import pytest
from django.test import Client
from django.urls import reverse

from clusters.domain.items import ClusterInfo, Disk
from clusters.domain.values.traits import Trait
from clusters.ledger import notify
from clusters.models import Cluster, Operation
from tests.clusters.confirmation.reading import plain
from tests.support import sample_cluster
from vms.domain.hardware import Checkpoint, VirtualDisk
from vms.domain.items import VirtualMachine

PLAN = "/clusters/ams/evacuate/csv-04"
GB = 1024
READ = VirtualDisk("d", "System", "csv-04", 100 * GB, 40 * GB)
UNREAD = replace(READ, size_mb=0, used_mb=None)


def on_windows(cluster, disk, **facts):
    """Store the cluster with this disk as the only one on CSV-04, and 500 GB free on CSV-01."""
    items = {(type(item), item.id): item for item in sample_cluster.items()}
    machine = replace(items[VirtualMachine, "dc-01"], disk="csv-04", disks=(disk,), **facts)
    target = replace(items[Disk, "csv-01"], capacity_mb=900 * GB, used_mb=400 * GB)
    sample_cluster.store(
        cluster, instead=(machine, target, replace(items[ClusterInfo, "self"], traits=(Trait.WINDOWS,)))
    )


def test_the_page_requests_what_it_shows(alice: Client, cluster: Cluster) -> None:
    page = unescape(alice.get(reverse("evacuation", args=["ams", "csv-02"]) + "?volume=csv-01").content.decode())
    assert "virtual machines" in page
    action = page.partition('method="post" action="')[2].partition('"')[0]
    assert alice.post(action, {"key": "csv-02", "volume": "csv-01", "token": "t"}).status_code == 204
    assert Operation.objects.get().command["target"] == "csv-01"
    assert alice.get(reverse("evacuation", args=["ams", "gone"])).status_code == 404


def test_the_plan_has_the_sizes_read_and_promises_nothing_before(alice, cluster, monkeypatch):
    asked = []
    monkeypatch.setattr(notify, "roles_opened", lambda cluster_id, roles: asked.extend(roles))
    on_windows(cluster, UNREAD)
    page = plain(alice.get(PLAN).text)
    assert "Unknown whether the disks fit" in page
    assert "DC-01 unknown unknown depends on the sizes" in page
    assert "CSV-01 at most 500 GB free" in page
    alice.get(PLAN, headers={"X-Requested-With": "live"})
    assert asked == ["dc-01"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("facts", "line", "free"),
    [
        ({}, "DC-01 40 GB 100 GB CSV-01", "CSV-01 460 GB free"),
        ({"checkpoints": (Checkpoint("c", "c"),)}, "DC-01 at least 40 GB 100 GB CSV-01", "CSV-01 at most 460 GB free"),
    ],
)
def test_the_plan_shows_the_present_and_the_maximum_size(alice, cluster, facts, line, free):
    on_windows(cluster, READ, **facts)
    page = plain(alice.get(f"{PLAN}?volume=csv-01").text)
    assert line in page
    assert free in page


@pytest.mark.slow
def test_a_running_evacuation_is_not_offered_again(alice, cluster):
    on_windows(cluster, READ)
    assert "Start the evacuation" in alice.get(PLAN).text
    alice.post("/clusters/ams/do/evacuate-volume?kind=disk", {"key": "csv-04", "volume": "csv-03", "token": "t"})
    page = plain(alice.get(PLAN).text)
    assert "The volume is being evacuated." in page
    assert "DC-01 40 GB 100 GB CSV-03" in page
    assert "Start the evacuation" not in page
    assert "Nothing has changed yet" not in page


@pytest.mark.slow
@pytest.mark.parametrize(("disk", "size"), [(READ, "40 GB"), (UNREAD, "unknown")])
def test_the_storage_dialog_names_the_volume_the_size_and_the_target(alice, cluster, disk, size):
    on_windows(cluster, disk)
    page = alice.get("/clusters/ams/do/move-storage?kind=role&key=dc-01").text
    assert f"Move the disks (size: {size}) from CSV-04 to" in page
    assert 'data-target-name="CSV-01"' in page
    assert 'data-label="Move the storage"' in page
