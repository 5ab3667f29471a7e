"""The machines of all nodes, roles or not, in the form that the gate before harmful steps needs."""

from collections.abc import Collection, Iterator

from clusters.domain.requests.announced_stops import AnnouncedMachine
from clusters.domain.state import State
from vms.domain.conditions import OWNER_ONLY
from vms.domain.items import UnclusteredMachine, VirtualMachine
from vms.domain.volumes import volumes_of


def hosted_machines(state: State, nodes: Collection[str] | None = None) -> Iterator[AnnouncedMachine]:
    for machine in state.all(VirtualMachine):
        if nodes is None or machine.owner in nodes:
            yield _hosted(machine, machine.owner, machine.role)
    for outside in state.all(UnclusteredMachine):
        if nodes is None or outside.node in nodes:
            yield _hosted(outside.machine, outside.node, "")


def _hosted(machine: VirtualMachine, node: str, role: str) -> AnnouncedMachine:
    return AnnouncedMachine(
        machine.uuid, machine.name, node, role, frozenset(volumes_of(machine)), machine.power in OWNER_ONLY
    )
