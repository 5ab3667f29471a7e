"""Reads the hardware of a virtual machine from its definition: disks, adapters, firmware, notes and tags. Pure.

What libvirt has no place for is in an element of the console's own in `<metadata>`, which libvirt keeps.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from xml.etree.ElementTree import register_namespace

from clustermgr.backends.pacemaker.libvirt.xml.host_parts import host_parts
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import files_of
from clustermgr.backends.pacemaker.parsing.document import Element, parse_number
from vms.domain.hardware import CLOUD_INIT_MEDIUM, BootDevice, Checkpoint, Firmware, NetworkAdapter, SecureBoot

NAMESPACE = "urn:clustermgr:virtual-machine"
SEED_FILE = CLOUD_INIT_MEDIUM  # is not shown as a disk
BOOT_DEVICES = {"hd": BootDevice.DISK, "cdrom": BootDevice.DVD, "network": BootDevice.NETWORK}
ALIAS_PREFIX = "ua-"  # libvirt accepts only such names for devices
UNITS_KIB = {"b": 1 / 1024, "bytes": 1 / 1024, "kb": 1000 / 1024, "k": 1, "kib": 1, "mb": 1000**2 / 1024, "m": 1024,
             "mib": 1024, "gb": 1000**3 / 1024, "g": 1024**2, "gib": 1024**2, "tb": 1000**4 / 1024, "t": 1024**3,
             "tib": 1024**3}  # fmt: skip

# Written definitions keep these prefixes.
for prefix, uri in {
    "console": NAMESPACE,
    "qemu": "http://libvirt.org/schemas/domain/qemu/1.0",
    "libosinfo": "http://libosinfo.org/xmlns/libvirt/domain/1.0",
}.items():
    register_namespace(prefix, uri)


@dataclass(frozen=True, slots=True)
class DiskFile:
    """A disk of a machine. `target` is its name in the guest, such as vda.

    A disk on a server has no `path`. One that is named by `pool` and `volume` gets it from `with_pools`.
    """

    target: str
    path: str
    format: str = "raw"
    pool: str = ""
    volume: str = ""
    is_shared: bool = False  # read-only, or meant for several machines
    is_plain: bool = True  # not encrypted, and not a part of its file
    source: str = ""  # of a disk on a server

    @property
    def is_file(self) -> bool:
        return self.path.startswith("/") and not self.path.startswith("/dev/")

    @property
    def label(self) -> str:
        """The name for messages."""
        return self.path or "/".join(filter(None, (self.pool, self.volume))) or self.source or self.target


@dataclass(frozen=True, slots=True)
class Hardware:
    """What a definition says about the hardware. `startup_mb` is the memory with which the machine starts."""

    disks: tuple[DiskFile, ...] = ()
    adapters: tuple[NetworkAdapter, ...] = ()
    firmware: Firmware = Firmware.UNKNOWN
    secure_boot: SecureBoot = SecureBoot.OFF
    boot_order: tuple[BootDevice, ...] = (BootDevice.DISK,)
    dvd: str = ""
    seed: str = ""
    files: tuple[str, ...] = ()  # others without which the machine does not start
    needs_dvd: bool = False  # without the file in a DVD drive, the machine does not start
    nvram: str = ""  # the file with the settings of the UEFI firmware
    startup_mb: int = 0
    maximum_mb: int = 0
    memory_min_mb: int = 0
    memory_max_mb: int = 0
    notes: str = ""
    tags: tuple[str, ...] = ()
    created_at: datetime | None = None
    checkpoints: tuple[Checkpoint, ...] = ()
    checkpoint: str = ""  # the one that the present state continues
    applied: str = ""  # the operation that last returned to a checkpoint
    pending: tuple[str, ...] = ()  # settings that the console changed while the machine was running
    host_parts: tuple[tuple[str, str], ...] = ()

    def with_pools(self, pools: Mapping[str, str]) -> Hardware:
        """Return the hardware with the paths of the disks in these pools, which are given as folders by name."""
        disks = (
            replace(disk, path=f"{pools[disk.pool]}/{disk.volume}") if pools.get(disk.pool) else disk
            for disk in self.disks
        )
        return replace(self, disks=tuple(disks)) if any(disk.pool for disk in self.disks) else self


def read_hardware(top: Element) -> Hardware:
    """Read the hardware from the definition."""
    startup_mb = size_mb(top.find("currentMemory"))
    maximum_mb = total_kib(top) // 1024
    is_dynamic = 0 < startup_mb < maximum_mb or _own(top, "memory-max-mb") == str(maximum_mb)
    media = [source_path(disk) for disk in top.iterfind("devices/disk")]
    interfaces = enumerate(top.iterfind("devices/interface"))
    return Hardware(
        disks=tuple(_disks(top)),
        adapters=tuple(adapter(interface, number) for number, interface in interfaces),
        firmware=_firmware(top),
        secure_boot=SecureBoot.ON if (files := files_of(top)) and files.secure else SecureBoot.OFF,
        boot_order=_boot_order(top),
        dvd=next(filter(None, map(source_path, top.iterfind("devices/disk[@device='cdrom']"))), ""),
        seed=next(filter(_is_seed, media), ""),
        files=tuple(_other_files(top)),
        needs_dvd=any(map(is_needed_medium, top.iterfind("devices/disk"))),
        nvram=top.findtext("os/nvram", "").strip(),
        startup_mb=startup_mb or maximum_mb,
        maximum_mb=maximum_mb,
        memory_min_mb=min(parse_number(_own(top, "memory-min-mb")) or 0, startup_mb) if is_dynamic else 0,
        memory_max_mb=maximum_mb if is_dynamic else 0,
        notes=(top.findtext("description") or "").strip(),
        tags=tuple(text for element in _all_own(top, "tag") if (text := (element.text or "").strip())),
        created_at=_time(_own(top, "created")),
        checkpoints=tuple(_checkpoint(element) for element in _all_own(top, "checkpoint") if element.get("id")),
        checkpoint=_own(top, "present-checkpoint"),
        applied=_own(top, "applied-by"),
        pending=tuple(_own(top, "pending").split()),
        host_parts=host_parts(top),
    )


def adapter(interface: Element, number: int) -> NetworkAdapter:
    """Return a network adapter. Its id is the name that the console gave it, or its address.

    An adapter that is not connected keeps the source that libvirt demands.
    """
    source = interface.find("source")
    address = interface.find("mac")
    alias = interface.find("alias")
    is_connected = interface.find("link[@state='down']") is None
    mac = "" if address is None else address.get("address", "").lower()
    name = "" if alias is None else alias.get("name", "")
    switch = "" if source is None else source.get("network") or source.get("bridge") or source.get("dev") or ""
    own = name.removeprefix(ALIAS_PREFIX) if name.startswith(ALIAS_PREFIX) else ""
    port = interface.find("virtualport")
    tags = interface.findall("vlan/tag")
    vlan = parse_number(tags[0].get("id")) or 0 if len(tags) == 1 else 0  # several are a trunk
    kind = "" if port is None else port.get("type", "")
    return NetworkAdapter(own or mac or f"net{number}", switch if is_connected else "", mac, vlan, kind)


def size_mb(amount: Element | None) -> int:
    """Return an amount of memory in MiB, or 0."""
    return size_kib(amount) // 1024


def size_kib(amount: Element | None, attribute: str = "") -> int:
    """Return an amount of memory in KiB, or 0. The number is the text of the element, or this attribute."""
    if amount is None:
        return 0
    number = parse_number(((amount.get(attribute) if attribute else amount.text) or "").strip()) or 0
    return int(number * UNITS_KIB.get(amount.get("unit", "KiB").lower(), 1))


def total_kib(top: Element) -> int:
    """Return all memory of the machine. If it has NUMA cells, libvirt counts these and ignores `<memory>`."""
    in_cells = sum(size_kib(cell, "memory") for cell in top.iterfind("cpu/numa/cell"))
    return in_cells + modules_kib(top) if in_cells else size_kib(top.find("memory"))


def modules_kib(top: Element) -> int:
    """Return the memory that is plugged in as devices."""
    return sum(map(size_kib, top.iterfind("devices/memory/target/size")))


def boot_device(device: Element) -> BootDevice:
    """Return the kind of a device in the boot order. A device of the host counts as a disk."""
    if device.tag == "interface":
        return BootDevice.NETWORK
    return BootDevice.DVD if device.get("device") == "cdrom" else BootDevice.DISK


def numbered_boot_devices(top: Element) -> list[Element]:
    """Return the devices that have their own place in the boot order, in that order."""
    places = ((device, device.find("boot")) for device in top.iterfind("devices/*"))
    numbers = {device: parse_number(boot.get("order")) or 0 for device, boot in places if boot is not None}
    return sorted(numbers, key=numbers.__getitem__)


def disk_file(disk: Element) -> DiskFile:
    """Return what the definition says about a disk."""
    target = disk.find("target")
    source = disk.find("source")
    names = {} if source is None else source.attrib
    return DiskFile(
        target="" if target is None else target.get("dev", ""),
        path=source_path(disk),
        format=configured_format(disk),
        pool=names.get("pool", ""),
        volume=names.get("volume", ""),
        is_shared=any(disk.find(part) is not None for part in ("shareable", "readonly")),
        is_plain=all(disk.find(part) is None for part in ("encryption", "source/encryption", "source/slices")),
        source=f"{names['protocol']}:{names.get('name', '')}" if "protocol" in names else "",
    )


def source_path(disk: Element) -> str:
    """Return the file or device of a disk or medium, or ""."""
    source = disk.find("source")
    return "" if source is None else source.get("file") or source.get("dev") or ""


def is_needed_medium(disk: Element) -> bool:
    """Return whether libvirt refuses to start the machine if the file in this DVD drive is missing."""
    source = disk.find("source")
    return disk.get("device") == "cdrom" and source is not None and source.get("startupPolicy") != "optional"


def configured_format(disk: Element) -> str:
    """Return the format of a disk, which is raw for libvirt if the definition names none."""
    driver = disk.find("driver")
    return "raw" if driver is None else driver.get("type", "raw")


def disk_name(path: str) -> str:
    """Return the name of a disk, which is that of its file without the ending."""
    name = path.rpartition("/")[2]
    return name.rpartition(".")[0] or name


def _disks(top: Element) -> Iterator[DiskFile]:
    for disk in top.iterfind("devices/disk"):
        target = disk.find("target")
        is_disk = disk.get("device", "disk") == "disk" and not _is_seed(source_path(disk))
        if is_disk and target is not None:
            yield disk_file(disk)


def _other_files(top: Element) -> Iterator[str]:
    """Return the files that are neither disks nor media: firmware settings, kernel, data for the first start."""
    for tag in ("nvram", "kernel", "initrd", "dtb"):
        if path := top.findtext(f"os/{tag}", "").strip():
            yield path
    for disk in top.iterfind("devices/disk"):
        if disk.get("device", "disk") == "disk" and _is_seed(source_path(disk)):
            yield source_path(disk)


def _firmware(top: Element) -> Firmware:
    loader = top.find("os/loader")
    system = top.find("os")
    if system is None or top.findtext("os/type", "").strip() != "hvm":
        return Firmware.UNKNOWN
    has_uefi = system.get("firmware") == "efi" or (loader is not None and loader.get("type") == "pflash")
    return Firmware.UEFI if has_uefi else Firmware.BIOS


def _boot_order(top: Element) -> tuple[BootDevice, ...]:
    named = [BOOT_DEVICES[dev] for boot in top.iterfind("os/boot") if (dev := boot.get("dev", "")) in BOOT_DEVICES]
    devices = named or [boot_device(device) for device in numbered_boot_devices(top)]
    return tuple(dict.fromkeys(devices)) or (BootDevice.DISK,)


def _checkpoint(element: Element) -> Checkpoint:
    return Checkpoint(
        id=element.get("id", ""),
        name=(element.text or "").strip(),
        parent=element.get("parent", ""),
        created_at=_time(element.get("created", "")),
        has_memory=element.get("memory") == "yes",
    )


def _is_seed(path: str) -> bool:
    return path.endswith(f"/{SEED_FILE}")


def _own(top: Element, name: str) -> str:
    return next((element.text or "" for element in _all_own(top, name)), "").strip()


def _all_own(top: Element, name: str) -> Iterator[Element]:
    return top.iterfind(f"metadata/{{{NAMESPACE}}}machine/{{{NAMESPACE}}}{name}")


def _time(text: str) -> datetime | None:
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        return None
    return moment if moment.tzinfo else None
