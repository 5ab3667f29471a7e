"""The fields of services that are clustered inside virtual machines."""

from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.api.schemas import MessageOut
from vms.domain.items import GuestService, VirtualMachine


class GuestServiceData(Identity):
    """A service of a guest cluster, whose nodes are virtual machines."""

    state: Annotated[str, Field(description="online, pending, failed or offline.")]
    guest_cluster: str
    machines: Annotated[list[str], Field(description="The ids of the machines that can run the service.")]
    machine_names: list[str | None]
    machine: Annotated[str | None, Field(description="The id of the machine that runs the service.")]
    machine_name: str | None
    restarts: int
    failovers: int
    information: MessageOut | None


def describe_service(service: GuestService, others: References) -> GuestServiceData:
    return {
        "id": service.id,
        "name": service.name,
        "state": service.state,
        "guest_cluster": service.guest_cluster,
        "machines": list(service.nodes),
        "machine_names": others.names(VirtualMachine, service.nodes),
        "machine": service.owner or None,
        "machine_name": others.name(VirtualMachine, service.owner),
        "restarts": service.restarts,
        "failovers": service.failovers,
        "information": others.message(service.information),
    }


STATES = ("online", "pending", "failed", "offline")
GUEST_SERVICES = ObjectKind(
    GuestService, "guest-services", "guest service", GuestServiceData, describe_service, ("state",), STATES
)
