"""Reads what hosts and shared volumes offer to new machines from the output of programs. Pure.

The folder and the ending of its name decide the type of a file, because nothing else is known of most files:

- `*.iso` is an installation medium;
- a disk image in a folder named `templates` or `images` is a template;
- any other disk image is a disk.
"""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import PurePosixPath
from typing import Any

from clustermgr.backends.pacemaker.libvirt.xml.hardware import SEED_FILE
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import UefiFiles, read_uefi_files
from clustermgr.backends.pacemaker.parsing.document import Element, parse_xml
from vms.domain.hardware import Firmware
from vms.domain.items import FileType
from vms.domain.vlans import OPEN_VSWITCH
from vms.domain.windows.windows_paths import ANSWER_MEDIUM

IMAGE_ENDINGS = (".qcow2", ".img", ".raw")
DEFINITION_ENDING = ".xml"
INCOMPLETE_MARK = ".console-incomplete"  # a file in the folder of a new machine, until it is a role
TEMPLATE_FOLDERS = ("templates", "images")
CLOUD_IMAGE = re.compile(r"cloud|generic", re.IGNORECASE)
"""Names of images that read cloud-init data, such as debian-12-genericcloud-amd64.qcow2."""
SKIP_SYSTEM_FOLDERS = ("-regex", r".*/(lost\+found|\.snapshots?|\.zfs)", "-prune", "-o")
"""Lets `find` leave out the folders of the file system itself: that of fsck, which only root may read, and those that
show earlier states of the volume."""
LISTED_LEVELS = 2  # a volume, and its direct folders
MAX_LEVELS = 5
FILES = ("-regextype", "posix-extended", *SKIP_SYSTEM_FOLDERS, "-type", "f",
         "-iregex", r".*(\.(qcow2|img|raw|iso|xml)|/\.console-incomplete)",
         "-printf", r"%s\t%b\t%T@\t%p\0")  # fmt: skip
"""Arguments of `find`, after the folder and the depth."""
LOCAL_MODES = ("nat", "route", "open")
"""libvirt gives networks that are forwarded like this a bridge and addresses of their own on each node."""
CONTAINER_BRIDGE = re.compile(r"(docker|podman|cni-podman|cni|lxcbr|lxdbr|incusbr)[0-9]+|br-[0-9a-f]{12}")
BLOCK_BYTES = 512
MAX_NAME = 100
MAX_TYPES = 16  # the newest
MIB = 1024**2
NUMBER = re.compile(r"[0-9]{1,20}")  # Python refuses to read one with thousands of digits
VERSION = re.compile(r"\d+")


@dataclass(frozen=True, slots=True)
class FoundFile:
    """A file on a volume. `changed` is the time of its last change, as text."""

    path: str
    size_mb: int
    used_mb: int
    changed: str

    @property
    def type(self) -> FileType | None:
        """Return what a machine can use it for, or None."""
        path = PurePosixPath(self.path)
        if path.suffix.lower() == ".iso":
            return None if path.name in (SEED_FILE, ANSWER_MEDIUM) else FileType.ISO
        if path.suffix.lower() not in IMAGE_ENDINGS:
            return None
        return FileType.TEMPLATE if path.parent.name.lower() in TEMPLATE_FOLDERS else FileType.DISK

    @property
    def incomplete_machine(self) -> str:
        """Return the name of the machine whose creation this file marks as incomplete, or ""."""
        path = PurePosixPath(self.path)
        return path.parent.name if path.name == INCOMPLETE_MARK else ""

    @property
    def is_definition(self) -> bool:
        return self.path.lower().endswith(DEFINITION_ENDING)


@dataclass(frozen=True, slots=True)
class Image:
    """A disk image. `backing` is another file that it needs; `snapshots` are the names of those inside it. `size` is
    that of the disk in bytes."""

    format: str
    size_mb: int
    backing: str = ""
    snapshots: tuple[str, ...] = ()
    used_mb: int = 0
    size: int = 0


@dataclass(frozen=True, slots=True)
class Capabilities:
    """What the hypervisor of a node supports. `accelerated`: the processor runs the guests itself (KVM).

    `uefi` are the files of its UEFI firmware, `video` the models of screens. `has_tpm`: it emulates a TPM, whose keys
    all nodes have.
    """

    machine_types: tuple[str, ...] = ()
    firmware: tuple[Firmware, ...] = ()
    accelerated: bool = False
    uefi: tuple[UefiFiles, ...] = ()
    video: tuple[str, ...] = ()
    has_tpm: bool = False
    processor: str = ""  # vendor and model
    all_machine_types: frozenset[str] = frozenset()
    processor_models: frozenset[str] = frozenset()  # that it can give to guests
    host_uuid: str = ""


@dataclass(frozen=True, slots=True)
class NetworkKind:
    """How a network of libvirt is connected. The defaults are for one that has not been read."""

    is_local: bool = True
    is_open_vswitch: bool = False


def read_network(text: str) -> NetworkKind:
    """Read the output of `virsh net-dumpxml`. Raises UnreadableOutput."""
    top = parse_xml(text, "network")
    forward = top.find("forward")
    return NetworkKind(
        is_local=forward is None or forward.get("mode", "nat") in LOCAL_MODES,
        is_open_vswitch=top.find(f".//virtualport[@type='{OPEN_VSWITCH}']") is not None,
    )


def levels_to_list(volume: str, disks: Iterable[str]) -> int:
    """Return how deep the files of a volume are listed: as deep as machines keep their disks there."""
    folder = f"{volume.rstrip('/')}/"
    depths = (path.removeprefix(folder).count("/") + 1 for path in disks if path.startswith(folder))
    return min(max([LISTED_LEVELS, *depths]), MAX_LEVELS)


def read_files(text: str) -> Iterator[FoundFile]:
    """Read the output of `find` with the arguments `FILES`."""
    for line in text.split("\0"):
        size, _, rest = line.partition("\t")
        blocks, _, rest = rest.partition("\t")
        changed, _, path = rest.partition("\t")
        if NUMBER.fullmatch(size) and NUMBER.fullmatch(blocks) and path and path.isprintable():
            yield FoundFile(path, -(-int(size) // MIB), -(-int(blocks) * BLOCK_BYTES // MIB), changed)


def named_format(path: str) -> str:
    """Return the format that the ending of a disk names, or "". Images called .img may have any format."""
    ending = PurePosixPath(path).suffix.lower().removeprefix(".")
    return ending if ending in ("qcow2", "raw") else ""


def read_image(text: str) -> Image | None:
    """Read the output of `qemu-img info --output=json`."""
    try:
        facts: Any = json.loads(text)
        snapshots = tuple(str(fact["name"]) for fact in facts.get("snapshots", ()))
        content = facts.get("format-specific", {}).get("data", {}).get("data-file")
        backing = str(facts.get("full-backing-filename") or facts.get("backing-filename") or content or "")
        size = int(facts["virtual-size"])
        used_mb = int(facts.get("actual-size", 0)) // MIB
        return Image(str(facts["format"]), -(-size // MIB), backing, snapshots, used_mb, size)
    except ValueError, KeyError, TypeError, AttributeError, OverflowError:
        return None


def read_capabilities(host: str, domain: str, descriptions: str = "", shares_tpm: bool = False) -> Capabilities:
    """Read the output of `virsh capabilities`, and of `virsh domcapabilities` if there is one. Raises UnreadableOutput.

    `descriptions` are those of the firmware packages. `shares_tpm`: all nodes have the keys of emulated TPMs.
    """
    top = parse_xml(host, "capabilities")
    details = parse_xml(domain or "<domainCapabilities/>", "domainCapabilities")
    wanted = top.findtext("host/cpu/arch")
    guests = (arch for arch in top.iterfind("guest/arch") if arch.get("name") == wanted)
    types = {name for guest in guests for name in _machine_types(guest)}
    machines = top.iterfind("guest//machine")
    offers_uefi = any(value.text == "efi" for value in details.iterfind("os/enum[@name='firmware']/value"))
    firmware = (Firmware.BIOS, Firmware.UEFI) if offers_uefi else (Firmware.BIOS,)
    tpm_backends = details.iterfind("devices/tpm/enum[@name='backendModel']/*")
    emulates_tpm = any(value.text == "emulator" for value in tpm_backends)
    return Capabilities(
        tuple(sorted(types, key=_preference)[:MAX_TYPES]),
        firmware,
        accelerated=details.findtext("domain") == "kvm",
        uefi=read_uefi_files(descriptions),
        video=tuple(value.text or "" for value in details.iterfind("devices/video/enum[@name='modelType']/value")),
        has_tpm=emulates_tpm and shares_tpm,
        processor=_processor(top),
        all_machine_types=frozenset(
            name.strip() for one in machines for name in (one.text, one.get("canonical")) if name
        ),
        processor_models=frozenset(model.text or "" for model in details.iterfind("cpu/mode/model[@usable='yes']")),
        host_uuid=top.findtext("host/uuid", "").strip(),
    )


def _processor(top: Element) -> str:
    """Return vendor and model, or "" if libvirt does not know both."""
    words = [top.findtext(f"host/cpu/{tag}", "").strip()[:MAX_NAME] for tag in ("vendor", "model")]
    return " ".join(words) if all(words) else ""


def _machine_types(guest: Element) -> Iterator[str]:
    """Return the types with a version. A type without one would change when the host is upgraded."""
    for machine in guest.iterfind("machine"):
        name = (machine.get("canonical") or machine.text or "").strip()
        if VERSION.search(name.rpartition("-")[2]) and machine.get("deprecated") != "yes":
            yield name


def _preference(name: str) -> tuple[bool, list[int], str]:
    """Sort q35 before others, and new versions before old ones."""
    return "q35" not in name, [-int(number) for number in VERSION.findall(name.rpartition("-")[2])], name


def read_space(text: str) -> tuple[int, int]:
    """Return size and used space in MiB from the output of `df --block-size=1M --output=size,used`, or 0."""
    words = text.split()[-2:]
    return (int(words[0]), int(words[1])) if len(words) == 2 and all(map(NUMBER.fullmatch, words)) else (0, 0)


def read_bridges(text: str) -> tuple[str, ...]:
    """Return the bridges of a host from the output of `ip -json link show type bridge`, without those of libvirt."""
    try:
        links: Any = json.loads(text or "[]")
        names = [str(link["ifname"]) for link in links if link]
    except ValueError, KeyError, TypeError:
        return ()
    return tuple(name for name in names if not name.startswith("virbr"))
