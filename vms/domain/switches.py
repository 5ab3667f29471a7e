"""Which virtual switch a new machine gets, and what it means if that is separate on each node."""

from collections import Counter
from collections.abc import Iterable, Sequence

from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.items import HostOffer, VirtualMachine


def preferred_switch(state: State) -> str:
    """Return the switch that forms preselect: it is on most nodes, leaves the node, and has most machines."""
    nodes = Counter(name for offer in state.all(HostOffer) for name in offer.switches)
    users = Counter(adapter.switch for machine in state.all(VirtualMachine) for adapter in machine.adapters)
    local = _local_switches(state)
    return min(nodes, key=lambda name: (-nodes[name], name in local, -users[name], name), default="")


def first_common_switch(of_nodes: Sequence[Sequence[str]]) -> str:
    """Return the switch for a command that names none on Pacemaker. A bridge instead of NAT would expose machines."""
    return next((name for names in of_nodes for name in names if all(name in others for others in of_nodes)), "")


def default_switch_warnings(state: State) -> tuple[Message, ...]:
    if Trait.MACHINE_FILES not in state.cluster.traits:
        return ()
    return switch_warnings(state, [first_common_switch([offer.switches for offer in state.all(HostOffer)])])


def switch_warnings(state: State, switches: Iterable[str]) -> tuple[Message, ...]:
    """Return which of these switches are separate on each node."""
    return tuple(say("switch-is-local", switch=name) for name in sorted(_local_switches(state).intersection(switches)))


def _local_switches(state: State) -> set[str]:
    return {name for offer in state.all(HostOffer) for name in offer.local_switches}
