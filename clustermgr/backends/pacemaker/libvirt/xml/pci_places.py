"""Gives the devices of a virtual machine fixed places on its PCI bus. Pure.

libvirt numbers devices without a place again at each start. After a device was added or removed, the others would then
change their places, and with them the names of network adapters in the guest.

On machines of the type q35, each device is behind a port of its own. A running machine cannot get more ports.
"""

from collections.abc import Iterator
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.parsing.document import parse_number

FREE_PORTS = 12  # for disks and adapters that are added while the machine is running
PORT = "pcie-root-port"
VIDEO = {"pcie-root": 1, "pci-root": 2}
"""The place of the screen on the first bus, where QEMU expects it."""
FIRST_PLACE = {"pcie-root": 2, "pci-root": 3}
LAST_PLACE = {"pcie-root": 0x1E, "pci-root": 0x1F}  # the chipset of q35 is behind it
FUNCTIONS = 8
PLUGGED = ("interface", "memballoon", "rng")
PLUGGED_CONTROLLERS = ("usb", "virtio-serial", "scsi")
CHIPSET = {("sata", "pcie-root"): (0x1F, 2), ("ide", "pci-root"): (1, 1)}
"""Controllers that are parts of the chipset: slot and function."""
Place = tuple[int, int, int]  # bus, slot and function


def root_of(top: Element) -> str:
    """Return the model of the first bus: "pcie-root" for q35, and "pci-root" for i440fx."""
    system = top.find("os/type")
    return "pcie-root" if system is not None and "q35" in system.get("machine", "") else "pci-root"


def place_devices(top: Element) -> None:
    """Give each device without a place one, and keep ports free for more."""
    root = root_of(top)
    for device in [element for element in top.iterfind("devices/*") if element.find("address") is None]:
        fixed = CHIPSET.get((device.get("type", ""), root)) if device.tag == "controller" else None
        if device.tag == "video":
            _put(device, (0, VIDEO[root], 0))
        elif fixed:
            _put(device, (0, *fixed))
        elif needs_place(device):
            _put(device, free_place(top) or _new_port(top))
    keep_ports_free(top)


def needs_place(device: Element) -> bool:
    """Return whether the device is plugged into the PCI bus."""
    if device.tag == "disk":
        target = device.find("target")
        return target is not None and target.get("bus") == "virtio"
    if device.get("model") == "none":  # it only keeps libvirt from adding such a device
        return False
    return device.tag in PLUGGED or (device.tag == "controller" and device.get("type") in PLUGGED_CONTROLLERS)


def put_in_free_place(device: Element, *definitions: Element) -> None:
    """Give a new device a place that is free in all definitions. Without one, libvirt reports the error.

    While other devices have no place, libvirt has to find one for all, or they would get others than before.
    """
    if not needs_place(device) or any(lacks_places(top) for top in definitions):
        return
    if place := free_place(*definitions):
        _put(device, place)


def lacks_places(top: Element) -> bool:
    """Return whether libvirt chooses the place of a device at each start."""
    return any(needs_place(element) and element.find("address") is None for element in top.iterfind("devices/*"))


def free_place(*definitions: Element) -> Place | None:
    """Return a place that is free in all definitions, or None."""
    used = {place for top in definitions for place in used_places(top)}
    if root_of(definitions[0]) == "pci-root":
        slots = {slot for bus, slot, _ in used if bus == 0}
        return next(((0, slot, 0) for slot in _slots("pci-root") if slot not in slots), None)
    buses = {bus for bus, _, _ in used}
    common = set.intersection(*({*_ports(top)} for top in definitions))
    return next(((port, 0, 0) for port in sorted(common - buses)), None)


def keep_ports_free(top: Element) -> None:
    """Add ports for devices that are added while the machine is running. Other devices keep their places."""
    if root_of(top) == "pcie-root" and any(_ports(top)):
        used = {bus for bus, _, _ in used_places(top)}
        for _ in range(FREE_PORTS - len({*_ports(top)} - used)):
            _new_port(top)


def used_places(top: Element) -> Iterator[Place]:
    for address in top.iterfind("devices/*/address[@type='pci']"):
        yield _place(address)


def _place(address: Element) -> Place:
    bus, slot, function = (_number(address.get(name, "")) for name in ("bus", "slot", "function"))
    return bus, slot, function


def _number(text: str) -> int:
    """Return a number as libvirt reads it, such as 0x1f, or -1 if it is none."""
    try:
        return int(text or "0", 0)
    except ValueError:
        return -1


def _ports(top: Element) -> Iterator[int]:
    """Yield the buses behind the ports."""
    for controller in top.iterfind(f"devices/controller[@model='{PORT}']"):
        if (index := parse_number(controller.get("index"))) is not None:
            yield index


def _new_port(top: Element) -> Place:
    """Add a port, and return the place behind it. On i440fx, which has no ports, raise ValueError."""
    devices = top.find("devices")
    used = {*used_places(top)}
    if devices is None or root_of(top) == "pci-root":
        raise ValueError("no free place")
    shared = {
        place[1]
        for address in top.iterfind(f"devices/controller[@model='{PORT}']/address[@multifunction='on']")
        if (place := _place(address))[0] == 0
    }
    place = next(
        (0, slot, function)
        for slot in _slots("pcie-root")
        for function in range(FUNCTIONS)
        if (0, slot, function) not in used and (slot in shared or (not function and not _is_used(slot, used)))
    )
    controllers = top.iterfind("devices/controller[@type='pci']")
    index = max((parse_number(controller.get("index")) or 0 for controller in controllers), default=0) + 1
    last = [*devices.iterfind("controller[@type='pci']")][-1:]
    port = Element("controller", {"type": "pci", "index": str(index), "model": PORT})
    devices.insert([*devices].index(last[0]) + 1 if last else 0, port)
    _put(port, place, **({} if place[2] else {"multifunction": "on"}))
    return index, 0, 0


def _is_used(slot: int, used: set[Place]) -> bool:
    return any(bus == 0 and other == slot for bus, other, _ in used)


def _slots(root: str) -> range:
    return range(FIRST_PLACE[root], LAST_PLACE[root] + 1)


def _put(device: Element, place: Place, **more: str) -> None:
    bus, slot, function = place
    values = {"domain": "0x0000", "bus": f"0x{bus:02x}", "slot": f"0x{slot:02x}", "function": f"0x{function:x}"}
    SubElement(device, "address", {"type": "pci", **values, **more})
