"""Shows the roles on a guest node as services inside its virtual machine. Pure."""

from collections.abc import Iterator

from clusters.domain.items import Resource, key_of
from clusters.domain.placement.guest_nodes import machine_of
from clusters.domain.state import State
from clusters.domain.states import RoleState
from vms.domain.items import GuestService

STATES = {RoleState.ONLINE: "online", RoleState.OFFLINE: "offline", RoleState.FAILED: "failed"}


def with_guest_services(state: State) -> State:
    services = list(_services(state))
    return state.with_changes((key_of(service), service) for service in services) if services else state


def _services(state: State) -> Iterator[GuestService]:
    for node in state.nodes():
        if (machine := state.find(Resource, machine_of(node))) is None:
            continue
        for role in state.roles_on(node.id):
            shown = STATES.get(role.state, "pending")
            yield GuestService(
                role.id, role.name, node.name, (machine.role,), machine.role, shown, information=role.information
            )
