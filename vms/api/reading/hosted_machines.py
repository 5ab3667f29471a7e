"""The machines of the nodes as their hypervisors have them, whether they are roles or not."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from typing import Annotated

from django.http import HttpResponse
from ninja import Query
from pydantic import Field

from clusters.api.caller import ApiRequest
from clusters.api.reading.fields import Identity
from clusters.api.reading.finding import find
from clusters.api.reading.lists import (
    ClusterPage,
    Paging,
    age_of,
    joined_response,
    page_of,
    refuse_unknown_parameters,
)
from clusters.api.reading.moments import moment_of
from clusters.api.reading.references import Lookups, References
from clusters.api.routes import route
from clusters.api.schemas import Output, json_text
from clusters.domain.items import Node, Role
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from vms.api.reading.checkpoints import CheckpointData, describe_checkpoint
from vms.api.reading.hardware import AdapterData, VirtualDiskData, describe_adapter, describe_disk
from vms.domain.hardware import SecureBoot
from vms.domain.hosted_machines import unread_hosts
from vms.domain.items import Heartbeat, Power, StartAction, StopAction, UnclusteredMachine, VirtualMachine
from vms.domain.windows.simulated_details import with_simulated_details


class IntegrationServiceData(Output):
    name: str
    enabled: bool
    working: bool | None


class HostedDisk(VirtualDiskData):
    """A virtual hard disk, with the type of its file."""

    type: Annotated[str | None, Field(description="`fixed`, `dynamic` or `differencing`.")]


class HostedReplication(Output):
    """This side of a replication. Without one, all three are `none`."""

    mode: str
    state: str
    health: str


class HostedMachine(Identity):
    """A machine with the settings that it has now. Null: unknown, unless the field says otherwise."""

    clustered: Annotated[bool, Field(description="The machine is a role, which has the same id.")]
    uuid: str | None
    owner: str | None
    owner_name: str | None
    power: Power
    heartbeat: Heartbeat
    condition: Annotated[str | None, Field(description="The status in Hyper-V: `normal`, `in-service` or `degraded`.")]
    folder: Annotated[str | None, Field(description="The folder with its configuration.")]
    started_at: datetime | None
    created_at: datetime | None
    notes: str
    ip_addresses: list[str]
    cpus: int | None
    processor_compatibility: bool | None
    host_parts: Annotated[list[str] | None, Field(description="The parts that depend on its node.")]
    memory_mb: Annotated[int | None, Field(description="Assigned to the machine while it runs.")]
    memory_startup_mb: int | None
    dynamic_memory: bool | None
    memory_min_mb: Annotated[int | None, Field(description="Null for static memory.")]
    memory_max_mb: Annotated[int | None, Field(description="Null for static memory.")]
    firmware: str | None
    secure_boot: SecureBoot | None
    has_tpm: bool | None
    dvd: Annotated[str | None, Field(description="The path of the ISO file. Empty: none.")]
    start_action: StartAction | None
    start_delay_s: int | None
    stop_action: StopAction | None
    integration_version: str | None
    integration_services: list[IntegrationServiceData] | None
    disks: list[HostedDisk] | None
    adapters: list[AdapterData] | None
    checkpoints: list[CheckpointData] | None
    replication: HostedReplication | None


class HostedPage(ClusterPage):
    unread_nodes: Annotated[
        list[str], Field(description="The names of running nodes whose machines outside the cluster are unknown.")
    ]


class HostedMachineList(HostedPage):
    items: list[HostedMachine]


class HostedFilters(Paging):
    node: str = Field("", max_length=255, description="Only those on this node.")
    machine: str = Field("", max_length=255, description="Only those with this name, id or UUID.")


@route("GET", "clusters/{cluster}/hosted-machines", Scope.READ, response=HostedMachineList, tag="Objects")
def list_hosted_machines(request: ApiRequest, cluster: str, query: Query[HostedFilters]) -> HttpResponse:
    """List the machines of the nodes with their hardware and checkpoints, also those outside the cluster."""
    moment = moment_of(request.caller.cluster(cluster))
    refuse_unknown_parameters(request, query)
    state = moment.state
    node = query.node and find(state, Node.kind, query.node, field="node").id
    chosen = (vm for vm in _machines(state) if node in ("", vm.owner) and _is_called(vm, query.machine))
    page, after = page_of(sorted((vm for vm in chosen if _place(vm) > query.after), key=_place), query.limit, _place)
    if page and Trait.SIMULATED in state.cluster.traits:
        page = [with_simulated_details(state, vm) for vm in page]
    others = References(Lookups(state))
    fields = HostedPage(next=after, unread_nodes=_unread_nodes(state, node), **age_of(moment))
    return joined_response((json_text(_describe(vm, others)) for vm in page), fields)


def _machines(state: State) -> Iterator[VirtualMachine]:
    yield from state.all(VirtualMachine)
    for outside in state.all(UnclusteredMachine):
        if outside.node:
            yield replace(outside.machine, id=outside.id, name=outside.name, role="", owner=outside.node)


def _place(vm: VirtualMachine) -> str:
    """A machine outside the cluster can have the id of a role."""
    return f"{'clustered' if vm.role else 'unclustered'}:{vm.id}"


def _is_called(vm: VirtualMachine, text: str) -> bool:
    return text in ("", vm.id) or text.casefold() in (vm.name.casefold(), vm.uuid.casefold())


def _unread_nodes(state: State, chosen: str) -> list[str]:
    unread = unread_hosts(state)
    running = (node for node in state.nodes() if node.state in IN_SERVICE)
    return [node.name for node in running if node.id in unread and chosen in ("", node.id)]


def _describe(vm: VirtualMachine, others: References) -> HostedMachine:
    is_known = vm.is_hardware_known
    disks: list[HostedDisk] = [{**describe_disk(disk, others), "type": disk.type or None} for disk in vm.disks]
    services = [
        IntegrationServiceData(name=one.name, enabled=one.is_enabled, working=one.is_working)
        for one in vm.integration_services
    ]
    return {
        "id": vm.id,
        "name": vm.name,
        "clustered": bool(vm.role),
        "uuid": vm.uuid or None,
        "owner": vm.owner or None,
        "owner_name": others.name(Node, vm.owner),
        "power": vm.power,
        "heartbeat": vm.heartbeat,
        "condition": None if vm.power is Power.UNKNOWN else vm.condition or None,
        "folder": vm.folder or None,
        "started_at": vm.started_at,
        "created_at": vm.created_at,
        "notes": vm.notes,
        "ip_addresses": list(vm.ip_addresses),
        "cpus": vm.cpus or None,
        "processor_compatibility": vm.processor_compatibility,
        "host_parts": None if vm.host_parts is None else [name for name, _tie in vm.host_parts],
        "memory_mb": vm.memory_mb or None,
        "memory_startup_mb": (vm.startup_mb or vm.memory_mb or None) if is_known else None,
        "dynamic_memory": bool(vm.memory_max_mb) if is_known else None,
        "memory_min_mb": vm.memory_min_mb if vm.memory_max_mb else None,
        "memory_max_mb": vm.memory_max_mb or None,
        "firmware": vm.firmware or None,
        "secure_boot": vm.secure_boot,
        "has_tpm": vm.has_tpm,
        "dvd": vm.dvd,
        "start_action": vm.start_action,
        "start_delay_s": vm.start_delay_s,
        "stop_action": vm.stop_action,
        "integration_version": vm.integration_version or None,
        "integration_services": services or None,
        "disks": disks if is_known else None,
        "adapters": [describe_adapter(adapter) for adapter in vm.adapters] if is_known else None,
        "checkpoints": [describe_checkpoint(one, vm) for one in vm.checkpoints] if is_known else None,
        "replication": _replication(vm, others.item(Role, vm.role)),
    }


def _replication(vm: VirtualMachine, role: Role | None) -> HostedReplication | None:
    """The console follows only the replication of roles, and only while a node describes their machines."""
    if role is None or (vm.power is Power.UNKNOWN and not role.replication_mode):
        return None
    without_details = "unknown" if role.replication_health else "none"
    return {
        "mode": role.replication_mode or "none",
        "state": role.replication.state if role.replication else without_details,
        "health": role.replication_health or "none",
    }
