"""The page with the settings of a virtual machine."""

from collections.abc import Mapping
from dataclasses import replace
from html import unescape
from html.parser import HTMLParser

import pytest
from django.test import Client
from django.urls import reverse

from clusters.domain import codec
from clusters.domain.values.traits import Trait
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import VirtualMachine

PAGE = reverse("machine-settings", args=["ams", "dc-02"])
CHANGES = reverse("machine-changes", args=["ams", "dc-02"])


class Fields(HTMLParser):
    """The values that a browser would send for an unchanged form."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.values: dict[str, list[str]] = {}
        self._open = ""
        self.feed(page)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        found = {name: value or "" for name, value in attrs}
        if tag == "input" and "name" in found and (found.get("type") != "checkbox" or "checked" in found):
            self.values.setdefault(found["name"], []).append(
                found.get("value", "on" if found.get("type") == "checkbox" else "")
            )
        elif tag in ("select", "textarea"):
            self._open = found["name"]
        elif tag == "option" and "selected" in found:
            self.values[self._open] = [found["value"]]

    def handle_data(self, data: str) -> None:
        if self._open in ("notes",) and self._open not in self.values:
            self.values[self._open] = [data.removeprefix("\n")]


@pytest.fixture
def machine(cluster: Cluster) -> VirtualMachine:
    """DC-02 with two disks and an adapter."""
    vm = state_of(cluster).find(VirtualMachine, "dc-02")
    assert vm
    disks = (
        VirtualDisk("d1", "System", "csv-02", 81920, 4096),
        VirtualDisk("d2", "Data", "csv-02", 1024),
        VirtualDisk("d3", "Old", "csv-02"),
    )
    changed = replace(
        vm, disks=disks, adapters=(NetworkAdapter("n1", "LAN"),), tags=("old", "site 2"), notes="First\nSecond"
    )
    sample_cluster.store(cluster, instead=(changed,))
    return changed


def shown(client: Client) -> dict[str, list[str]]:
    return Fields(client.get(PAGE).content.decode()).values


def requested() -> SetMachine:
    command = codec.decode(Operation.objects.get().command)
    assert isinstance(command, SetMachine)
    return command


@pytest.mark.usefixtures("machine")
def test_an_unchanged_form_changes_nothing(alice: Client) -> None:
    assert alice.post(PAGE, shown(alice)).status_code == 302
    assert not Operation.objects.exists()


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_all_changes_are_one_command(alice: Client) -> None:
    changes: Mapping[str, list[str]] = {
        "memory": ["24"], "cpus": ["8"], "tags": ["new,  site 2, new"], "boot": ["dvd", "disk", "network"],
        "size-d2": ["2 GB"], "detach-d3": ["on"], "new_disk": ["Logs"], "new_size": ["5"], "switch-n1": [""],
        "new_adapter": [""], "notes": ["One\r\nTwo"],
    }  # fmt: skip
    assert alice.post(PAGE, shown(alice) | changes).status_code == 302
    assert requested() == SetMachine(
        "dc-02",
        (
            ("memory_mb", "24576"),
            ("cpus", "8"),
            ("boot_order", "dvd,disk,network"),
            ("tags", "new,site 2"),
            ("notes", "One\nTwo"),
        ),
        new_disks=(NewDisk("Logs", 5120),),
        sizes_mb=(("d2", "2048"),),
        detached_disks=("d3",),
        new_adapters=(NetworkAdapter("net1"),),
        switches=(("n1", ""),),
    )


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_the_summary_says_when_each_change_is_applied(alice: Client) -> None:
    entered = shown(alice) | {"memory": ["24"], "cpus": ["8"], "size-d2": ["3"]}
    page = unescape(alice.post(CHANGES, entered).content.decode())
    at_once, _, later = page.partition("Applied at the next start")
    assert "16 GB → 24 GB" in at_once
    assert "1 GB → 3 GB" in at_once
    assert "4 → 8" in later
    assert "3 changes" in later


@pytest.mark.usefixtures("machine")
def test_the_summary_says_what_the_cluster_would_refuse(alice: Client) -> None:
    page = unescape(alice.post(CHANGES, shown(alice) | {"detach-d1": ["on"]}).content.decode())
    assert "System" in page.partition('id="change-count"')[2].partition("</span>")[0]


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"size-d1": ["79"]}, "A disk can grow but not shrink."),
        ({"memory": ["lots"]}, "Enter an amount such as 8 GB."),
        ({"new_disk": ["Logs"]}, "Enter the size of the new disk."),
        ({"new_size": ["20 GB"]}, "Enter the name of the new disk."),
        ({"dynamic": ["on"], "minimum": ["17"]}, "The minimum cannot be more than the memory at the start."),
    ],
)
def test_wrong_input_is_explained(alice: Client, changes: dict[str, list[str]], message: str) -> None:
    page = alice.post(PAGE, shown(alice) | changes)
    assert page.status_code == 422
    assert message in unescape(page.content.decode())
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_changes_of_two_people_are_not_mixed(alice: Client, cluster: Cluster, machine: VirtualMachine) -> None:
    opened = shown(alice)
    sample_cluster.store(cluster, instead=(replace(machine, cpus=16, notes="Theirs"),))
    alice.post(PAGE, opened | {"tags": ["mine"]})
    assert requested().values == (("tags", "mine"),)  # and not the old number of processors
    Operation.objects.all().delete()

    page = alice.post(PAGE, opened | {"cpus": ["8"]})
    assert "Somebody else has changed this to 16." in unescape(page.content.decode())
    again = Fields(page.content.decode()).values
    assert alice.post(PAGE, again).status_code == 302
    assert requested().values == (("cpus", "8"),)


@pytest.mark.slow
def test_a_stored_change_can_be_cancelled(alice: Client, cluster: Cluster, machine: VirtualMachine) -> None:
    sample_cluster.store(cluster, instead=(replace(machine, pending=(("cpus", "8"),)),))
    entered = shown(alice)
    assert entered["cpus"] == ["8"]
    alice.post(PAGE, entered | {"cpus": ["4"]})
    assert requested().values == (("cpus", "4"),)


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["seen-memory", "seen-boot", "seen-priority", "seen-offline_action"])
def test_a_damaged_hidden_field_is_ignored(alice: Client, machine: VirtualMachine, name: str) -> None:
    values = Fields(alice.get(PAGE).content.decode()).values
    assert alice.post(CHANGES, {**values, name: "²"}).status_code == 200


def test_a_simulated_machine_gets_another_name(alice: Client, machine: VirtualMachine) -> None:
    values = Fields(alice.get(PAGE).content.decode()).values
    assert values["name"] == [machine.name]
    alice.post(PAGE, values | {"name": ["DC-NEW"]})
    assert codec.decode(Operation.objects.get().command) == SetMachine("dc-02", (("name", "DC-NEW"),))


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_vlans_and_automatic_actions_are_part_of_the_command(alice: Client) -> None:
    changes: Mapping[str, list[str]] = {
        "vlan-n1": ["20"], "new_adapter": [""], "new_vlan": ["30"], "start_action": ["always"],
        "stop_action": ["shut-down"], "secure_boot": ["windows"],
    }  # fmt: skip
    entered = shown(alice) | changes
    page = unescape(alice.post(CHANGES, entered).content.decode())
    assert "VLAN 20" in page
    assert "Save → Shut down" in page
    assert "Off → On, for Microsoft Windows" in page.partition("Applied at the next start")[2]
    assert alice.post(PAGE, entered).status_code == 302
    assert requested() == SetMachine(
        "dc-02",
        (("start_action", "always"), ("stop_action", "shut-down"), ("secure_boot", "windows")),
        new_adapters=(NetworkAdapter("net1", vlan=30),),
        vlans=(("n1", "20"),),
    )


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_the_page_says_what_pacemaker_clusters_do_not_have(alice: Client, cluster: Cluster) -> None:
    info = state_of(cluster).cluster
    sample_cluster.store(cluster, instead=(replace(info, traits=(Trait.MACHINE_FILES,)),))
    page = unescape(alice.get(PAGE).content.decode())
    assert "Pacemaker cannot rename a resource." in page
    assert "Automatic start and stop" not in page
    assert "vlan-n1" not in page
    assert alice.post(PAGE, shown(alice)).status_code == 302
    assert not Operation.objects.exists()
