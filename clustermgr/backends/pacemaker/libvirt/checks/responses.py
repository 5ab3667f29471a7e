"""Decides on which nodes libvirt is down, from the results of the regular query for machines.

An answer that comes too late for one observation is still an answer. Only a query that reaches its own deadline counts.
"""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace

from clusters.contract.ssh.errors import LibvirtStopped, ProgramMissing, TimedOut, TransportError
from clusters.domain.commands import MoveRole, StopRole
from clusters.domain.items import Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import hypervisors
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.node_states import IN_SERVICE
from vms.domain.commands import LiveMigrate, QuickMigrate, SaveMachine, ShutDownMachine, TurnOffMachine

TIMEOUTS_UNTIL_DOWN = 2
STOPPING = frozenset({MoveRole, LiveMigrate, QuickMigrate, StopRole, SaveMachine, ShutDownMachine, TurnOffMachine})


class Responses:
    """Nodes are identified by name."""

    def __init__(self) -> None:
        self._answering: set[str] = set()
        self._down: set[str] = set()
        self._timeouts = Counter[str]()

    def record_answer(self, node: str) -> None:
        self._answering.add(node)
        self._down.discard(node)
        del self._timeouts[node]

    def record_error(self, node: str, error: TransportError) -> None:
        self._answering.discard(node)
        if isinstance(error, TimedOut):
            self._timeouts[node] += 1
        # If no node has virsh, the machines use another hypervisor.
        is_missing = isinstance(error, ProgramMissing) and bool(self._answering)
        if isinstance(error, LibvirtStopped) or is_missing or self._timeouts[node] >= TIMEOUTS_UNTIL_DOWN:
            self._down.add(node)

    def with_errors(
        self, state: State, of_cluster: Mapping[str, Message], of_libvirt: Mapping[str, TransportError]
    ) -> State:
        """Return the nodes with the reasons why they or their hypervisors do not respond."""
        changes = []
        for node in state.nodes():
            reasons = [of_cluster.get(node.name, NOTHING)]
            if node.name in of_cluster or node.state not in IN_SERVICE:
                del self._timeouts[node.name]  # the whole node is silent, which says nothing about libvirt
            if error := of_libvirt.get(node.name):
                reasons += [error.message, self._conclusion(node, state, node.name not in of_cluster)]
            if added := dict.fromkeys(filter(None, reasons)):
                changes.append((key_of(node), replace(node, remarks=(*node.remarks, *added))))
        return state.with_changes(changes)

    def _conclusion(self, node: Node, state: State, is_reached: bool) -> Message:
        if node.information.code == "node-left" and any(resource.locked for resource in state.all(Resource)):
            return say("left-and-silent", node=node.name)
        if node.name in self._answering or node.state not in IN_SERVICE or not is_for_machines(node, state):
            return NOTHING
        if node.name in self._down:
            return say("hypervisor-down", node=node.id)
        return say("hypervisor-unconfirmed", node=node.id) if is_reached else NOTHING


def is_for_machines(node: Node, state: State) -> bool:
    """A node that only gives its vote needs no libvirt."""
    machines = (resource for resource in state.all(Resource) if resource.type == "virtual-machine")
    return any(machine.possible_owners is None or node.id in machine.possible_owners for machine in machines)


def stop_refusal(command: type, key: Key, state: State) -> Message:
    """Return that the command needs libvirt on the machine's node. A stop that fails gets the node fenced."""
    role = state.find(Role, key.id) if command in STOPPING else None
    if role is None or role.type is not RoleType.VIRTUAL_MACHINE or role.state is not RoleState.ONLINE:
        return NOTHING
    owner = state.find(Node, role.owner)
    return hypervisors.departure_refusal(owner.id) if owner and hypervisors.is_down(owner) else NOTHING
