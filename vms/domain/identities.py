"""What tells a virtual machine from another one with the same name."""

from clusters.domain.observing import identities
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.commands import CreateMachine, DeleteMachine
from vms.domain.items import VirtualMachine


def identity_of(state: State, role: str) -> str:
    """Return the UUID of the role's machine, or "". A simulated one without a UUID has the time of its creation."""
    machine = state.find(VirtualMachine, role)
    if machine is None:
        return ""
    if machine.uuid or not identities.has_trait(state, Trait.SIMULATED):
        return machine.uuid.lower()
    return machine.created_at.isoformat() if machine.created_at else "from the beginning"


IDENTITIES = (
    identities.IDENTITIES.register({VirtualMachine.kind: identity_of}),
    identities.CREATIONS.register(CreateMachine.name),
    identities.DELETIONS.register(DeleteMachine.name),
)
