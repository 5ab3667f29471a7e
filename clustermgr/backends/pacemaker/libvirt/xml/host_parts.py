"""The parts of a definition that depend on its host, after libvirt's page "Domain XML format". Pure.

One table says how each of them ties the machine to its node, and what a clone does with it. An element that this file
does not know ties the machine, too.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto
from ipaddress import ip_address

from clustermgr.backends.pacemaker.parsing.document import Element
from vms.domain.hardware import HostTie


class InClone(Enum):
    KEPT = auto()
    LEFT_OUT = auto()
    REFUSED = auto()  # through it, a clone could change data of its original


@dataclass(frozen=True, slots=True)
class Part:
    """`path` finds the element, and `name` is for messages. Without a `tie`, every node can provide it."""

    path: str
    name: str
    tie: HostTie | None
    in_clone: InClone = InClone.KEPT


def _of_types(tag: str, types: str, tie: HostTie, in_clone: InClone = InClone.KEPT) -> Iterator[Part]:
    return (Part(f"devices/{tag}[@type='{kind}']", f"<{tag} type='{kind}'>", tie, in_clone) for kind in types.split())


PORTS = ("serial", "parallel", "channel", "console")
PARTS = (
    # libvirt migrates a machine with a USB device. For a mediated device, that depends on its driver.
    *_of_types("hostdev", "usb mdev", HostTie.DOUBTFUL, InClone.LEFT_OUT),
    Part("devices/hostdev[teaming]", "<teaming>", HostTie.DOUBTFUL, InClone.LEFT_OUT),
    *_of_types("hostdev", "pci scsi scsi_host", HostTie.NOT_LIVE, InClone.LEFT_OUT),
    Part("devices/hostdev", "<hostdev>", HostTie.NOT_LIVE, InClone.LEFT_OUT),
    Part("devices/interface[@type='hostdev'][teaming]", "<teaming>", HostTie.DOUBTFUL, InClone.LEFT_OUT),
    *_of_types("interface", "hostdev", HostTie.NOT_LIVE, InClone.LEFT_OUT),
    *_of_types("interface", "vdpa", HostTie.DOUBTFUL, InClone.LEFT_OUT),
    *_of_types("interface", "vhostuser ethernet server client udp vds", HostTie.DOUBTFUL),
    *_of_types("disk", "dir nvme vhostuser vhostvdpa", HostTie.DOUBTFUL),
    Part("devices/disk[@device='lun']", "<disk device='lun'>", HostTie.DOUBTFUL, InClone.REFUSED),
    Part("devices/disk/transient", "<transient>", HostTie.ONLY_STARTS),
    Part("devices/disk/source/dataStore", "<dataStore>", HostTie.DOUBTFUL, InClone.REFUSED),
    Part("devices/filesystem", "<filesystem>", HostTie.DOUBTFUL, InClone.REFUSED),
    Part("devices/shmem[@role='master']", "<shmem>", HostTie.DOUBTFUL, InClone.REFUSED),
    Part("devices/shmem", "<shmem>", HostTie.NOT_LIVE, InClone.REFUSED),
    Part("devices/lease", "<lease>", None, InClone.REFUSED),
    Part("devices/pstore", "<pstore>", HostTie.DOUBTFUL, InClone.REFUSED),
    *_of_types("audio", "file", HostTie.DOUBTFUL, InClone.REFUSED),
    *_of_types("audio", "alsa coreaudio dbus jack oss pipewire pulseaudio sdl", HostTie.DOUBTFUL),
    Part("devices/memory/source/path", "<memory><source><path>", HostTie.DOUBTFUL, InClone.REFUSED),
    Part("devices/tpm/backend[@type='emulator']", "<tpm>", HostTie.TPM),
    Part("devices/tpm/backend[@type='passthrough']", "<tpm>", HostTie.NOT_LIVE, InClone.REFUSED),
    Part("devices/tpm/backend[@type!='emulator']", "<tpm>", HostTie.DOUBTFUL, InClone.REFUSED),
    Part("devices/redirdev[@type!='spicevmc']", "<redirdev>", HostTie.DOUBTFUL, InClone.LEFT_OUT),
    Part("devices/smartcard[@type!='spicevmc']", "<smartcard>", HostTie.DOUBTFUL, InClone.LEFT_OUT),
    *(
        Part(f"devices/smartcard[@mode='{mode}']", "<smartcard>", HostTie.DOUBTFUL, InClone.LEFT_OUT)
        for mode in ("host", "host-certificates")
    ),
    Part("devices/input[source]", "<input><source>", HostTie.DOUBTFUL, InClone.LEFT_OUT),
    *(part for tag in PORTS for part in _of_types(tag, "dev pipe nmdm udp", HostTie.DOUBTFUL)),
    *(
        Part(f"devices/{tag}/source[@mode='connect']", f"<{tag}><source mode='connect'>", HostTie.DOUBTFUL)
        for tag in PORTS
    ),
    Part("devices/rng/backend[@model='egd']", "<rng><backend model='egd'>", HostTie.DOUBTFUL),
    Part("devices/rng/backend[.='/dev/hwrng']", "<rng> /dev/hwrng", HostTie.DOUBTFUL),
    Part("devices/video/model/acceleration[@accel3d='yes']", "<acceleration accel3d='yes'>", HostTie.DOUBTFUL),
    Part("devices/graphics/gl[@enable='yes']", "<graphics><gl>", HostTie.DOUBTFUL),
    *_of_types("graphics", "egl-headless sdl desktop dbus", HostTie.DOUBTFUL),
    Part("os/loader[@readonly='no']", "<loader readonly='no'>", None, InClone.REFUSED),
    Part("os/nvram/source", "<nvram><source>", None, InClone.REFUSED),
    Part("{*}commandline/*", "<qemu:commandline>", HostTie.DOUBTFUL, InClone.REFUSED),
    Part("launchSecurity", "<launchSecurity>", HostTie.NOT_LIVE),
    Part("memoryBacking/hugepages", "<hugepages>", HostTie.DOUBTFUL),
    Part("cpu[@migratable='off']", "<cpu migratable='off'>", HostTie.DOUBTFUL),
    Part("cpu/feature[@name='invtsc'][@policy!='disable']", "<feature name='invtsc'>", HostTie.DOUBTFUL),
    *(
        Part(f"cpu[@mode='{mode}']", f"<cpu mode='{mode}'>", HostTie.PROCESSOR)
        for mode in ("host-passthrough", "host-model", "maximum")
    ),
    Part("vcpu[@cpuset]", "<vcpu cpuset>", HostTie.LAYOUT),
    Part("cputune/*[@cpuset]", "<cputune>", HostTie.LAYOUT),
    Part("numatune/*[@nodeset]", "<numatune>", HostTie.LAYOUT),
)
"""The first row that finds an element gives its tie."""

KNOWN = {
    "*": "name uuid hwuuid genid title description metadata os sysinfo memory currentMemory maxMemory memoryBacking "
    "memtune blkiotune vcpu vcpus iothreads iothreadids defaultiothread cputune numatune resource cpu on_poweroff "
    "on_reboot on_crash on_lockfailure pm features clock perf seclabel devices commandline launchSecurity",
    "devices/*": "emulator disk controller lease filesystem interface input hub graphics video serial parallel console "
    "channel sound audio watchdog memballoon rng tpm nvram panic shmem memory iommu vsock hostdev redirdev redirfilter "
    "smartcard pstore",
}
"""The elements that are independent of the host, unless a row of `PARTS` finds them."""


def host_parts(top: Element) -> tuple[tuple[str, str], ...]:
    """Return the names of the parts that tie the machine to its node, each with its `HostTie`."""
    rows: dict[Element, Part] = {}
    for part in PARTS:
        for element in top.iterfind(part.path):
            rows.setdefault(element, part)
    found = [(part.name, part.tie.value) for part in rows.values() if part.tie]
    found += [(name, HostTie.DOUBTFUL.value) for name in _other_parts(top)]
    return tuple(dict.fromkeys(found))


def parts_for_clone(treatment: InClone) -> list[Part]:
    return [part for part in PARTS if part.in_clone is treatment]


def _other_parts(top: Element) -> Iterator[str]:
    for path, known in KNOWN.items():
        tags = (element.tag.rpartition("}")[2] for element in top.iterfind(path) if isinstance(element.tag, str))
        yield from (f"<{tag}>" for tag in tags if tag not in known.split())
    addresses = [listen.get("address", "") for listen in top.iterfind("devices/graphics/listen[@address]")]
    addresses += [screen.get("listen", "") for screen in top.iterfind("devices/graphics[@listen]")]
    if not all(map(_is_on_every_node, addresses)):
        yield "<graphics listen>"


def _is_on_every_node(address: str) -> bool:
    try:
        return ip_address(address).is_loopback or ip_address(address).is_unspecified
    except ValueError:
        return address == "localhost"
