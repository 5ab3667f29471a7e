"""What the form preselects for a new machine, and what checks say about its network."""

from dataclasses import replace

import pytest

from clusters.domain.actions import registry
from clusters.domain.commands import CLUSTER
from clusters.domain.items import Disk, Node, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from tests.support import sample_cluster
from tests.vms.pages.test_new_machine import ENTERED
from vms.domain import admission
from vms.domain.actions.effects import live_migration_effects
from vms.domain.commands import CreateMachine
from vms.domain.hardware import Firmware, GuestSystem, NetworkAdapter
from vms.domain.items import FileType, HostOffer, StoredFile, VirtualMachine
from vms.domain.windows.guest_systems import system_named
from vms.forms.machine_summary import present_new_machine
from vms.forms.new_machine import NewMachineForm, defaults, preselected


def having(state, *items):
    return state.with_changes((key_of(item), item) for item in items)


SIMULATED = having(State(), *sample_cluster.items())
OFFER = HostOffer(
    "",
    "",
    ("default", "trunk", "lan"),
    (Firmware.BIOS, Firmware.UEFI),
    local_switches=("default",),
    vlan_switches=("trunk",),
)
LIBVIRT = having(
    SIMULATED,
    replace(SIMULATED.cluster, traits=(Trait.MACHINE_FILES,)),
    *(replace(OFFER, id=node) for node in sample_cluster.NODES),
)
NAT = say("switch-is-local", switch="default")


def facts(state, **entered):
    return dict(present_new_machine("ams", NewMachineForm(state, ENTERED | entered)).facts)


@pytest.mark.parametrize(
    ("name", "system"),
    [
        ("SERVER_EVAL_x64FRE_en-us.iso", GuestSystem.WINDOWS),
        ("Win11_24H2_English_x64.iso", GuestSystem.WINDOWS),
        ("windows-server-2025.iso", GuestSystem.WINDOWS),
        ("ubuntu-24.04-live-server-amd64.iso", GuestSystem.OTHER),
        ("darwin10.iso", None),
        ("virtio-win-0.1.262.iso", None),
    ],
)
def test_media_are_recognized_by_name(name, system):
    assert system_named(name) is system


def test_only_the_page_prefers_windows_and_a_bridge():
    assert (preselected(SIMULATED)["system"], defaults(SIMULATED)["system"]) == ("windows", "")
    assert (preselected(LIBVIRT)["switch"], defaults(LIBVIRT)["switch"]) == ("lan", "default")
    assert preselected(LIBVIRT)["system"] == ""


def test_the_summary_shows_secure_boot():
    assert facts(SIMULATED, system="windows")["Secure Boot"] == "On, for Microsoft Windows"
    assert facts(LIBVIRT, system="windows")["Firmware"] == "UEFI with Secure Boot"
    assert facts(LIBVIRT)["Firmware"] == "BIOS"


@pytest.mark.parametrize(
    ("switch", "vlan", "errors"), [("trunk", 20, []), ("lan", 20, ["vlan"]), ("trunk", 4095, ["vlan"])]
)
def test_a_vlan_needs_open_vswitch_on_libvirt(switch, vlan, errors):
    assert list(NewMachineForm(LIBVIRT, ENTERED | {"switch": switch, "vlan": vlan}).errors) == errors


@pytest.mark.parametrize(("entered", "unplugged"), [({"switch": ""}, True), ({"switch": "lan"}, False), ({}, False)])
def test_not_connected_does_not_mean_the_usual_switch(entered, unplugged):
    form = NewMachineForm(LIBVIRT, ENTERED | entered)
    assert form.is_valid()
    assert form.command().unplugged is unplugged


def test_the_checks_of_a_creation_explain_nat():
    assert "separate on each node" in facts(LIBVIRT, switch="default")["Warning"]
    assert "Warning" not in facts(LIBVIRT, switch="lan")
    assert NAT in registry.ACTIONS["create-machine"].effects(LIBVIRT, CLUSTER)


@pytest.mark.parametrize(("second", "expected"), [("default", NAT), ("lan", say("connections-stay-open"))])
def test_a_live_migration_promises_no_connections_through_nat(second, expected):
    adapters = NetworkAdapter("a", "lan"), NetworkAdapter("b", second)
    state = having(LIBVIRT, replace(LIBVIRT.find(VirtualMachine, "dc-01"), adapters=adapters))
    assert {NAT, say("connections-stay-open")} & {*live_migration_effects(state, Key("role", "dc-01"))} == {expected}


def test_a_new_machine_goes_to_the_shown_node_while_that_can_take_it():
    best = admission.fit(SIMULATED, CreateMachine("new"))
    other = next(room.node for room in best.rooms if room.node != best.node and not room.refusal)
    command = CreateMachine("new", shown_node=other)
    assert admission.fit(SIMULATED, command).node == other
    assert (
        admission.fit(having(SIMULATED, replace(SIMULATED.find(Node, other), paused=True)), command).node == best.node
    )


def test_the_summary_describes_the_machine_that_does_not_fit():
    summary = present_new_machine("ams", NewMachineForm(SIMULATED, ENTERED | {"memory": "1000", "start": "on"}))
    assert (summary.answer, summary.fits, [name for name, _label in summary.faulty]) == ("No.", False, ["memory"])


@pytest.mark.parametrize(("typed", "vlan"), [("", 0), ("0", 0), (0, 0), (" 20 ", 20)])
def test_the_vlan_is_read_as_typed(typed, vlan):
    form = NewMachineForm(SIMULATED, ENTERED | {"vlan": typed})
    assert form.is_valid()
    assert form.command().vlan == vlan


def test_the_page_proposes_a_disk_that_fits_and_says_no_to_a_larger_one():
    volumes = (replace(disk, capacity_mb=70 * 1024, used_mb=0) for disk in SIMULATED.all(Disk))
    small = State.of(item for item in sample_cluster.items() if not isinstance(item, StoredFile))
    small = having(small, *volumes)
    assert (preselected(small)["size"], defaults(small)["size"]) == ("35", "80")
    shown = present_new_machine("ams", NewMachineForm(having(SIMULATED, *small.all(Disk)), ENTERED | {"size": "80"}))
    assert not shown.fits
    assert "has only 70 GB free" in shown.answer


def with_files(traits):
    """The names sort Debian first, and then a file whose name tells no system."""
    files = [StoredFile("debian.img", "debian.img", FileType.TEMPLATE, "", 1024, cloud_init=True)]
    files += [StoredFile(name, name, FileType.TEMPLATE, "", 1024) for name in ("gold.vhdx", "windows.vhdx")]
    files += [StoredFile(name, name, FileType.ISO, "", 1024) for name in ("debian.iso", "virtio.iso", "windows.iso")]
    state = State.of(item for item in sample_cluster.items() if not isinstance(item, StoredFile))
    return having(state, replace(state.cluster, traits=traits), *files)


@pytest.mark.parametrize(
    ("traits", "chosen", "errors"),
    [
        ((), ("windows", "windows.vhdx", "windows.iso"), []),
        ((Trait.WINDOWS,), ("windows", "windows.vhdx", "windows.iso"), []),
        ((Trait.MACHINE_FILES,), ("", "debian.img", "debian.iso"), ["ssh_key"]),
    ],
)
def test_the_page_starts_with_the_usual_system_of_the_cluster(traits, chosen, errors):
    state = with_files(traits)
    initial = preselected(state)
    assert (initial["system"], initial["template"], initial["medium"]) == chosen
    assert list(NewMachineForm(state, initial | {"name": "NEW-01"}).errors) == errors
    assert (defaults(state)["template"], defaults(state)["medium"]) == ("debian.img", "debian.iso")
