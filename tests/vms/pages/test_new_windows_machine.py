"""The page "New virtual machine" and the dialog that deletes one, for a real Windows cluster."""

import pytest

from clusters.domain.items import Disk, key_of
from clusters.operations import services
from tests.clusters.pages.details.test_windows_pages import shown
from tests.support import sample_windows
from tests.support.sample_windows import IDS, UNREAD_MACHINE
from vms.domain.actions.effects import deletion_effects
from vms.domain.hardware import Firmware
from vms.domain.items import FileType, HostOffer, StoredFile, VirtualMachine
from vms.forms.machine_summary import present_new_machine
from vms.forms.new_machine import NewMachineForm, defaults

VOLUME = "C:\\ClusterStorage\\Volume1"
OLD = f"{VOLUME}\\Templates\\old.vhd"
ITEMS = (
    HostOffer("1", "AMS-HV05", ("LAN",), (Firmware.UEFI, Firmware.BIOS)),
    StoredFile(OLD, "old.vhd", FileType.TEMPLATE),
    StoredFile(f"{VOLUME}\\Templates\\cloud.vhdx", "cloud.vhdx", FileType.TEMPLATE, cloud_init=True),
    StoredFile(f"{VOLUME}\\a&b\\a&b.vhdx.part", "a&b.vhdx.part", FileType.INCOMPLETE),
)
STATE = sample_windows.state(read_only=False).with_changes((key_of(item), item) for item in ITEMS)


def form(**entered):
    return NewMachineForm(STATE, defaults(STATE) | {"name": "shop", "template": OLD, "start": ""} | entered)


@pytest.fixture
def cluster(db):
    added = services.add_cluster("ams", "hv-ams", "windows")
    sample_windows.store(added, STATE, with_incident=False)
    return added


def test_the_page_speaks_of_generations_and_links_unfinished_machines(alice):
    page = shown(alice, "machines/new/")
    assert "Generation Default Generation 2 (UEFI) Generation 1 (BIOS)" in page
    assert "Firmware" not in page
    assert f"The creation of a&b has not finished. Its files are in {VOLUME}\\a&b. Delete the unfinished" in page


def test_only_cloud_images_ask_for_an_account():
    marked = [option.data["label"] for option in form()["template"] if "data-cloud-image" in str(option)]
    assert marked == ["cloud.vhdx"]


@pytest.mark.parametrize(
    ("entered", "field", "text"),
    [({"name": "a:b"}, "name", "the character : because"), ({"firmware": "uefi"}, "firmware", "Select generation 1.")],
)
def test_what_windows_refuses_is_shown_at_its_field(entered, field, text):
    assert text in form(**entered).errors[field][0]


def test_the_summary_names_the_generation_that_the_template_needs():
    facts = dict(present_new_machine("ams", form(name="")).facts)
    assert (facts["Generation"], facts["Secure Boot"]) == ("Generation 1 (BIOS)", "Off")


def test_a_deletion_says_that_unread_disks_are_deleted_too():
    key = key_of(STATE.find(VirtualMachine, IDS[UNREAD_MACHINE]))
    codes = [effect.code for effect in deletion_effects(STATE, key)]
    assert codes == ["machine-is-deleted", "deletes-unread-disks", "shared-disks-stay"]


@pytest.mark.slow
def test_a_missing_volume_is_named_before_the_form_is_filled_in(alice, cluster):
    assert "no Cluster Shared Volume" not in shown(alice, "machines/new/")
    without = STATE.with_changes((key_of(disk), None) for disk in STATE.all(Disk))
    sample_windows.store(cluster, without, with_incident=False)
    assert "The cluster has no Cluster Shared Volume that is online." in shown(alice, "machines/new/")
