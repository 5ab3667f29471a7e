"""The search and the filters of the lists, and the export that follows them."""

import pytest

from tests.bulk.office import MACHINES, ROLES, hidden_fields, text_of
from vms.models import VirtualMachine


def listed(office, address=MACHINES, **query):
    return [row.name[-1] for row in office.client.get(address, query).context["cl"].queryset if row.name[:2] == "VM"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("text", ["VM-0001, vm-0003", "VM-0001 VM-0003", "VM-0001\r\nVM-0003\r\n", "VM-0001;VM-0003"])
def test_a_pasted_list_of_names_is_found(office, text):
    assert listed(office, q=text) == ["1", "3"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("field", ["uuid", "key"])
def test_a_hidden_identifier_is_found_only_as_a_whole(office, field):
    identifier = "5f1adc07-0000-4000-8000-0000000000db"
    VirtualMachine.objects.filter(name="VM-0002").update(**{field: identifier})
    assert listed(office, q="DC") == []
    assert listed(office, q=identifier.upper()) == ["2"]


def test_names_of_a_list_that_no_machine_has_are_named(office):
    assert "Not found: VM-0009" in office.client.get(MACHINES, {"q": "VM-0001,VM-0009"}).text


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", [MACHINES, ROLES])
def test_filters_find_tags_nodes_and_priorities(office, address):
    office.apply(office.preview("VM-0002", tags=("add", "ring-2"), priority="=0"))
    assert listed(office, address, tag="ring-2") == listed(office, address, priority="0") == ["2"]
    assert "2" in listed(office, address, node=office.machine("VM-0002").owner)
    assert listed(office, address, tag="none like it") == listed(office, address, node="nowhere") == []


def test_the_filter_of_volumes_counts_every_disk(office):
    machine = VirtualMachine.objects.get(name="VM-0002")
    first, data = machine.disks[0], machine.disk
    elsewhere = first | {"volume": "elsewhere"}
    VirtualMachine.objects.update(disk="elsewhere", disks=[elsewhere])
    VirtualMachine.objects.filter(pk=machine.pk).update(disks=[elsewhere, first])
    assert listed(office, volume=f"{machine.cluster_id}-{data}") == ["2"]


def test_deleted_machines_are_hidden(office):
    VirtualMachine.objects.filter(name="VM-0004").update(gone=True)
    assert (listed(office), listed(office, gone__exact="1")) == (["1", "2", "3"], ["4"])


def test_the_export_follows_the_search(office):
    lines = office.client.get(f"{MACHINES}export/", {"q": "0002", "unknown": "1"}).text.splitlines()
    assert lines[0].startswith("\ufeffCluster,Name,Memory,Processors,Startup priority,Offline action,Tags,Notes,")
    assert [line.split(",")[1] for line in lines[1:]] == ["VM-0002"]


@pytest.mark.slow
def test_select_all_takes_the_results_of_all_pages(office):
    office.add("B", machines=120)
    first = VirtualMachine.objects.first().pk
    form = office.client.post(MACHINES, {"action": "change-settings", "select_across": "1", "_selected_action": first})
    assert len(hidden_fields(form)["rows"].split(",")) == 124
    assert "Change settings of 124 virtual machines" in text_of(form)
