"""The pages of a real Windows cluster show names instead of ids, and unknown values as unknown."""

import re
from dataclasses import replace
from html import unescape

import pytest
from django.urls import reverse

from clustermgr.bulk.domain.planning import Selected
from clustermgr.bulk.presenters.settings_sheet import sheet
from clustermgr.walls.models import Wall
from clusters.domain.items import Network, key_of
from clusters.domain.keys import Key
from clusters.ledger import snapshots
from clusters.models import LogEntry
from clusters.operations import services
from clusters.presenters.words.events import event_text
from clusters.presenters.words.names import names_of
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, address
from tests.support import sample_windows
from tests.support.responses import text
from tests.support.sample_windows import IDS, READ_MACHINE, UNREAD_MACHINE, UNREAD_NODE

GUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}")
SAMPLE_ID = re.compile(r"(dc|csv|ams-hv|app-prod)-?0\d|sofs-01|\b(data|second)\b")
WITH_UNKNOWN_VALUES = (
    f"roles/{UNREAD_MACHINE}", f"roles/{UNREAD_MACHINE}?tab=where", f"roles/{UNREAD_MACHINE}?tab=checkpoints",
    f"settings/{UNREAD_MACHINE}", f"nodes/{UNREAD_NODE}", f"node-answers/?key={UNREAD_MACHINE}", "disks/?sel=csv-01",
    "disks/?sel=data", "roles/?sort=memory", "nodes/?sort=cpus", "disks/?sort=capacity", "sheets/disk.csv",
    "roles/sofs-01?tab=resources", "dependencies/sofs-01", "do/change-start-set?kind=set&key=second",
    "disks/?sel=second", "events/?about=role/second",
)  # fmt: skip


@pytest.fixture
def cluster(db):
    cluster = services.add_cluster("ams", "hv-ams", "windows")
    sample_windows.store(cluster, sample_windows.state())
    return cluster


def shown(browser, path):
    """Return the visible text of a page, whose address has the ids of the sample cluster."""
    path = SAMPLE_ID.sub(lambda found: IDS[found[0]], path if path.startswith("/") else f"/clusters/ams/{path}")
    page = re.sub(r"<script.*?</script>", "", text(browser.get(path)), flags=re.DOTALL)
    labels = re.findall(r'(?:aria-label|title|name="providers"[^>]* value)="([^"]*)"', page)
    return " ".join(unescape(" ".join([re.sub(r"<[^>]*>", " ", page), *labels])).split())


@pytest.mark.thorough
def test_no_page_fails_or_shows_an_id(alice):
    Wall.objects.create(name="Room", slug="room")
    paths = [*map(address, CLUSTER_ADDRESSES), *WITH_UNKNOWN_VALUES, "/", "/handover/", "/wall/room/", "/find/?q=csv"]
    assert [path for path in paths if GUID.search(shown(alice, path))] == []


def test_unknown_values_are_stored(cluster):
    snapshots._snapshots.clear()
    assert dict(snapshots.current(cluster.pk).state) == dict(sample_windows.state())


@pytest.mark.slow
def test_the_version_is_named_and_an_unknown_one_is_explained(bob):
    assert "Windows Server build 27000 · real" in shown(bob, "/")
    assert "does not know build 27000 of Windows Server, and applies the rules of Windows Server 2025" in shown(bob, "")


def test_lists_say_what_is_unknown(bob):
    assert "AMS-HV05,Up,1,1,unknown,unknown" in shown(bob, "sheets/node.csv")
    disks = shown(bob, "sheets/disk.csv")
    assert "CSV-01,Offline,Cluster Shared Volume,AMS-HV02,unknown" in disks
    assert 'Data,Online,SOFS-01,AMS-HV02,"10 GB, use unknown"' in disks


@pytest.mark.slow
def test_nothing_promises_enough_memory(alice):
    assert "Enough memory" not in shown(alice, "")
    assert "Memory unknown" in shown(alice, "nodes/?view=board")
    assert "The free memory of AMS-HV05 is unknown." in shown(alice, "machines/new/")
    assert "AMS-HV05 may fit" in shown(alice, f"roles/{READ_MACHINE}?tab=where")


@pytest.mark.slow
def test_a_machine_that_was_not_read_claims_nothing(alice, cluster):
    summary = shown(alice, f"roles/{UNREAD_MACHINE}")
    assert all(f"{fact} unknown" in summary for fact in ("Memory", "Processors", "Integration services"))
    assert "The checkpoints have not been read" in shown(alice, f"roles/{UNREAD_MACHINE}?tab=checkpoints")
    settings = shown(alice, f"settings/{UNREAD_MACHINE}")
    assert all(f"{setting} unknown" in settings for setting in ("Secure Boot", "Boot order", "DVD drive", "Maximum"))
    assert "Memory and processors unknown" in settings
    assert re.search("Protected network[^.]* Not read from Windows", settings)
    _headings, row = sheet("vm", {cluster: [Selected(IDS[UNREAD_MACHINE], UNREAD_MACHINE)]})
    assert row[2:4] == ["", ""]


def test_a_machine_shows_what_hyper_v_reports(bob):
    summary = shown(bob, f"roles/{READ_MACHINE}")
    facts = (
        "Computer name dc-02.contoso.com", "IP address 10.1.0.53", "Integration services OK (disabled: VSS)",
        "TPM On", "Processor compatibility On", "Automatic start delay 2 min", "Production (Trunk) 00:15:5D:01:02:03",
        "The guest does not respond to a shutdown.", "have not been read from its node",
        "Integration services version 6.3.9600.16384",
    )  # fmt: skip
    assert [fact for fact in facts if fact not in summary] == []
    checkpoints = shown(bob, f"roles/{READ_MACHINE}?tab=checkpoints")
    assert "Disks, possibly memory" in checkpoints
    assert "together" not in checkpoints


def test_quorum_is_shown_with_the_reason_why_it_cannot_be_changed(alice):
    page = shown(alice, "quorum/")
    assert "The console has read-only access to this cluster." in page
    assert "Cloud witness" in page
    assert "Voting nodes AMS-HV01, AMS-HV02" in page
    assert alice.post(reverse("quorum", args=["ams"])).status_code == 409


def test_quorum_can_be_configured_if_the_cluster_accepts_it(alice, cluster):
    sample_windows.store(cluster, sample_windows.state(read_only=False), with_incident=False)
    page = shown(alice, "quorum/")
    assert "Use recommended settings" in page
    assert "simulated" not in page


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", ["network-settings/", "placement/"])
def test_settings_say_why_they_cannot_be_changed(alice, page):
    assert "The console has read-only access to this cluster." in shown(alice, page)


@pytest.mark.slow
def test_an_automatic_metric_is_the_one_that_windows_reports(alice, cluster):
    state = sample_windows.state()
    network = replace(state.find(Network, IDS["net-1"]), metric=70240)
    sample_windows.store(cluster, state.with_changes([(key_of(network), network)]), with_incident=False)
    assert "Automatic (70240)" in shown(alice, "network-settings/")


def test_events_are_found_by_names_and_not_by_parts_of_ids(bob):
    assert "1135" in shown(bob, "sheets/event.csv?q=hv04")
    assert "5121" in shown(bob, "sheets/event.csv?q=CSV-03")
    assert "5121" not in shown(bob, f"sheets/event.csv?q={IDS['csv-03'][:8]}")


def test_a_figure_in_an_event_is_not_taken_for_a_node():
    entry = LogEntry(code=4242, params=[("count", "1"), ("node", "1")])
    assert event_text(entry, names_of(sample_windows.state())) == "count 1, node AMS-HV06"


def test_names_follow_the_state():
    state = sample_windows.state()
    role = Key("role", IDS[READ_MACHINE])
    assert names_of(state).get(role.id) == "DC-02"
    assert names_of(state.with_changes([(role, None)])).get(role.id, "gone") == "gone"
