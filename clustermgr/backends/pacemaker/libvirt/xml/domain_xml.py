"""Reads the XML definition of a virtual machine. Pure. The file is on shared storage, so its content is not trusted."""

from collections.abc import Iterator
from dataclasses import dataclass, field

from clustermgr.backends.pacemaker.libvirt.xml.definition_gaps import Gap, find_gaps
from clustermgr.backends.pacemaker.libvirt.xml.hardware import Hardware, read_hardware, total_kib
from clustermgr.backends.pacemaker.libvirt.xml.named_files import files_in_definition
from clustermgr.backends.pacemaker.libvirt.xml.start_needs import start_needs
from clustermgr.backends.pacemaker.parsing.document import Element, parse_number, parse_xml
from vms.domain.needs.rule import StartNeed

SOURCE_ATTRIBUTES = ("file", "dev", "name", "volume", "network", "bridge")
"""First the configured name, then the one that results from it."""
DISK_DEVICES = ("disk", "lun")
TPM_FOLDER = "/var/lib/libvirt/swtpm"
CONNECTED_AGENT = "devices/channel/target[@name='org.qemu.guest_agent.0'][@state='connected']"


@dataclass(frozen=True, slots=True)
class EmulatedTpm:
    """A TPM with its secrets in files on the host. Unless it is persistent, they are deleted with the domain."""

    persistent: bool
    folder: str


@dataclass(frozen=True, slots=True)
class Domain:
    """A machine as it is configured or as it is running."""

    name: str
    uuid: str = ""
    memory_mb: int = 0
    cpus: int = 0
    disks: tuple[tuple[str, str], ...] = ()  # name in the guest, and path or device; without removable disks
    networks: tuple[str, ...] = ()  # one for each adapter
    guest_os: str = ""
    acpi: bool = False  # without it no shutdown request reaches the guest
    tpm: EmulatedTpm | None = None
    hardware: Hardware = field(default_factory=Hardware)
    gaps: frozenset[Gap] = frozenset()  # what libvirt chooses anew at each start
    has_agent: bool = False  # the guest agent of the running machine is connected
    named_paths: frozenset[str] = frozenset()  # all files and folders, also media and logs
    needs: tuple[StartNeed, ...] = ()
    base_images: frozenset[str] = frozenset()  # the definition of a running machine names all


def read_domain(text: str) -> Domain:
    """Read a definition. Raises UnreadableOutput if it is none."""
    top = parse_xml(text, "domain")
    return Domain(
        name=_text(top, "name"),
        uuid=_text(top, "uuid").lower(),
        memory_mb=total_kib(top) // 1024,
        cpus=processors_at_start(top),
        disks=tuple(sorted(_disks(top))),
        networks=tuple(sorted(_network(interface) for interface in top.iterfind("devices/interface"))),
        guest_os=_text(top, "title"),
        acpi=top.find("features/acpi") is not None,
        tpm=_tpm(top),
        hardware=read_hardware(top),
        gaps=find_gaps(top),
        has_agent=top.find(CONNECTED_AGENT) is not None,
        named_paths=frozenset(file.path for file in files_in_definition(top) if not file.pool),
        needs=start_needs(top),
        base_images=frozenset(map(_path, top.iterfind(".//backingStore/source"))),
    )


def _tpm(top: Element) -> EmulatedTpm | None:
    backend = top.find("devices/tpm/backend[@type='emulator']")
    if backend is None:
        return None
    source = backend.find("source")
    path = "" if source is None else source.get("path", "")
    folder = path.rpartition("/")[0] if source is not None and source.get("type") == "file" else path
    return EmulatedTpm(backend.get("persistent_state") == "yes", folder or TPM_FOLDER)


def _text(top: Element, path: str) -> str:
    return (top.findtext(path) or "").strip()


def processors_at_start(top: Element) -> int:
    """Return the number of processors at the start, which may be less than the maximum."""
    vcpu = top.find("vcpu")
    return 0 if vcpu is None else parse_number(vcpu.get("current")) or parse_number((vcpu.text or "").strip()) or 0


def _disks(top: Element) -> Iterator[tuple[str, str]]:
    for disk in top.iterfind("devices/disk"):
        source = disk.find("source")
        target = disk.find("target")
        if disk.get("device", "disk") in DISK_DEVICES and target is not None:
            yield target.get("dev", ""), "" if source is None else _path(source)


def _network(interface: Element) -> str:
    """Return the network of an adapter, or its type if it needs no network, such as `user`."""
    source = interface.find("source")
    return interface.get("type", "") if source is None else _path(source)


def _path(source: Element) -> str:
    return next((path for name in SOURCE_ATTRIBUTES if (path := source.get(name))), "")
