"""Writes the libvirt definition of a new virtual machine. Pure.

It leaves nothing to libvirt that would differ at the next start or on another node: MAC addresses, the places of
devices, and the firmware.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from pathlib import PurePosixPath
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from clustermgr.backends.pacemaker.libvirt.xml import adapter_edits
from clustermgr.backends.pacemaker.libvirt.xml.guest_devices import (
    GuestDevices,
    add_clock,
    add_features,
    add_tpm,
    devices_for,
)
from clustermgr.backends.pacemaker.libvirt.xml.hardware import ALIAS_PREFIX, NAMESPACE
from clustermgr.backends.pacemaker.libvirt.xml.mac_addresses import fixed_mac
from clustermgr.backends.pacemaker.libvirt.xml.pci_places import place_devices
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import UefiFiles, set_uefi
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from vms.domain.commands import CreateMachine
from vms.domain.hardware import Firmware
from vms.domain.vlans import OPEN_VSWITCH

DISK_NAMES = {"virtio": "vd", "sata": "sd", "ide": "hd"}
"""How the names of disks begin, by bus."""
ON_EVENTS = {"on_poweroff": "destroy", "on_reboot": "restart", "on_crash": "destroy"}


@dataclass(frozen=True, slots=True)
class Platform:
    """What the new machine gets from its hosts. `cpu` is the XML of a processor that all of them can emulate.

    `firmware` is the type that the machine gets, and `uefi` its files. `video` is the model of its screen.
    """

    machine_type: str
    accelerated: bool
    cpu: str = ""
    switch: str = ""
    is_bridge: bool = False
    firmware: Firmware = Firmware.UNKNOWN
    uefi: UefiFiles | None = None
    video: str = "vga"
    has_tpm: bool = False
    is_open_vswitch: bool = False

    @property
    def is_q35(self) -> bool:
        return "q35" in self.machine_type


def new_definition(
    command: CreateMachine, uuid: str, created_at: datetime, disk: tuple[str, str], seed: str, platform: Platform
) -> str:
    """Return the definition. `disk` is its path and format, and `seed` the medium with cloud-init data or ""."""
    top = Element("domain", {"type": "kvm" if platform.accelerated else "qemu"})
    _texts(top, name=command.machine, uuid=uuid)
    own = SubElement(SubElement(top, "metadata"), f"{{{NAMESPACE}}}machine")
    SubElement(own, f"{{{NAMESPACE}}}created").text = created_at.isoformat(timespec="seconds")
    if command.memory_min_mb:
        SubElement(own, f"{{{NAMESPACE}}}memory-min-mb").text = str(command.memory_min_mb)
    if command.memory_max_mb == command.memory_mb:  # for libvirt, that is static memory
        SubElement(own, f"{{{NAMESPACE}}}memory-max-mb").text = str(command.memory_max_mb)
    SubElement(top, "memory", {"unit": "MiB"}).text = str(max(command.memory_mb, command.memory_max_mb))
    SubElement(top, "currentMemory", {"unit": "MiB"}).text = str(command.memory_mb)
    _texts(top, vcpu=str(command.cpus))
    _add_system(top, command, disk[0], platform)
    top.append(_processor(platform.cpu, command.cpus))
    add_clock(top, command.system, platform.accelerated)
    _texts(top, **ON_EVENTS)
    sleep_states = SubElement(top, "pm")  # the resource agent takes a sleeping guest for a failed one
    for name in ("suspend-to-mem", "suspend-to-disk"):
        SubElement(sleep_states, name, {"enabled": "no"})
    _add_devices(SubElement(top, "devices"), command, disk, seed, platform, fixed_mac(uuid, "net0"))
    place_devices(top)
    indent(top)
    return tostring(top, encoding="unicode") + "\n"


def _processor(model: str, cores: int) -> Element:
    """Return one socket with cores. libvirt would make each a socket, and desktop editions of Windows use only two."""
    cpu = parse_xml(model or "<cpu/>", "cpu")
    SubElement(cpu, "topology", {"sockets": "1", "cores": str(cores), "threads": "1"})
    return cpu


def _first_adapter(command: CreateMachine, platform: Platform, mac: str, model: str) -> Element:
    """Raises Refused if the switch has no VLANs."""
    interface = adapter_element("net0", platform.switch, platform.is_bridge, mac, model)
    if platform.is_open_vswitch:
        SubElement(interface, "virtualport", {"type": OPEN_VSWITCH})
    adapter_edits.set_vlan(interface, command.vlan)
    if command.unplugged:
        adapter_edits.disconnect(interface)
    return interface


def _add_system(top: Element, command: CreateMachine, disk: str, platform: Platform) -> None:
    system = SubElement(top, "os")
    SubElement(system, "type", {"arch": "x86_64", "machine": platform.machine_type}).text = "hvm"
    for device in ("hd", "cdrom"):  # an empty disk is skipped, so that the installation medium starts
        SubElement(system, "boot", {"dev": device})
    add_features(top, command.system, platform.accelerated)
    if (command.firmware or platform.firmware) is Firmware.UEFI:  # beside the disk, so that all nodes have its settings
        set_uefi(top, str(PurePosixPath(disk).with_name(f"{command.machine}.nvram")), platform.uefi)


def _add_devices(
    devices: Element, command: CreateMachine, disk: tuple[str, str], seed: str, platform: Platform, mac: str
) -> None:
    models = devices_for(command.system, platform.is_q35, platform.video)
    devices.append(disk_element(*disk, f"{DISK_NAMES[models.disk_bus]}a", models.disk_bus))
    bus = "sata" if platform.is_q35 else "ide"
    if platform.is_q35:
        SubElement(devices, "controller", {"type": "pci", "index": "0", "model": "pcie-root"})
    SubElement(devices, "controller", {"type": bus, "index": "0"})
    devices.append(medium_element(command.dvd, f"{DISK_NAMES[bus]}{'b' if models.disk_bus == bus else 'a'}", bus))
    if seed:  # a disk, because many cloud images have no driver for a DVD drive
        medium = disk_element(seed, "raw", "vdz")
        SubElement(medium, "readonly")
        devices.append(medium)
    if platform.switch:
        devices.append(_first_adapter(command, platform, mac, models.adapter))
    if platform.has_tpm:
        add_tpm(devices)
    _add_other_devices(devices, models)


def _add_other_devices(devices: Element, models: GuestDevices) -> None:
    serial = SubElement(devices, "serial", {"type": "pty"})
    SubElement(serial, "target", {"port": "0"})
    _devices(devices, (
        ("controller", {"type": "usb", "index": "0", "model": "qemu-xhci"}, {}),
        ("controller", {"type": "virtio-serial", "index": "0"}, {}),
        ("input", {"type": "tablet", "bus": "usb"}, {}),
        ("channel", {"type": "unix"}, {"target": {"type": "virtio", "name": "org.qemu.guest_agent.0"}}),
        ("graphics", {"type": "vnc", "port": "-1", "autoport": "yes", "listen": "127.0.0.1"}, {}),
        ("video", {}, {"model": {"type": models.video}}),
        ("memballoon", {"model": "virtio"}, {}),
    ))  # fmt: skip
    SubElement(SubElement(devices, "rng", {"model": "virtio"}), "backend", {"model": "random"}).text = "/dev/urandom"


def disk_element(path: str, kind: str, target: str, bus: str = "virtio") -> Element:
    """Return a disk for a definition."""
    disk = Element("disk", {"type": "file", "device": "disk"})
    # The cache of the host would hide writes from the next host of the machine.
    SubElement(disk, "driver", {"name": "qemu", "type": kind, "cache": "none", "discard": "unmap"})
    SubElement(disk, "source", {"file": path})
    SubElement(disk, "target", {"dev": target, "bus": bus})
    return disk


def adapter_element(identity: str, switch: str, is_bridge: bool, mac: str = "", model: str = "virtio") -> Element:
    """Return a network adapter for a definition. `switch` is a bridge or a libvirt network."""
    kind = "bridge" if is_bridge else "network"
    interface = Element("interface", {"type": kind})
    if mac:
        SubElement(interface, "mac", {"address": mac})
    SubElement(interface, "source", {kind: switch})
    SubElement(interface, "model", {"type": model})
    SubElement(interface, "alias", {"name": f"{ALIAS_PREFIX}{identity}"})
    return interface


def medium_element(path: str, target: str, bus: str) -> Element:
    """Return a DVD drive for a definition. It is empty without a path."""
    medium = Element("disk", {"type": "file", "device": "cdrom"})
    SubElement(medium, "driver", {"name": "qemu", "type": "raw"})
    if path:  # a missing medium must not keep the machine off after a failover
        SubElement(medium, "source", {"file": path, "startupPolicy": "optional"})
    SubElement(medium, "target", {"dev": target, "bus": bus})
    SubElement(medium, "readonly")
    return medium


def _devices(devices: Element, rows: Iterable[tuple[str, dict[str, str], dict[str, dict[str, str]]]]) -> None:
    for tag, attributes, parts in rows:
        device = SubElement(devices, tag, attributes)
        for name, values in parts.items():
            SubElement(device, name, values)


def _texts(top: Element, **texts: str) -> None:
    for tag, text in texts.items():
        SubElement(top, tag).text = text
