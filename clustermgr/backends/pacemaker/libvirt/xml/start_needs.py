"""All that a definition refers to, after libvirt's schema `domaincommon.rng`. Pure."""

from collections.abc import Iterator
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt.xml.definition_gaps import LOCAL_FOLDER, has_local_settings
from vms.domain.hardware import NeedKind
from vms.domain.needs.rule import StartNeed

PATHS = {
    NeedKind.FILE: "os/kernel os/initrd os/dtb os/shim os/acpi/table sysinfo/entry/@file",
    NeedKind.FIRMWARE_SETTINGS: "os/nvram os/nvram/source/@file os/nvram/source/@dev",
    NeedKind.DISK: "devices/filesystem/source/@file devices/filesystem/source/@dev devices/lease/target/@path",
    NeedKind.HOST_FILE: """
        os/loader devices/emulator blkiotune/device/path devices/*/rom/@file devices/interface/script/@path
        devices/interface/backend/@tap devices/interface/backend/@vhost devices/filesystem/binary/@path
        devices/filesystem/source/@dir devices/rng/backend devices/tpm/backend/device/@path devices/smartcard/database
        devices/input/source/@dev devices/input/source/@evdev devices/hostdev/source/block devices/hostdev/source/char
        devices/*[@type='dev']/source/@path devices/graphics/gl/@rendernode devices/video/model/acceleration/@rendernode
        .//source/config/@file .//source/host/@socket .//reservations[@managed='no']/source/@path
    """,
}
"""Where a definition has paths, apart from those of disks."""
OUTPUTS = ".//log/@file devices/*[@type='file']/source/@path devices/interface/backend/@logFile"
"""Files that QEMU creates. Their folders must exist."""
NAMES = {
    NeedKind.MACHINE_TYPE: "os/type/@machine",
    NeedKind.NETWORK: "devices/interface/source/@network devices/graphics/listen/@network",
    NeedKind.LINK: "devices/interface[@type='bridge']/source/@bridge devices/interface[@type='direct']/source/@dev",
    NeedKind.FILTER: "devices/interface/filterref/@filter",
    NeedKind.SECRET: ".//secret/@uuid .//secret/@usage devices/tpm/backend/encryption/@secret",
}
GENERIC_PROCESSORS = ("qemu32", "qemu64", "kvm32", "kvm64")


def start_needs(top: Element) -> tuple[StartNeed, ...]:
    """Return the needs of a machine. The path of a volume in a pool is "pool/volume"."""
    needs = [need for disk in top.iterfind("devices/disk") for need in _of_disk(disk)]
    for kind, places in PATHS.items():
        needs += [StartNeed(kind, path) for path in _values(top, places) if path.startswith("/")]
    needs += [StartNeed(NeedKind.HOST_FILE, path.rpartition("/")[0]) for path in _values(top, OUTPUTS)]
    for kind, places in NAMES.items():
        needs += [StartNeed(kind, name) for name in _values(top, places)]
    is_stateless = top.find("os/loader[@stateless='yes']") is not None
    if has_local_settings(top) and not is_stateless and top.find("os/nvram/source") is None:
        usual = f"{LOCAL_FOLDER}qemu/nvram/{top.findtext('name', '').strip()}_VARS.fd"
        needs.append(StartNeed(NeedKind.FIRMWARE_SETTINGS, top.findtext("os/nvram", "").strip() or usual))
    for cpu in top.iterfind("cpu"):
        model = cpu.findtext("model", "").strip()
        if cpu.get("mode", "custom") == "custom" and model not in GENERIC_PROCESSORS:
            needs.append(StartNeed(NeedKind.PROCESSOR_MODEL, model))
    return tuple(dict.fromkeys(need for need in needs if need.name))


def _of_disk(disk: Element) -> Iterator[StartNeed]:
    is_medium = disk.get("device") in ("cdrom", "floppy")
    if is_medium and disk.find("source[@startupPolicy='optional']") is not None:
        return
    is_written = not is_medium and disk.find("readonly") is None
    own = (*disk.iterfind("source"), *disk.iterfind("source/dataStore/source"))
    for source in (*own, *disk.iterfind(".//backingStore/source")):
        kind = NeedKind.DISK if is_written and source in own else NeedKind.FILE
        if pool := source.get("pool"):
            yield StartNeed(NeedKind.POOL, pool)
            yield StartNeed(kind, f"{pool}/{source.get('volume', '')}")
        else:
            yield StartNeed(kind, source.get("file") or source.get("dev") or source.get("dir") or "")


def _values(top: Element, places: str) -> Iterator[str]:
    for place in places.split():
        path, _, attribute = place.partition("/@")
        for element in top.iterfind(path):
            if value := ((element.get(attribute) if attribute else element.text) or "").strip():
                yield value
