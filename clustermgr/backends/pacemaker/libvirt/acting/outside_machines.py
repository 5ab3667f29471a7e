"""Refuses commands that would harm machines which run on a node, but not in the cluster. Pure.

Pacemaker cannot move them. If their node were paused, or its Cluster service stopped, it would unmount the shared
volumes, and the machines would end.
"""

from collections.abc import Iterator, Mapping

from clustermgr.backends.pacemaker.libvirt.misplaced_machines import USING_DISKS, MisplacedMachine
from clusters.domain.commands import BringOnline, Command, ManageRole, PauseNode, StartRole, StopNode
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from vms.domain.items import UnclusteredMachine, VirtualMachine
from vms.domain.volumes import used_volumes

STARTS = (StartRole, BringOnline)
UNMOUNTING = (PauseNode, StopNode)


def command_refusal(command: type, key: Key, state: State, misplaced: Mapping[str, MisplacedMachine]) -> Message:
    """Return which machines prevent the command, or NOTHING. `misplaced` are machines of roles, by role."""
    if command in STARTS and key.id in misplaced:
        return misplaced[key.id].information
    return _unmount_refusal(key.id, state, misplaced) if command in UNMOUNTING else NOTHING


def request_refusal(command: Command, state: State, misplaced: Mapping[str, MisplacedMachine]) -> Message:
    """Do the same for a command with its values. A role that is managed again starts, unless Pacemaker has found it."""
    is_start = isinstance(command, ManageRole) and command.on
    return command_refusal(StartRole if is_start else type(command), command.subject, state, misplaced)


def _unmount_refusal(node: str, state: State, misplaced: Mapping[str, MisplacedMachine]) -> Message:
    found = state.find(Node, node)
    names = sorted({machine.name for machine in _outside(node, state, misplaced) if _uses_volumes(state, machine)})
    return say("volumes-in-use", node=found.name, machines=", ".join(names)) if found and names else NOTHING


def _outside(node: str, state: State, misplaced: Mapping[str, MisplacedMachine]) -> Iterator[VirtualMachine]:
    for outside in state.all(UnclusteredMachine):
        if outside.machine.owner == node and outside.machine.power in USING_DISKS:
            yield outside.machine
    for identity, place in misplaced.items():
        role = state.find(Role, identity)
        machine = state.find(VirtualMachine, identity)
        if role and machine and role.owner != node and node in place.hosts:
            yield machine


def _uses_volumes(state: State, machine: VirtualMachine) -> bool:
    return not machine.is_hardware_known or bool(used_volumes(state, machine))
