"""Finds what a definition leaves to libvirt, which then chooses it again at each start. Pure."""

from collections.abc import Iterator
from enum import StrEnum

from clustermgr.backends.pacemaker.libvirt.xml.pci_places import lacks_places
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import lacks_files
from clustermgr.backends.pacemaker.parsing.document import Element

LOCAL_FOLDER = "/var/lib/libvirt/"  # of one node


class Gap(StrEnum):
    MAC = "mac"  # of a network adapter
    PLACE = "place"  # of a device
    FIRMWARE = "firmware"  # the files of the UEFI firmware, or a place for its settings that all nodes have


def find_gaps(top: Element) -> frozenset[Gap]:
    return frozenset(_gaps(top))


def _gaps(top: Element) -> Iterator[Gap]:
    if any(interface.find("mac") is None for interface in top.iterfind("devices/interface")):
        yield Gap.MAC
    if lacks_places(top):
        yield Gap.PLACE
    if lacks_files(top) or has_local_settings(top):
        yield Gap.FIRMWARE


def has_local_settings(top: Element) -> bool:
    """Return whether the settings of the UEFI firmware are on one node only."""
    loader = top.find("os/loader")
    nvram = top.findtext("os/nvram", "").strip()
    is_flash = loader is not None and loader.get("type") == "pflash"
    uses_settings = is_flash or top.find("os[@firmware='efi']") is not None
    return uses_settings and (not nvram or nvram.startswith(LOCAL_FOLDER))
