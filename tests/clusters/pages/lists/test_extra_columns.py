"""Roles show their machines, and disks how full they are. An unknown value is a dash, and comes last."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.contract.backend import Reading
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.states import DiskState
from clusters.ledger import snapshots
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.ranked_objects import forget_use
from tests.support import sample_cluster
from tests.support.responses import text
from tests.support.sample_readings import SampleReadings
from vms.domain.hardware import VirtualDisk
from vms.domain.items import UNKNOWN_OFFLINE_ACTION, Power, VirtualMachine


@pytest.fixture(autouse=True)
def fresh_readings():
    forget_use()


def change(cluster, kind, **by_id):
    state = snapshots.current(cluster.pk).state
    items = (replace(state.find(kind, identity.replace("_", "-")), **values) for identity, values in by_id.items())
    sample_cluster.store(cluster, instead=tuple(items))


def rows(browser, query="", page="roles"):
    listed = browser.get(f"/clusters/ams/{page}/?{query}").context["list"]
    names = [column.name for column in KINDS[listed.kind].columns]
    return {row.id: dict(zip(names, row.cells, strict=True)) for row in listed.rows}


def test_a_row_shows_its_machine(bob, cluster):
    disks = VirtualDisk("a", "System", "csv-02"), VirtualDisk("b", "Data", "csv-01")
    values = {"ip_addresses": ("10.0.0.9", "fd00::1"), "disk": "csv-02", "disks": disks, "notes": "\nFirst\nSecond"}
    change(cluster, VirtualMachine, dc_01=values)
    cells = rows(bob)["dc-01"]
    assert (cells["address"].text, cells["address"].title) == ("10.0.0.9 +1", "10.0.0.9, fd00::1")
    assert [cells[name].text for name in ("volume", "offline-action", "notes")] == ["CSV-02 +1", "Save", "First"]


def test_what_is_unknown_is_a_dash_and_what_does_not_apply_is_empty(bob, cluster):
    unread = {"is_hardware_known": False, "warnings": (UNKNOWN_OFFLINE_ACTION,), "started_at": None, "ip_addresses": ()}
    change(cluster, VirtualMachine, dc_01=unread, dev_03={"power": Power.OFF, "started_at": timezone.now()})
    found = rows(bob)
    assert {found["dc-01"][name].text for name in ("address", "uptime", "volume", "offline-action")} == {"–"}
    stopped = [found["dev-03"][name] for name in ("processor", "uptime", "address")]
    assert [(cell.text, cell.since, cell.shows_use) for cell in stopped] == [("", None, False)] * 3


@pytest.mark.parametrize(("sort", "first"), [("address", ["dc-02", "dc-01"]), ("-address", ["dc-01", "dc-02"])])
def test_addresses_sort_as_numbers_and_unknown_ones_come_last(bob, cluster, sort, first):
    addresses = {"dc_01": {"ip_addresses": ("10.0.0.10",)}, "dc_02": {"ip_addresses": ("10.0.0.9",)}}
    change(cluster, VirtualMachine, app_prod_01={"ip_addresses": ("no address",)}, **addresses)
    assert list(rows(bob, f"sort={sort}&limit=2")) == first


def test_uptime_begins_with_the_shortest(bob, cluster):
    now = timezone.now() + timedelta(days=900)
    change(cluster, VirtualMachine, dc_01={"started_at": now}, dc_02={"started_at": now + timedelta(hours=1)})
    assert list(rows(bob, "sort=uptime&limit=2")) == ["dc-02", "dc-01"]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("age", "first"), [(0, ["erp-app-01", "dc-01"]), (60, ["app-prod-01", "app-prod-02"])])
def test_the_busiest_of_all_running_machines_comes_first_unless_the_reading_is_old(bob, cluster, age, first):
    use = {"dc-01": 40, "erp-app-01": 90, "dev-03": 99}  # the last one is off
    at = timezone.now() - timedelta(seconds=age)
    SampleReadings(cluster).record(at, {Key("role", role): Reading(cpu) for role, cpu in use.items()})
    assert list(rows(bob, "sort=processor&limit=2")) == first


def test_a_disk_that_cannot_be_read_has_no_present_use(bob, cluster):
    sizes = {"capacity_mb": 2048, "used_mb": 2048}
    change(cluster, Disk, csv_01=sizes | {"state": DiskState.FAILED}, csv_02=sizes | {"state": DiskState.ONLINE})
    found = rows(bob, "sort=in-use", "disks")
    assert next(iter(found)) == "csv-02"
    assert [found["csv-02"][name].text for name in ("in-use", "free", "capacity")] == ["100 %", "0 GB", "2 GB"]
    assert [found["csv-01"][name].text for name in ("in-use", "free", "capacity")] == ["–", "–", "2 GB"]


def test_files_keep_their_columns_in_any_order_of_the_rows(bob):
    def heads(kind, sort):
        return text(bob.get(f"/clusters/ams/sheets/{kind}.csv?sort={sort}")).lstrip("\ufeff").splitlines()[0]

    assert heads("role", "processor").startswith("Name,Status,Type,Owner Node,Priority,Memory,Information,Tags")
    assert heads("disk", "free").startswith("Name,Status,Assigned To,Owner Node,Space,Information,Disk Number")


def test_the_inventory_columns_sort_and_count_nothing_unknown(bob, cluster):
    disks = VirtualDisk("a", "System", size_mb=900 * 1024), VirtualDisk("b", "Data", size_mb=512)
    known = {"guest_os": "Debian 13", "cpus": 96, "disks": disks, "checkpoints": ()}
    partly = {"guest_os": "", "cpus": None, "disks": (disks[0], VirtualDisk("c", "Logs"))}
    change(cluster, VirtualMachine, dc_01=known, dc_02=partly, ca_01={"is_hardware_known": False})
    found = rows(bob)
    names = ("guest-system", "processors", "disk-size", "checkpoints")
    assert [found["dc-01"][name].text for name in names] == ["Debian 13", "96", "900.5 GB", "0"]
    assert [found["dc-02"][name].text for name in names[:3]] == ["–"] * 3
    assert found["ca-01"]["checkpoints"].text == "–"
    assert list(rows(bob, "sort=processors&limit=1")) == ["dc-01"]
