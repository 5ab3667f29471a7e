"""Connects the network adapters of a definition, with the parts that depend on their virtual switch. Pure."""

from dataclasses import dataclass
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.libvirt.xml.hardware import adapter
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from vms.domain.vlans import OPEN_VSWITCH

OF_THE_CONNECTION = ("source", "target", "link", "script", "downscript", "ip", "route", "portForward", "guest")
OF_THE_PORT = ("virtualport", "vlan")
OF_THE_HOST = ("hostdev", "vdpa")
"""Types of adapters that are devices of the host. As another type, the guest would get other hardware."""


@dataclass(frozen=True, slots=True)
class Switch:
    """A Linux bridge, or a network of libvirt, which may use Open vSwitch."""

    name: str
    is_bridge: bool
    is_open_vswitch: bool = False


def connect(interface: Element, switch: Switch) -> None:
    """Connect an adapter. On another switch, only Open vSwitch can keep its port and VLAN. Raises Refused."""
    _require_virtual(interface)
    kind = "bridge" if switch.is_bridge else "network"
    source = interface.find("source")
    if interface.get("type") == kind and source is not None and source.get(kind) == switch.name:
        _remove_parts(interface, "link")
        return
    has_other_port = adapter(interface, 0).port not in ("", OPEN_VSWITCH)
    if not switch.is_open_vswitch or has_other_port:
        _remove_parts(interface, *OF_THE_PORT)
    if interface.get("type") == "user":
        _remove_parts(interface, "backend")
    interface.set("type", kind)
    _remove_parts(interface, *OF_THE_CONNECTION)
    SubElement(interface, "source", {kind: switch.name})


def disconnect(interface: Element) -> None:
    """Disconnect the cable of an adapter. Raises Refused."""
    _require_virtual(interface)
    _remove_parts(interface, "link")
    SubElement(interface, "link", {"state": "down"})


def set_vlan(interface: Element, number: int) -> None:
    """Put an adapter into a VLAN, or into none with 0. Raises Refused if its port cannot have one."""
    if number and adapter(interface, 0).port != OPEN_VSWITCH:
        raise Refused(say("vlan-of-the-switch", vlan=number))
    _remove_parts(interface, "vlan")
    if number:
        SubElement(SubElement(interface, "vlan"), "tag", {"id": str(number)})


def _require_virtual(interface: Element) -> None:
    if interface.get("type") in OF_THE_HOST:
        raise Refused(say("adapter-of-the-host", adapter=adapter(interface, 0).id))


def _remove_parts(element: Element, *tags: str) -> None:
    for part in [part for part in element if part.tag in tags]:
        element.remove(part)
