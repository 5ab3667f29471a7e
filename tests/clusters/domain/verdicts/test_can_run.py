"""Each fact that decides whether a role can run on a node, with the answer that Hyper-V or libvirt would give."""

from dataclasses import replace

import pytest

from clusters.domain.addresses import with_differences
from clusters.domain.items import Disk, Interface, Network, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.placement.choice import rank
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.states import AccessState, DiskUse, NetworkState, RoleState, RoleType
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.can_run import can_run
from clusters.presenters.actions.targets import node_options
from tests.clusters.domain.verdicts.small_cluster import (
    GB,
    MACHINE,
    PACEMAKER,
    WEB,
    WINDOWS,
    access,
    cluster,
    node,
    offer,
    outside,
)
from vms.domain.hardware import Firmware, VirtualDisk
from vms.domain.items import Power

REAL = replace(WINDOWS, traits=(Trait.WINDOWS,))
ALL_OWNERS = Resource("web.vm", "web", "web", possible_owners=("N1", "N2", "N3"))


def with_disk(path):
    return replace(MACHINE, disks=(VirtualDisk("data", "Data", path=path),))


def answer(state, way=ArrivalMethod.STARTS, role="web"):
    verdict = can_run(state, state.find(Role, role), "N2", way)
    return " ".join([verdict.answer, *(reason.message.code for reason in (*verdict.reasons, *verdict.missing))])


CASES = {
    "nothing is wrong": (cluster(), "yes"),
    "the volume is not listed": (cluster(without=[Disk("vol", "vol")]), "unknown volume-access-unknown"),
    "the switch is missing": (cluster(offer("N2", switches=("DMZ",))), "no switch-missing-there"),
    "the switch is internal there": (
        cluster(offer("N2", local_switches=("LAN",))),
        "unknown switch-not-external-there",
    ),
    "the host was not read": (cluster(PACEMAKER, without=[offer("N2")]), "unknown host-unread"),
    "the host has no address": (
        with_differences(cluster(PACEMAKER, without=[offer("N2")]), ["N1"]),
        "unknown nodes-without-address",
    ),
    "another host has no address": (
        with_differences(cluster(PACEMAKER, without=[offer("N2"), offer("N3")]), ["N1", "N2"]),
        "unknown host-unread",
    ),
    "Hyper-V has too few processors": (cluster(node("N2", cpus=2)), "no too-few-processors-there"),
    "libvirt shares processors": (cluster(PACEMAKER, node("N2", cpus=2)), "yes"),
    "the processors were not read": (cluster(node("N2", cpus=None)), "unknown processors-unread"),
    "the firmware is missing": (cluster(offer("N2", firmware=(Firmware.BIOS,))), "no firmware-missing-there"),
    "a disk is on a local drive": (cluster(with_disk("D:\\web.vhdx")), "no disk-is-local"),
    "a disk is on a file share": (cluster(with_disk("\\\\files\\vms\\web.vhdx")), "yes"),
    "a disk is in the folder of a volume": (cluster(with_disk("c:\\clusterstorage\\volume1\\web.vhdx")), "yes"),
    "a disk is on a volume that is not listed": (
        cluster(with_disk("c:\\clusterstorage\\New\\web.vhdx")),
        "unknown file-may-be-local",
    ),
    "a folder may be mounted by hand": (cluster(PACEMAKER, with_disk("/srv/web.qcow2")), "unknown file-may-be-local"),
    "a disk is on the drive of another role": (
        cluster(with_disk("E:\\web.vhdx"), Disk("e", "e", use=DiskUse.ROLE, role="files", owner="N1", path="E:")),
        "no need-not-tied",
    ),
    "a pass-through disk is no resource": (cluster(with_disk("Disk 2 Bus 0 Lun 1")), "unknown file-may-be-local"),
    "a pass-through disk is a resource of the role": (
        cluster(with_disk("Disk 2 Bus 0 Lun 1"), Disk("lun", "lun", use=DiskUse.ROLE, role="web", owner="N1")),
        "yes",
    ),
    "a DVD is on a local drive": (cluster(replace(MACHINE, dvd="C:\\setup.iso")), "unknown file-may-be-local"),
    "the hardware was not read": (
        cluster(replace(MACHINE, is_hardware_known=False)),
        "unknown machine-hardware-unread",
    ),
    "the volume is not reached": (cluster(access("N2", state=AccessState.UNAVAILABLE)), "no volume-not-reached-there"),
    "the access was not read": (cluster(without=[access("N2")]), "unknown volume-access-unknown"),
    "another machine uses the memory": (cluster(outside("dc", "N2", memory_mb=60 * GB)), "no not-enough-memory"),
    "that machine is off": (cluster(outside("dc", "N2", memory_mb=60 * GB, power=Power.OFF)), "yes"),
    "its memory was not read": (cluster(outside("dc", "N2", memory_mb=None)), "unknown memory-may-not-suffice"),
    "it gets more memory at its next start": (
        cluster(PACEMAKER, replace(MACHINE, pending=(("memory_mb", str(65 * GB)),))),
        "unknown memory-may-not-suffice",
    ),
    "the owners were not read": (cluster(REAL), "unknown windows-owners-not-read"),
    "the owners were read": (cluster(REAL, ALL_OWNERS), "yes"),
    "fencing has no device": (cluster(replace(PACEMAKER, hint=say("no-fencing-device"))), "no no-fencing-device"),
}


@pytest.mark.parametrize("case", CASES)
def test_a_fact_gives_its_answer(case):
    state, expected = CASES[case]
    assert answer(state) == expected


@pytest.mark.parametrize("case", CASES)
def test_the_dialog_of_a_move_gives_the_same_answer(case):
    state, expected = CASES[case]
    [option] = (one for one in node_options(state, [Key("role", "web")], optional=False) if one.value == "N2")
    shown = "no" if option.refused else "unknown" if option.hint.startswith("Possible") else "yes"
    assert shown == expected.split()[0]


@pytest.mark.parametrize(
    ("compatibility", "expected"),
    [(True, "yes"), (False, "unknown processor-may-differ"), (None, "unknown processor-may-differ")],
)
def test_a_live_migration_to_another_model_may_need_processor_compatibility(compatibility, expected):
    new, old = "Intel Xeon, Family 6 Model 106", "Intel Xeon, Family 6 Model 79"
    nodes = node("N1", processor=new), node("N2", processor=old), node("N3", processor=new)
    state = cluster(REAL, ALL_OWNERS, *nodes, replace(MACHINE, processor_compatibility=compatibility))
    assert (answer(state), answer(state, ArrivalMethod.LIVE)) == ("yes", expected)
    assert can_run(state, WEB, "N3", ArrivalMethod.LIVE).is_yes


@pytest.mark.parametrize("compatibility", [True, False])
@pytest.mark.parametrize("processor", ["", None])
def test_servers_of_one_model_may_have_different_processors(processor, compatibility):
    nodes = (node(name, hardware="R750", processor=processor) for name in ("N1", "N2"))
    state = cluster(REAL, ALL_OWNERS, *nodes, replace(MACHINE, processor_compatibility=compatibility))
    assert answer(state, ArrivalMethod.LIVE) == "unknown processor-type-unread"


def test_only_a_live_migration_needs_its_network():
    adapters = [Interface(name, name, name, "fast") for name in ("N1", "N3")]
    state = cluster(Network("fast", "fast", migration_rank=1), *adapters)
    assert (answer(state), answer(state, ArrivalMethod.LIVE)) == ("yes", "no no-migration-network-between")
    assert rank(state, "web", {"N1"}, way=ArrivalMethod.LIVE).best == "N3"


def test_an_address_needs_a_connection_to_its_network():
    role = Role("files", "files", RoleType.FILE_SERVER, RoleState.ONLINE, owner="N1")
    address = Resource("files.ip", "IP", "files", "ip-address", setting="10.1.0.50")
    adapter = Interface("N2@lan", "lan", "N2", "lan", NetworkState.FAILED)
    state = cluster(role, address, Network("lan", "lan", subnet="10.1.0.0/24"), adapter)
    assert answer(state, role="files") == "no network-not-connected-there"


def test_redirected_access_is_a_remark():
    state = cluster(access("N2", state=AccessState.BLOCK_REDIRECTED, reason="NoDiskConnectivity"))
    verdict = can_run(state, WEB, "N2")
    assert (verdict.is_yes, [remark.code for remark in verdict.remarks]) == (True, ["access-redirected-there"])


def test_a_certain_node_is_better_than_a_doubtful_one_with_more_memory():
    state = cluster(node("N2", cpus=None, memory_mb=256 * GB))
    assert [(found.node, found.is_certain) for found in rank(state, "web", {"N1"}).candidates] == [
        ("N3", True),
        ("N2", False),
    ]


def test_windows_migrates_through_routers_but_an_address_stays_in_its_subnet():
    networks = [Network(f"site{site}", "", subnet=f"10.0.{site}.0/24", migration_rank=site) for site in (1, 2)]
    adapters = [Interface(name, name, name, f"site{site}") for name, site in (("N1", 1), ("N2", 2), ("N3", 1))]
    files = Role("files", "files", RoleType.FILE_SERVER, RoleState.ONLINE, owner="N1")
    address = Resource("files.ip", "ip", "files", "ip-address", setting="10.0.1.9")
    state = cluster(REAL, ALL_OWNERS, *networks, *adapters, files, address)
    assert (answer(state, ArrivalMethod.LIVE), answer(state, role="files")) == ("yes", "no network-not-connected-there")
