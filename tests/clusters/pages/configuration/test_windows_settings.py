"""Settings of a real Windows cluster: pages say which are not read, and offer no change that the cluster refuses."""

import re
from dataclasses import replace

import pytest

from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.roles import enough_possible_owners
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.items import Resource, key_of
from clusters.domain.keys import Key
from clusters.ledger import notify
from clusters.models import LogEntry
from clusters.operations import services
from clusters.presenters.lists import listing
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.search.present_values import present_value
from tests.clusters.pages.details.test_windows_pages import shown
from tests.support import sample_cluster, sample_windows
from tests.support.form_fields import Fields
from tests.support.responses import text
from tests.support.sample_windows import IDS, READ_MACHINE, UNREAD_MACHINE

MACHINE = Resource("machine", "Virtual Machine DC-02", IDS[READ_MACHINE], "virtual-machine")


@pytest.fixture
def cluster(db):
    return store(services.add_cluster("ams", "hv-ams", "windows"))


def store(cluster, *items, read_only=True):
    state = sample_windows.state(read_only=read_only)
    others = [(key_of(resource), None) for resource in state.resources_of(MACHINE.role)]
    state = state.with_changes([*others, *((key_of(item), item) for item in (MACHINE, *items))])
    sample_windows.store(cluster, state, with_incident=False)
    return cluster


def test_properties_of_a_machine_say_that_possible_owners_are_not_read(alice):
    form = shown(alice, f"properties/?kind=role&key={READ_MACHINE}")
    assert "Possible owners Not read from Windows" in form
    assert "AMS-HV01 is a possible owner" in shown(alice, "properties/?kind=role&key=sofs-01")


@pytest.mark.slow_variants
@pytest.mark.parametrize("machine", [READ_MACHINE, UNREAD_MACHINE])
def test_settings_of_a_machine_say_that_monitored_services_are_not_read(alice, machine):
    assert "Monitored services Not read from Windows" in shown(alice, f"settings/{machine}")


def test_possible_nodes_of_a_machine_say_that_its_possible_owners_are_not_read(bob):
    assert "have not been read from Windows" in shown(bob, f"roles/{READ_MACHINE}?tab=where")
    assert "possible owners not read" not in shown(bob, "roles/sofs-01?tab=where")


def test_the_search_names_no_possible_owners_of_a_machine():
    state = sample_windows.state().with_changes([(key_of(MACHINE), MACHINE)])
    assert present_value(ACTIONS["set-possible-owners"], state, key_of(MACHINE)).endswith("Not read from Windows")
    assert "AMS-HV01" in present_value(ACTIONS["set-possible-owners"], state, Key("resource", IDS["data-name"]))


def test_validation_does_not_pass_possible_owners_that_are_not_read():
    (finding,) = enough_possible_owners(sample_windows.state(), sample_cluster.NOON)
    assert finding.result is ValidationVerdict.NOT_RUN
    assert Key("role", IDS[READ_MACHINE]) in finding.objects
    assert Key("role", IDS["sofs-01"]) not in finding.objects


@pytest.mark.slow
def test_a_separate_resource_monitor_is_shown(bob, cluster):
    page = f"roles/{READ_MACHINE}?tab=resources"
    assert "Resource Monitor" not in shown(bob, page)
    store(cluster, replace(MACHINE, separate_monitor=True))
    assert "(separate Resource Monitor)" in shown(bob, page)


@pytest.mark.slow
def test_sites_without_nodes_are_shown(bob, cluster):
    store(cluster, replace(sample_windows.state().cluster, empty_sites=("<i>Delft", "Utrecht")))
    assert "Sites without nodes: <i>Delft, Utrecht" in shown(bob, "placement/")


@pytest.mark.slow_variants
@pytest.mark.parametrize("read_only", [True, False])
def test_placement_disables_changes_with_the_reason(alice, cluster, read_only):
    store(cluster, read_only=read_only)
    buttons = re.findall(r'<button[^>]*"(?:Change|Remove) the [^>]*>', text(alice.get("/clusters/ams/placement/")))
    assert len(buttons) == 12  # of one rule, six nodes and two sets
    refused = 'disabled title="The console has read-only access to this cluster.'
    assert {refused in button for button in buttons} == {read_only}


def test_settings_of_a_machine_except_tags_cannot_be_applied_and_say_why(alice):
    page = text(alice.get(f"/clusters/ams/settings/{IDS[READ_MACHINE]}"))
    assert 'name="seen-notes"' in page
    assert [name for name in Fields(page).values if name.startswith("seen-")] == ["seen-tags"]
    assert "The console has read-only access to this cluster." in page


@pytest.mark.parametrize(("sort", "step"), [("node", 1), ("-node", -1)])
def test_events_are_sorted_by_the_name_of_their_node(cluster, sort, step):
    by_name = [IDS[node] for node in sample_cluster.NODES]
    assert by_name != sorted(by_name)
    LogEntry.objects.filter(node="").delete()
    nodes = list(listing.stored(cluster, ListSpec("event", sort=sort)).values_list("node", flat=True))
    assert len(set(nodes)) > 1
    assert nodes[::step] == sorted(nodes, key=by_name.index)


def test_only_the_tab_of_the_services_asks_the_guest(bob, monkeypatch):
    asked = []
    monkeypatch.setattr(notify, "role_opened", lambda cluster, role, asks_guest: asked.append(asks_guest))
    assert "Services inside" in shown(bob, f"roles/{READ_MACHINE}")
    assert "no monitored services so far" in shown(bob, f"roles/{READ_MACHINE}?tab=guests")
    assert asked == [False, True]
