"""Makes the definition of a clone from that of its original. Pure.

The guest finds the same devices in the same places. Whatever identifies the original, or can be used by only one
machine, is replaced or removed.
"""

from collections.abc import Mapping
from copy import deepcopy
from datetime import datetime
from uuid import UUID, uuid5
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.libvirt.xml import adapter_edits
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.hardware import disk_file, read_hardware
from clustermgr.backends.pacemaker.libvirt.xml.host_parts import InClone, parts_for_clone
from clustermgr.backends.pacemaker.libvirt.xml.mac_addresses import fixed_mac
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from vms.domain.commands import CloneMachine

SWITCHED_ADAPTERS = ("network", "bridge", "direct", "user")
LEFT_OUT = (
    "description", "hwuuid", "sysinfo/system/entry[@name='uuid']", "sysinfo/*/entry[@name='serial']",
    *(part.path for part in parts_for_clone(InClone.LEFT_OUT)),
    "devices/interface/mac", "devices/interface/target", "devices/interface/portForward",
    "devices/interface/filterref/parameter[@name='MAC']", "devices/tpm/backend/source", "devices/*/log",
)  # fmt: skip
CHOSEN_BY_LIBVIRT = {
    ".": ("id",),
    "devices/interface/source": ("portid",),
    "devices/interface/backend": ("logFile",),
    "devices/interface/virtualport/parameters": ("interfaceid", "instanceid"),
    "devices/graphics": ("port", "tlsPort", "websocket", "socket"),
    "devices/graphics/listen": ("socket",),
    "devices/vsock/cid": ("address",),
}
PORTS = ("serial", "parallel", "console", "channel")
PORTS_ON_THE_HOST = ("file", "pipe", "dev", "unix", "tcp", "udp", "pty")


def clone_definition(original: Element, command: CloneMachine, uuid: str, created_at: datetime) -> Element:
    """Return the definition of the clone, which still needs `set_files`. Raises Refused."""
    top = deepcopy(original)
    _remove(top, *LEFT_OUT)
    _require_copyable(top)
    for path, names in CHOSEN_BY_LIBVIRT.items():
        for element in top.iterfind(path):
            element.attrib = {name: value for name, value in element.items() if name not in names}
    _set_identity(top, command.machine, uuid)
    _set_metadata(top, created_at)
    _set_own_ports(top)
    for number, interface in enumerate(top.iterfind("devices/interface")):
        SubElement(interface, "mac", {"address": fixed_mac(uuid, f"copy/{number}")})  # the id of no later adapter
        if not command.connect:
            adapter_edits.disconnect(interface)
    return top


def set_files(top: Element, disks: Mapping[str, str], nvram: str, seed: str = "") -> None:
    """Give the clone its own files, and empty its drives. `disks` are by their name in the guest, and the ending of
    each path is its format. `seed` replaces the medium with cloud-init data, which is otherwise removed."""
    for disk in top.findall("devices/disk"):
        _remove(disk, "source", "backingStore", "mirror", "auth", "encryption")
        disk.set("type", "file")
        path = disks.get(disk_file(disk).target)
        is_seed = not path and disk.get("device", "disk") == "disk"
        for driver in disk.iterfind("driver"):
            driver.set("type", path.rpartition(".")[2] if path else "raw")
        if path:
            SubElement(disk, "source", {"file": path})
        elif is_seed and seed:
            SubElement(disk, "source", {"file": seed})
        elif is_seed:
            edits.remove_device(top, disk)
    for settings in top.iterfind("os/nvram"):
        settings.text = nvram


def _require_copyable(top: Element) -> None:
    parts = [part.name for part in parts_for_clone(InClone.REFUSED) if top.find(part.path) is not None]
    if any(loader.get("readonly") != "yes" for loader in top.iterfind("os/loader[@type='pflash']")):
        parts.append("<loader readonly='no'>")  # also without the attribute
    kinds = (interface.get("type") for interface in top.iterfind("devices/interface"))
    parts += [f"<interface type='{kind}'>" for kind in kinds if kind not in SWITCHED_ADAPTERS]
    if parts:
        raise Refused(say("clone-parts-shared", parts=", ".join(dict.fromkeys(parts))))
    for disk in top.iterfind("devices/disk[shareable]"):
        if disk.get("device", "disk") == "disk":
            raise Refused(say("clone-disk-shared", name=disk_file(disk).label))


def _set_identity(top: Element, name: str, uuid: str) -> None:
    _remove(top, "name", "uuid")
    for place, (tag, text) in enumerate((("name", name), ("uuid", uuid))):
        top.insert(place, Element(tag))
        top[place].text = text
    for generation in top.iterfind("genid"):  # tells Windows that it is a copy
        generation.text = str(uuid5(UUID(uuid), "generation"))


def _set_metadata(top: Element, created_at: datetime) -> None:
    """Keep only the operating system and the minimum of memory. Other tools would take the clone for their machine."""
    minimum_mb = read_hardware(top).memory_min_mb
    for metadata in top.iterfind("metadata"):
        metadata[:] = metadata.findall("{*}libosinfo")
    edits.set_own(top, "created", [created_at.isoformat(timespec="seconds")])
    edits.SETTERS["memory_min_mb"](top, minimum_mb)


def _set_own_ports(top: Element) -> None:
    """Let libvirt choose the sockets and ports on the host, which the original could otherwise not open any more."""
    for port in top.iterfind("devices/*"):
        if port.tag in PORTS and port.get("type") in PORTS_ON_THE_HOST:
            is_socket = port.tag == "channel" and port.get("type") == "unix"
            port.attrib = {"type": "unix" if is_socket else "pty"}
            _remove(port, "source", "protocol")
    for screen in top.iterfind("devices/graphics"):
        if screen.get("type") in ("vnc", "spice", "rdp"):
            screen.set("autoport", "yes")
    for number in top.iterfind("devices/vsock/cid"):
        number.set("auto", "yes")


def _remove(top: Element, *paths: str) -> None:
    unwanted = {element for path in paths for element in top.iterfind(path)}
    for parent in [*top.iter()]:
        parent[:] = [child for child in parent if child not in unwanted]
