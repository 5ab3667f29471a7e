"""The released address of a machine's settings, and the form that is posted to it."""

from dataclasses import replace

import pytest

from clusters.models import Operation
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster
from tests.vms.pages.test_machine_settings import requested
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk
from vms.domain.items import VirtualMachine

PAGE = "/clusters/ams/settings/dc-02"
FORM = {
    "memory": "1536 MB", "seen-memory": "1536", "minimum": "1536 MB", "seen-minimum": "0", "maximum": "1536 MB",
    "seen-maximum": "0", "cpus": "4", "seen-cpus": "4", "priority": "3000", "seen-priority": "3000",
    "offline_action": "1", "seen-offline_action": "1", "monitor_heartbeat": "on", "seen-monitor_heartbeat": "on",
    "seen-monitor_applications": "off", "tags": "a, b", "seen-tags": "a,b", "switch-n1": "LAN", "seen-switch-n1": "LAN",
    "vlan-n1": "", "seen-vlan-n1": "0", "new_adapter": "-",
}  # fmt: skip


@pytest.fixture(autouse=True)
def changed_meanwhile(cluster):
    machine = state_of(cluster).find(VirtualMachine, "dc-02")
    sample_cluster.store(cluster, instead=(replace(machine, adapters=(NetworkAdapter("n1", "DMZ", vlan=7),)),))


def test_the_address_shows_the_page_of_the_machine_with_the_dialog(alice):
    page, _, dialog = alice.get(PAGE).text.partition('<dialog id="dialog"')
    assert 'data-one="dc-02"' in page
    assert "Settings for DC-02" in dialog
    assert alice.get(f"{PAGE}?waiting").headers["HX-Refresh"] == "true"


def test_only_what_differs_from_the_shown_values_is_requested_as_one_command(alice):
    entered = FORM | {"priority": "1000", "offline_action": "2", "new_disk": "Logs", "new_size": "5"}
    del entered["monitor_heartbeat"]
    assert "High → Low" in alice.post("/clusters/ams/changes/dc-02", entered).text
    assert alice.post(PAGE, entered).status_code == 302
    values = ("monitor_heartbeat", "off"), ("priority", "1000"), ("offline_action", "2")
    assert requested() == SetMachine("dc-02", values, new_disks=(NewDisk("Logs", 5120),))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("entered", "message"),
    [({}, "required"), (FORM | {"memory": "24"}, "Keep the stored value: 16 GB"),
     (FORM | {"memory": "lots", "seen-memory": "²", "seen-boot": "²"}, "Enter an amount")],
)  # fmt: skip
def test_errors_and_conflicts_are_shown_in_the_dialog(alice, entered, message):
    answer = alice.post(PAGE, entered)
    assert (answer.status_code, message in answer.text) == (422, True)
    assert not Operation.objects.exists()
