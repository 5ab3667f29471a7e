"""The .rdp file with which Remote Desktop shows the screen of a machine on Hyper-V. It has no account or password."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from ipaddress import IPv6Address

from clusters.domain.actions.permits import Rights
from clusters.domain.items import Node, Role
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.items import VirtualMachine
from vms.domain.screens import refusal

PORT = 2179
GUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE | re.ASCII)
HOST = re.compile(r"[\w.-]{1,253}", re.ASCII)
DEVICE = re.compile(r"CON|PRN|AUX|NUL|(COM|LPT)\d", re.IGNORECASE)  # Windows has no files with these names


@dataclass(frozen=True, slots=True)
class RemoteDesktopFile:
    name: str
    text: str


def has_remote_desktop(state: State) -> bool:
    return Trait.WINDOWS in state.cluster.traits


def remote_desktop_file(
    state: State, role: str, rights: Rights, hosts: Mapping[str, str]
) -> RemoteDesktopFile | Message:
    """Return the file for the present owner node, or why there is none. `hosts` are addresses by the names of nodes.

    Each line of such a file is a setting, so it gets only a checked address and a checked id, and no name.
    """
    if reason := refusal(state, role, rights):
        return reason
    group = state.find(Role, role)
    machine = state.find(VirtualMachine, role)
    if group is None or machine is None or not has_remote_desktop(state):
        return say("screen-no-remote-desktop")
    node = state.find(Node, machine.owner)
    if node is None or not GUID.fullmatch(machine.uuid):
        return say("screen-machine-unknown")
    known = {name.casefold(): host for name, host in hosts.items()}
    if not (address := _address(known.get(node.name.casefold()) or node.name)):
        return say("screen-address-unusable", node=node.name)
    lines = (
        f"full address:s:{address}",
        f"server port:i:{PORT}",
        f"pcb:s:{machine.uuid}",
        "negotiate security layer:i:0",
    )
    return RemoteDesktopFile(_file_name(group.name), "".join(f"{line}\r\n" for line in lines))


def _address(host: str) -> str:
    """Return the host as the file needs it, or "" if it is neither a name nor an IP address."""
    host = host.strip()
    try:
        if ":" in host:
            return f"[{IPv6Address(IPv6Address(host).packed)}]"  # without a zone, which can be any text
        name = host.encode("idna").decode("ascii")
    except ValueError:
        return ""
    return name if HOST.fullmatch(name) else ""


def _file_name(name: str) -> str:
    stem = "-".join(re.findall(r"\w+", name))[:80]
    return f"{stem}.rdp" if stem and not DEVICE.fullmatch(stem) else "machine.rdp"
