"""What the nodes and shared volumes of a simulated cluster offer to new virtual machines."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines.files import folder
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.versions.profiles import Profile
from vms.domain.hardware import Firmware
from vms.domain.items import FileType, HostOffer, StoredFile

SWITCHES = ("Production", "Test")
FIRMWARE = (Firmware.UEFI, Firmware.BIOS)
OLD_FIRMWARE = (Firmware.BIOS,)
GB = 1024


def update(engine: Engine) -> None:
    """Add the offers of new nodes, and remove those of former nodes."""
    nodes = {node.id: node for node in engine.facts.all(Node)}
    offers = {offer.id for offer in engine.facts.all(HostOffer)}
    for name in nodes.keys() - offers:
        engine.put(usual(nodes[name], engine.profile))
    for name in offers - nodes.keys():
        engine.remove(Key(HostOffer.kind, name))


def usual(node: Node, profile: Profile) -> HostOffer:
    """Return what a simulated node of that version offers."""
    firmware = FIRMWARE if profile.generation_2 else OLD_FIRMWARE
    return HostOffer(node.id, node.name, SWITCHES, firmware, has_tpm=Firmware.UEFI in firmware)


def add_files(engine: Engine, volume: str) -> None:
    """Put template images, installation media and a free disk on a volume."""
    at = folder(engine, volume)
    for name, kind, size_gb, guest_os, cloud_init in (
        ("debian-12-cloud.vhdx", FileType.TEMPLATE, 2, "Debian 12", True),
        ("ubuntu-24.04-cloud.vhdx", FileType.TEMPLATE, 3, "Ubuntu 24.04", True),
        ("windows-server-2025.vhdx", FileType.TEMPLATE, 12, "Windows Server 2025", False),
        ("debian-12-amd64.iso", FileType.ISO, 1, "", False),
        ("windows-server-2025.iso", FileType.ISO, 6, "", False),
        ("web-old.vhdx", FileType.DISK, 60, "", False),
    ):
        path = f"{at}\\{FOLDERS[kind]}\\{name}"
        engine.put(StoredFile(path, name, kind, volume, size_gb * GB, guest_os, cloud_init))


FOLDERS = {FileType.TEMPLATE: "Templates", FileType.ISO: "Media", FileType.DISK: "Disks"}
