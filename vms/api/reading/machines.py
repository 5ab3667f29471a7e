"""The fields of virtual machines."""

from datetime import datetime
from typing import Annotated

from pydantic import Field

from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.objects.roles import ROLE_STATES, RoleSummary, summarize_role
from clusters.api.reading.references import References
from clusters.api.schemas import MessageOut
from clusters.domain.items import Disk, Role
from clusters.domain.states import RoleState, RoleType
from vms.api.reading.hardware import AdapterData, VirtualDiskData, describe_adapter, describe_disk
from vms.domain.items import Heartbeat, Power, VirtualMachine


class MachineData(RoleSummary):
    """A virtual machine. Its role has the same id, and the settings for failover."""

    power: Power
    heartbeat: Heartbeat
    uuid: str | None
    memory_mb: int | None
    cpus: int | None
    ip_addresses: Annotated[
        list[str], Field(description="As the guest reports them, IPv4 first. Empty if none are known.")
    ]
    computer_name: Annotated[str | None, Field(description="As the guest reports it.")]
    guest_os: str | None
    firmware: Annotated[str | None, Field(description="bios (generation 1) or uefi (generation 2).")]
    started_at: datetime | None
    created_at: datetime | None
    tags: list[str]
    notes: str
    disk: Annotated[str | None, Field(description="The id of the disk or shared volume with its files.")]
    disk_name: str | None
    disks: Annotated[
        list[VirtualDiskData] | None, Field(description="The first is the one that the machine starts from.")
    ]
    adapters: list[AdapterData] | None
    checkpoint_count: int | None
    pending: Annotated[list[str], Field(description="The names of the settings that change at the next start.")]
    warnings: list[MessageOut]


def describe_machine(machine: VirtualMachine, others: References) -> MachineData:
    role = others.item(Role, machine.role) or _unknown_role(machine)
    is_known = machine.is_hardware_known
    return {
        **summarize_role(role, others),
        "id": machine.id,
        "name": machine.name,
        "power": machine.power,
        "heartbeat": machine.heartbeat,
        "uuid": machine.uuid or None,
        "memory_mb": machine.memory_mb or None,
        "cpus": machine.cpus or None,
        "ip_addresses": list(machine.ip_addresses),
        "computer_name": machine.computer_name or None,
        "guest_os": machine.guest_os or None,
        "firmware": machine.firmware or None,
        "started_at": machine.started_at,
        "created_at": machine.created_at,
        "tags": list(machine.tags),
        "notes": machine.notes,
        "disk": machine.disk or None,
        "disk_name": others.name(Disk, machine.disk),
        "disks": [describe_disk(disk, others) for disk in machine.disks] if is_known else None,
        "adapters": [describe_adapter(adapter) for adapter in machine.adapters] if is_known else None,
        "checkpoint_count": len(machine.checkpoints) if is_known else None,
        "pending": [name for name, _value in machine.pending],
        "warnings": others.messages(machine.warnings),
    }


def _unknown_role(machine: VirtualMachine) -> Role:
    """Return a substitute for the role while the cluster reports a machine without one."""
    return Role(machine.id, machine.name, RoleType.VIRTUAL_MACHINE, RoleState.UNKNOWN, "unknown", owner=machine.owner)


FILTERS = ("state", "power", "node", "tag")
STATES = {*ROLE_STATES, *Power}
MACHINES = ObjectKind(
    item=VirtualMachine,
    endpoint="machines",
    singular="machine",
    shape=MachineData,
    describe=describe_machine,
    filters=FILTERS,
    states=STATES,
    page_kind="role",
)
