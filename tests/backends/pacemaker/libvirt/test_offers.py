"""What hosts and shared volumes offer to new machines, and the hardware of existing ones."""

import json
import re
from collections.abc import Callable
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.offer_parsing import read_files, read_image, read_space
from clustermgr.backends.pacemaker.libvirt.offers import MAX_AGE, MAX_AGE_WITH_NEW_OBJECTS, Offers
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.connections.services.node_script import node_script
from clusters.contract.backend import Question
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Disk
from clusters.domain.state import State
from tests.backends.pacemaker.libvirt.fake_host import VOLUME, Answer, fake_hosts, finished
from vms.domain.hardware import BootDevice, Firmware, NetworkAdapter
from vms.domain.items import FileType, HostOffer, Power, StoredFile, UnclusteredMachine, VirtualMachine

FILES = {
    f"{VOLUME}/templates/debian-12-genericcloud.qcow2": 300,
    f"{VOLUME}/iso/debian.iso": 600,
    f"{VOLUME}/old/data.qcow2": 10,
    f"{VOLUME}/vm1/disk.qcow2": 12,
    f"{VOLUME}/web/web.xml": 1,
    f"{VOLUME}/web/web.qcow2": 5,
    f"{VOLUME}/two\nlines.iso": 1,
    f"{VOLUME}/new/new.qcow2": 3,
    f"{VOLUME}/new/.console-incomplete": 1,
}
MACHINE = """<domain type='kvm'><name>{name}</name><uuid>{uuid}</uuid><memory unit='MiB'>4096</memory>
  <currentMemory unit='MiB'>1024</currentMemory><vcpu>2</vcpu><description>The shop
of the museum</description>
  <metadata><c:machine xmlns:c='urn:clustermgr:virtual-machine'><c:tag>web</c:tag><c:tag>a &amp; b</c:tag>
  <c:created>2026-11-22T12:00:00+00:00</c:created><c:memory-min-mb>512</c:memory-min-mb></c:machine></metadata>
  <os firmware='efi'><type arch='x86_64' machine='pc-q35-7.2'>hvm</type><boot dev='cdrom'/><boot dev='hd'/></os>
  <devices><disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='{disk}'/>
  <target dev='vda' bus='virtio'/></disk>
  <disk type='file' device='cdrom'><source file='/srv/iso/debian.iso'/><target dev='sda'/></disk>
  <interface type='bridge'><mac address='52:54:00:AA:BB:01'/><source bridge='br0'/></interface>
  <interface type='network'><source network='default'/><alias name='ua-guests'/></interface></devices></domain>"""
CAPABILITIES = """<capabilities><host><cpu><arch>x86_64</arch></cpu></host><guest><arch name='x86_64'>
<machine canonical='pc-i440fx-7.2'>pc</machine><machine>pc-q35-6.2</machine><machine>pc-q35-7.2</machine>
<machine canonical='pc-q35-7.2'>q35</machine><machine>x-remote</machine></arch></guest></capabilities>"""
DOMAIN_CAPABILITIES = """<domainCapabilities><domain>kvm</domain><os><enum name='firmware'><value>efi</value></enum>
</os></domainCapabilities>"""
UUIDS = {
    name: f"0b3c1e9a-5d3f-4a53-9b57-6f8f9b1b7a{number}"
    for number, name in enumerate(("vm1", "vm2", "vm3", "web", "left"), 11)
}


def definition(name: str, disk: str) -> str:
    return MACHINE.format(name=name, uuid=UUIDS[name], disk=disk)


def storage(argv: tuple[str, ...], stdin: str) -> Finished | None:
    """Answer as the hosts of a cluster with one machine in it and two beside it."""
    if argv[:2] == ("find", VOLUME):
        return finished("".join(f"{size * 1024**2}\t{size * 1024}\t1.5\t{path}\0" for path, size in FILES.items()))
    if argv[0] == "df" and argv[-1] == VOLUME and "--output=size,used" in argv:
        return finished("1M-blocks Used\n    500000 123456\n")
    if argv[:2] == ("qemu-img", "info"):
        return finished(json.dumps({"format": "qcow2", "virtual-size": 20 * 1024**3}))
    if argv[0] == "cat" and argv[-1].startswith(VOLUME):
        name = argv[-1].rpartition("/")[2].removesuffix(".xml")
        return finished(definition(name, f"{VOLUME}/{name}/{name}.qcow2")) if name in UUIDS else None
    if argv[-1] == "capabilities":
        return finished(CAPABILITIES)
    if argv[-1] == "domcapabilities":
        return finished(DOMAIN_CAPABILITIES)
    if "net-list" in argv:
        return finished("default\n\n")
    if argv[0] == "ip":
        return finished('[{}, {"ifname": "br0"}, {"ifname": "virbr0"}]')
    if "--persistent" in argv:
        return finished("left\n\n")
    return finished(definition("left", "/var/left.raw")) if argv[-3:] == ("--inactive", "--domain", "left") else None


async def observe(answer: Answer) -> State:
    backend = Libvirt(Pacemaker(fake_hosts(answer)))
    await backend.observe("")
    await backend._offers.finish()
    state = (await backend.observe("")).state
    await backend.close()
    return state


async def test_hosts_report_their_networks_firmware_and_machine_types() -> None:
    offers = (await observe(storage)).all(HostOffer)
    assert {offer.id: offer.name for offer in offers} == {"1": "node1", "2": "node2", "3": "node3"}
    assert {offer.switches for offer in offers} == {("default", "br0")}
    assert {offer.firmware for offer in offers} == {(Firmware.BIOS, Firmware.UEFI)}
    assert {offer.machine_types for offer in offers} == {("pc-q35-7.2", "pc-q35-6.2", "pc-i440fx-7.2")}


async def test_hosts_report_whether_systemd_stops_pacemaker_before_libvirt() -> None:
    usual = "corosync.service system.slice resource-agents-deps.target libvirtd.service"
    installed = re.search("^After=(.*)", node_script("console", ""), re.MULTILINE)[1]
    for shown, expected in (
        (finished(f"{usual} {installed}\n"), True),
        (finished(f"{usual}\n"), False),
        (finished("\n"), None),
        (finished("System has not been booted with systemd", code=1), None),
    ):
        state = await observe(lambda argv, stdin, shown=shown: shown if "systemctl" in argv else storage(argv, stdin))
        assert {offer.migrates_at_shutdown for offer in state.all(HostOffer)} == {expected}


async def test_files_on_a_shared_volume_are_offered_unless_a_machine_uses_them() -> None:
    state = await observe(storage)
    found = {file.name: (file.type, file.size_mb, file.cloud_init) for file in state.all(StoredFile)}
    assert found == {
        "debian-12-genericcloud.qcow2": (FileType.TEMPLATE, 20480, True),
        "debian.iso": (FileType.ISO, 600, False),
        "data.qcow2": (FileType.DISK, 20480, False),
        "disk.qcow2": (FileType.DISK, 20480, False),
        "new.qcow2": (FileType.INCOMPLETE, 20480, False),
    }
    assert {file.volume for file in state.all(StoredFile)} == {"storage"}


async def test_no_disk_is_offered_while_the_disks_of_a_machine_are_unknown() -> None:
    def unreadable(argv: tuple[str, ...], stdin: str) -> Finished | None:
        return finished(code=1) if argv[-1].endswith("/vm1.xml") else storage(argv, stdin)

    assert {file.type for file in (await observe(unreadable)).all(StoredFile)} == {FileType.TEMPLATE, FileType.ISO}


async def test_the_size_and_use_of_a_shared_volume_are_shown() -> None:
    disk = (await observe(storage)).find(Disk, "storage")
    assert disk
    assert (disk.capacity_mb, disk.used_mb) == (500000, 123000)


async def test_machines_outside_the_cluster_are_found_in_files_and_on_hosts() -> None:
    found = {machine.name: machine for machine in (await observe(storage)).all(UnclusteredMachine)}
    assert {name: found_machine.config for name, found_machine in found.items()} == {
        "web": f"{VOLUME}/web/web.xml",
        "left": "node1:left",
        "new": "",  # incomplete: it can be created again, or discarded
    }
    assert (found["web"].machine.cpus, found["web"].machine.memory_mb, found["web"].machine.power) == (
        2,
        1024,
        Power.OFF,
    )
    assert found["left"].node == "1"


async def test_a_machine_is_shown_with_the_hardware_from_its_definition() -> None:
    vm = (await observe(storage)).find(VirtualMachine, "vm1")
    assert vm
    assert [(disk.id, disk.name, disk.volume, disk.path) for disk in vm.disks] == [
        ("vda", "vm1", "storage", f"{VOLUME}/vm1/vm1.qcow2")
    ]
    assert vm.adapters == (
        NetworkAdapter("52:54:00:aa:bb:01", "br0", "52:54:00:aa:bb:01"), NetworkAdapter("guests", "default"),
    )  # fmt: skip
    assert (vm.firmware, vm.boot_order) == (Firmware.UEFI, (BootDevice.DVD, BootDevice.DISK))
    assert (vm.notes, vm.tags, vm.dvd) == ("The shop\nof the museum", ("web", "a & b"), "/srv/iso/debian.iso")
    assert (vm.memory_min_mb, vm.memory_max_mb, vm.disk) == (512, 4096, "storage")
    assert vm.created_at
    assert vm.created_at.isoformat() == "2026-11-22T12:00:00+00:00"


@pytest.mark.parametrize("text", ["", "x\0", "1\t2\t3\0", "1\t2\tx\t\0", "-1\t2\t3\t/a.iso\0", "1\t2\t3\t/a\n.iso\0"])
def test_damaged_lists_of_files_contain_no_file(text: str) -> None:
    assert list(read_files(text)) == []


@pytest.mark.parametrize(("change", "expected"), [
    (lambda text: text.replace("<os firmware='efi'>", "<os>"), Firmware.BIOS),
    (lambda text: text.replace("firmware='efi'>", "><loader type='pflash'>/usr/share/OVMF.fd</loader>"), Firmware.UEFI),
    (lambda text: text.replace("hvm", "exe"), Firmware.UNKNOWN),
])  # fmt: skip
def test_the_firmware_is_read_in_all_its_forms(change: Callable[[str], str], expected: Firmware) -> None:
    assert read_domain(change(definition("web", "/a"))).hardware.firmware is expected


async def test_a_new_volume_is_read_within_seconds() -> None:
    now = datetime(2026, 1, 1, tzinfo=UTC)
    offers = Offers({host.node: host for host in fake_hosts(storage)}, lambda: now)
    for volumes, later_s, is_read in (({}, 0, False), ({"csv": VOLUME}, 5, False), ({"csv": VOLUME}, 20, True)):
        now += timedelta(seconds=later_s)
        offers.begin(volumes, ("node1",), ())
        await offers.finish()
        assert ("csv" in offers.volumes) == is_read


async def test_the_files_are_read_again_within_seconds_when_a_machine_appears() -> None:
    now = datetime(2026, 1, 1, tzinfo=UTC)
    offers = Offers({host.node: host for host in fake_hosts(storage)}, lambda: now)
    new = [f"{VOLUME}/web/web.xml"]
    for known, is_read in (([], True), ([], False), (new, True), (new, False)):
        now, before = now + timedelta(seconds=20), offers.version
        offers.begin({"csv": VOLUME}, ("node1",), known)
        await offers.finish()
        assert (offers.version > before) == is_read


@pytest.mark.parametrize(("path", "asked"), [
    (f"{VOLUME}/vm1/noble.img", ("-f", "raw")),  # its guest may have written anything into it
    (f"{VOLUME}/old/noble.img", ()),
    (f"{VOLUME}/old/data.qcow2", ("-f", "qcow2")),
])  # fmt: skip
async def test_the_format_of_a_disk_comes_from_its_definition(path: str, asked: tuple[str, ...]) -> None:
    queries = []

    def answer(argv: tuple[str, ...], stdin: str) -> Finished | None:
        if argv[:2] == ("find", VOLUME):
            return finished(f"{1024**2}\t1024\t1.5\t{path}\0")
        if argv[:2] == ("qemu-img", "info"):
            queries.append(argv[4:-1])
        if argv[0] == "cat" and argv[-1].endswith("/vm1.xml"):
            return finished(definition("vm1", f"{VOLUME}/vm1/noble.img").replace("type='qcow2'", "type='raw'"))
        return storage(argv, stdin)

    await observe(answer)
    assert queries == [asked]


def test_a_size_that_is_no_real_number_is_not_read():
    endless = "9" * 5000
    assert read_space(f"{endless} 1") == (0, 0)
    assert not [*read_files(f"{endless}\t8\t1\t/srv/a.qcow2\0")]
    assert read_image('{"format": "raw", "virtual-size": 1e999}') is None


@pytest.mark.parametrize(
    ("content", "local", "with_vlans"),
    [
        ("<forward mode='nat'/>", ("default",), ()),
        ("", ("default",), ()),
        ("<damaged", ("default",), ()),
        ("<forward mode='bridge'/>", (), ()),
        ("<forward mode='bridge'/><virtualport type='openvswitch'/>", (), ("default",)),
    ],
)
async def test_hosts_report_how_their_networks_are_connected(content, local, with_vlans) -> None:
    def answer(argv, stdin):
        return finished(f"<network>{content}</network>") if "net-dumpxml" in argv else storage(argv, stdin)

    offer = (await observe(answer)).find(HostOffer, "1")
    assert (offer.local_switches, offer.vlan_switches) == (local, with_vlans)


async def test_an_opened_form_finds_new_files_and_new_sizes() -> None:
    files = {"a.qcow2": 3}

    def answer(argv, stdin):
        if argv[:2] == ("find", VOLUME):
            return finished("".join(f"1\t1\t{size}\t{VOLUME}/{name}\0" for name, size in files.items()))
        if argv[:2] == ("qemu-img", "info"):
            return finished(json.dumps({"format": "qcow2", "virtual-size": files["a.qcow2"] * 1024**2}))
        return storage(argv, stdin)

    backend = Libvirt(Pacemaker(fake_hosts(answer)))
    for change in ({}, {"a.qcow2": 2, "new.iso": 1}):
        files |= change
        await backend.ask(Question("details"))
        await backend.observe("")
        await backend._offers.finish()
        assert {file.name: file.size_mb for file in (await backend.observe("")).state.all(StoredFile)} == files
    await backend.close()


async def test_a_volume_that_stays_unread_counts_as_new_only_until_its_mounts_have_lasted() -> None:
    async def is_read_after(time: timedelta, mounted_on: set[str]) -> bool:
        nonlocal now
        now += time
        version = offers.version
        offers.notice_mounts({VOLUME: mounted_on})
        offers.begin({"volume": VOLUME}, [], [])
        await offers.finish()
        return offers.version > version

    now, soon = datetime(2026, 11, 22, tzinfo=UTC), MAX_AGE_WITH_NEW_OBJECTS + timedelta(seconds=1)
    offers = Offers({}, lambda: now)
    assert [await is_read_after(time, set()) for time in (soon, soon, MAX_AGE + soon, soon)] == [True] * 3 + [False]
    assert await is_read_after(soon, {"node1"})
