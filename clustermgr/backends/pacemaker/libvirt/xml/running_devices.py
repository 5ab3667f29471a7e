"""Takes what libvirt chose for the devices of a running machine into its definition: their places on the PCI bus, and
the MAC addresses of network adapters. Pure.

The next start then uses the same values. What the definition has already stays.
"""

from collections.abc import Callable, Hashable, Iterator
from copy import deepcopy
from itertools import groupby
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt.xml.hardware import ALIAS_PREFIX

ADDED_BY_LIBVIRT = ("controller", "memballoon")
"""Devices that libvirt adds to each machine that has none. They take places, too."""
Key = Callable[[Element], Hashable]


def take_places(top: Element, running: Element) -> None:
    """Write the places of the running devices into the definition, with the devices that libvirt has added."""
    devices = top.find("devices")
    if devices is None:
        return
    pairs = list(_pairs(top, running))
    for own, present in pairs:
        if own.tag == "controller" and own.get("index") is None:
            own.set("index", present.get("index", "0"))
        address = present.find("address")
        if own.find("address") is None and address is not None and address.get("type") == "pci":
            own.append(deepcopy(address))
    paired = {id(present) for _, present in pairs}
    for present in running.iterfind("devices/*"):
        if present.tag in ADDED_BY_LIBVIRT and id(present) not in paired:
            devices.append(_without_alias(present))


def take_macs(top: Element, running: Element) -> None:
    """Write the MAC addresses of the running network adapters into the definition."""
    for own, present in _pairs(top, running):
        mac = present.find("mac")
        if own.tag == "interface" and own.find("mac") is None and mac is not None:
            own.insert(0, deepcopy(mac))


def _pairs(top: Element, running: Element) -> Iterator[tuple[Element, Element]]:
    """Yield each device of the definition with the same device of the running machine.

    Devices without a name of their own are the same if they come in the same order, because libvirt keeps it.
    """
    for kind, group in groupby(sorted(top.iterfind("devices/*"), key=_kind), key=_kind):
        own = list(group)
        present = [element for element in running.iterfind("devices/*") if _kind(element) == kind]
        for key in NAMES.get(kind[0], ()):
            named = {name: device for device in present if (name := key(device))}
            for device in list(own):
                if (name := key(device)) and name in named and named[name] in present:
                    yield device, named[name]
                    own.remove(device)
                    present.remove(named[name])
        if kind[0] != "disk":
            yield from zip(own, present, strict=False)


def _kind(device: Element) -> tuple[str, str, str]:
    is_controller = device.tag == "controller"
    model = device.get("model", "") if is_controller and device.get("type") == "pci" else ""
    return device.tag, device.get("type", "") if is_controller else "", model


def _without_alias(device: Element) -> Element:
    copy = deepcopy(device)
    for alias in copy.findall("alias"):
        copy.remove(alias)
    return copy


def _attribute(tag: str, name: str) -> Key:
    def read(device: Element) -> str:
        element = device.find(tag)
        return "" if element is None else element.get(name, "").lower()

    return read


def _own_alias(device: Element) -> str:
    """Return the name that the console gave the device. Those of libvirt are not the same at each start."""
    name = str(_attribute("alias", "name")(device))
    return name if name.startswith(ALIAS_PREFIX) else ""


NAMES: dict[str, tuple[Key, ...]] = {
    "disk": (_attribute("target", "dev"),),
    "interface": (_attribute("mac", "address"), _own_alias),
    "controller": (lambda device: device.get("index"),),
}
"""How devices are recognized, by tag. The first name that both have counts."""
