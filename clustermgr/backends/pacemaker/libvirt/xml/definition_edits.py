"""Changes settings in the definition of a virtual machine. Pure. What the console does not know stays as it is."""

from collections.abc import Callable, Iterable, Mapping
from pathlib import PurePosixPath
from typing import Any
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from clustermgr.backends.pacemaker.libvirt.xml.hardware import (
    ALIAS_PREFIX,
    BOOT_DEVICES,
    NAMESPACE,
    adapter,
    boot_device,
    numbered_boot_devices,
    read_hardware,
)
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import DISK_NAMES, medium_element
from clustermgr.backends.pacemaker.libvirt.xml.processor_edits import set_processors
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import files_of, remove_uefi, set_uefi
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from vms.domain.hardware import BootDevice, Checkpoint, Firmware

DISK_LETTERS = "abcdefghijklmnopqrstuvwxyz"


def read_definition(text: str) -> Element:
    """Return the root of a definition, to be changed. Raises UnreadableOutput."""
    return parse_xml(text, "domain")


def write_definition(top: Element) -> str:
    indent(top)
    return tostring(top, encoding="unicode") + "\n"


def set_own(top: Element, name: str, values: Iterable[str]) -> None:
    """Replace what the console keeps under that name in the definition."""
    own = _own(top)
    for old in own.findall(f"{{{NAMESPACE}}}{name}"):
        own.remove(old)
    for value in values:
        SubElement(own, f"{{{NAMESPACE}}}{name}").text = value


def set_checkpoints(top: Element, checkpoints: Iterable[Checkpoint], present: str) -> None:
    """Replace the list of checkpoints. `present` is the one that the present state continues."""
    set_own(top, "checkpoint", [])
    for checkpoint in checkpoints:
        created = checkpoint.created_at.isoformat(timespec="seconds") if checkpoint.created_at else ""
        facts = {
            "id": checkpoint.id,
            "parent": checkpoint.parent,
            "created": created,
            "memory": "yes" if checkpoint.has_memory else "no",
        }
        SubElement(_own(top), f"{{{NAMESPACE}}}checkpoint", facts).text = checkpoint.name
    set_own(top, "present-checkpoint", [present] if present else [])


def copy_own(source: Element, target: Element) -> None:
    """Replace what the console keeps in one definition with that of another."""
    metadata = target.find("metadata")
    if metadata is not None and (old := metadata.find(f"{{{NAMESPACE}}}machine")) is not None:
        metadata.remove(old)
    _own(target).extend(_own(source))


def _own(top: Element) -> Element:
    """Return the element for what the console keeps in a definition."""
    metadata = top.find("metadata")
    if metadata is None:
        metadata = SubElement(top, "metadata")
    own = metadata.find(f"{{{NAMESPACE}}}machine")
    if own is None:
        own = SubElement(metadata, f"{{{NAMESPACE}}}machine")
    return own


def find_disk(top: Element, identity: str) -> Element | None:
    """Return the disk with that name in the guest."""
    return next((disk for disk in top.iterfind("devices/disk") if _target(disk) == identity), None)


def find_adapter(top: Element, identity: str) -> Element | None:
    interfaces = enumerate(top.iterfind("devices/interface"))
    return next((interface for number, interface in interfaces if adapter(interface, number).id == identity), None)


def find_dvd(top: Element) -> Element | None:
    return top.find("devices/disk[@device='cdrom']")


def free_target(*definitions: Element, bus: str = "virtio") -> str:
    """Return a name for a new disk that no definition uses."""
    used = {_target(disk) for top in definitions for disk in top.iterfind("devices/disk")}
    return next(name for letter in DISK_LETTERS if (name := f"{DISK_NAMES[bus]}{letter}") not in used)


def disk_bus(top: Element) -> str:
    """Return the bus of the first disk. Its guest has drivers for more disks there."""
    target = top.find("devices/disk[@device='disk']/target")
    bus = "" if target is None else target.get("bus", "")
    return bus if bus in DISK_NAMES else "virtio"


def adapter_model(top: Element) -> str:
    """Return the model of the first network adapter, for which the guest has a driver."""
    model = top.find("devices/interface/model")
    return "virtio" if model is None else model.get("type", "virtio")


def add_device(top: Element, device: Element) -> None:
    devices = top.find("devices")
    (SubElement(top, "devices") if devices is None else devices).append(device)


def remove_device(top: Element, device: Element) -> None:
    """Remove a device. Adapters that are known only by their number keep their ids, so that none gets that of the
    removed one."""
    for number, interface in enumerate(top.iterfind("devices/interface") if device.tag == "interface" else ()):
        if (identity := adapter(interface, number).id) == f"net{number}":
            interface[:] = [part for part in interface if part.tag != "alias"]
            SubElement(interface, "alias", {"name": f"{ALIAS_PREFIX}{identity}"})
    for devices in top.iterfind("devices"):
        devices.remove(device)


def set_file(disk: Element, path: str) -> None:
    """Let a disk use this file, which needs no other, however its former one was named."""
    disk.set("type", "file")
    for base in disk.findall("backingStore"):
        disk.remove(base)
    for source in disk.iterfind("source"):
        for name in ("pool", "volume", "mode"):
            source.attrib.pop(name, None)
        source.set("file", path)


def _target(disk: Element) -> str:
    target = disk.find("target")
    return "" if target is None else target.get("dev", "")


def _set_text(top: Element, tag: str, text: str) -> None:
    element = top.find(tag)
    if element is None:
        element = SubElement(top, tag)
    element.text = text


def _set_boot_order(top: Element, value: Iterable[BootDevice]) -> None:
    """Set the boot order. Single devices keep their own places, because the guest may start from its second disk."""
    if numbered := numbered_boot_devices(top):
        devices = [*top.iterfind("devices/disk"), *top.iterfind("devices/interface")]
        ordered = [device for kind in value for device in _of_kind(numbered, kind) or _of_kind(devices, kind)[:1]]
        for device in numbered:
            for boot in device.findall("boot"):
                device.remove(boot)
        for place, device in enumerate(ordered, 1):
            SubElement(device, "boot", {"order": str(place)})
        return
    names = {device: name for name, device in BOOT_DEVICES.items()}
    for system in top.iterfind("os"):
        for boot in system.findall("boot"):
            system.remove(boot)
        for choice in value:
            SubElement(system, "boot", {"dev": names[choice]})


def _of_kind(devices: Iterable[Element], kind: BootDevice) -> list[Element]:
    return [device for device in devices if boot_device(device) is kind]


def _set_firmware(top: Element, value: Firmware) -> None:
    """Choose the firmware. The settings of UEFI are beside the first disk, so that all nodes have them."""
    hardware = read_hardware(top)
    if value is not Firmware.UEFI:
        remove_uefi(top)
    elif hardware.firmware is not Firmware.UEFI or not hardware.nvram:
        first = next((disk.path for disk in hardware.disks if disk.is_file), "")
        beside = str(PurePosixPath(first).with_name(f"{top.findtext('name', '')}.nvram")) if first else ""
        set_uefi(top, hardware.nvram or beside, files_of(top))


def _set_dvd(top: Element, value: str) -> None:
    drive = find_dvd(top)
    if drive is None:
        system = top.find("os/type")
        bus = "sata" if system is not None and "q35" in system.get("machine", "") else "ide"
        drive = medium_element("", free_target(top, bus=bus), bus)
        add_device(top, drive)
    for part in [part for part in drive if part.tag in ("source", "auth", "encryption", "backingStore")]:
        drive.remove(part)
    drive.set("type", "file")
    for driver in drive.iterfind("driver[@type]"):
        driver.set("type", "raw")
    if value:
        SubElement(drive, "source", {"file": value, "startupPolicy": "optional"})


SETTERS: Mapping[str, Callable[[Element, Any], None]] = {
    "memory_min_mb": lambda top, value: set_own(top, "memory-min-mb", [str(value)] if value else []),
    "cpus": set_processors,
    "dvd": _set_dvd,
    "boot_order": _set_boot_order,
    "firmware": _set_firmware,
    "notes": lambda top, value: _set_text(top, "description", value),
    "tags": lambda top, value: set_own(top, "tag", value),
}
"""Change a setting, by the field of `VirtualMachine`. They must be applied in this order, and may raise Refused."""
