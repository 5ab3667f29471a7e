"""Chooses devices, clock and features for which the operating system of a new machine has drivers. Pure."""

from dataclasses import dataclass
from xml.etree.ElementTree import Element, SubElement

from vms.domain.hardware import GuestSystem

TIMERS = (
    {"name": "rtc", "tickpolicy": "catchup"},
    {"name": "pit", "tickpolicy": "delay"},
    {"name": "hpet", "present": "no"},
)
HYPERV = ("relaxed", "vapic", "vpindex", "runtime", "synic", "stimer")
SPINLOCK_RETRIES = "8191"


@dataclass(frozen=True, slots=True)
class GuestDevices:
    """The bus of the first disk, and the models of network adapter and screen."""

    disk_bus: str = "virtio"
    adapter: str = "virtio"
    video: str = "virtio"  # a screen of another model cannot be resized


def devices_for(system: GuestSystem, is_q35: bool, video: str) -> GuestDevices:
    """Return the devices. `video` is the best model that all nodes offer."""
    if system is GuestSystem.WINDOWS:  # its installation medium has no virtio drivers
        return GuestDevices("sata", "e1000e", "vga") if is_q35 else GuestDevices("ide", "e1000", "vga")
    return GuestDevices(video=video)


def add_clock(top: Element, system: GuestSystem, accelerated: bool) -> None:
    if system is not GuestSystem.WINDOWS:
        SubElement(top, "clock", {"offset": "utc"})
        return
    clock = SubElement(top, "clock", {"offset": "localtime"})
    for timer in (*TIMERS, *([{"name": "hypervclock", "present": "yes"}] if accelerated else [])):
        SubElement(clock, "timer", timer)


def add_features(top: Element, system: GuestSystem, accelerated: bool) -> None:
    """Add the features of the computer. Windows runs faster with those of Hyper-V, which need KVM."""
    features = SubElement(top, "features")
    SubElement(features, "acpi")
    SubElement(features, "apic")
    if system is GuestSystem.WINDOWS and accelerated:
        hyperv = SubElement(features, "hyperv", {"mode": "custom"})
        for name in HYPERV:
            SubElement(hyperv, name, {"state": "on"})
        SubElement(hyperv, "spinlocks", {"state": "on", "retries": SPINLOCK_RETRIES})


def add_tpm(devices: Element) -> None:
    """Add an emulated TPM. It keeps its keys when the machine is off, which libvirt would otherwise delete."""
    tpm = SubElement(devices, "tpm", {"model": "tpm-crb"})
    SubElement(tpm, "backend", {"type": "emulator", "version": "2.0", "persistent_state": "yes"})
