"""Connects to the screen of a virtual machine: QEMU's VNC server, on the loopback address of its host."""

from collections.abc import Mapping

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_number, parse_xml
from clusters.contract.backend import Refused, Stream
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport, query
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.domain.items import VirtualMachine


async def open_screen(role: str, state: State, transports: Mapping[str, Transport]) -> Stream:
    """Return a connection to the VNC server of the machine on its present owner. Raises Refused or Unreachable."""
    machine = state.find(VirtualMachine, role)
    node = state.find(Node, machine.owner) if machine else None
    if machine is None or node is None or not machine.uuid:
        raise Refused(say("screen-machine-unknown"))
    transport = hosts.transport_of(node.name, transports)
    # The UUID, because libvirt may know the machine by another name than the cluster.
    running = await hosts.run(transport, query(*hosts.VIRSH_READ, "dumpxml", "--domain", machine.uuid))
    if running.code != 0:
        raise Refused(say("screen-not-on-node", node=node.name))
    port = vnc_port(running.out)
    if port is None:
        raise Refused(say("screen-without-vnc"))
    try:
        return await transport.open_port(port)
    except TransportError as error:
        raise Refused(error.message) from error


def vnc_port(definition: str) -> int | None:
    """Return the port of the VNC server in the definition of a running machine, or None if it has no such port."""
    try:
        displays = parse_xml(definition, "domain").iterfind("devices/graphics[@type='vnc']")
    except UnreadableOutput:
        return None
    ports = (parse_number(display.get("port")) for display in displays)
    return next((port for port in ports if port and 0 < port < 65536), None)
