"""Finds the node that has the screen of a machine."""

from dataclasses import dataclass

from clusters.contract.backend import Refused
from clusters.domain.actions.definition import Tier
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.domain.items import Power, VirtualMachine
from vms.domain.screens import refusal


@dataclass(frozen=True, slots=True)
class Place:
    node: str  # its name
    uuid: str


def place_of(role: str, state: State) -> Place:
    """Raises Refused if the machine has no screen now, or the cluster allows none."""
    if reason := refusal(state, role, Tier.OPERATOR):
        raise Refused(reason)
    machine = state.find(VirtualMachine, role)
    node = state.find(Node, machine.owner) if machine else None
    if machine is None or node is None or not machine.uuid:
        raise Refused(say("screen-machine-unknown"))
    if machine.power in (Power.OFF, Power.SAVED):
        raise Refused(say("screen-machine-stopped"))
    return Place(node.name, machine.uuid)
