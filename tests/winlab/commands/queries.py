"""Cmdlets that read single objects, for example after a change."""

from pathlib import PureWindowsPath
from typing import Any

from tests.winlab.commands import files
from tests.winlab.commands.call import Call, listed, translates
from tests.winlab.commands.machines import machine_here
from tests.winlab.commands.settings import MB
from tests.winlab.reads import tables
from tests.winlab.server.output import net_object
from tests.winlab.tables.columns import ROW, time_text
from tests.winlab.tables.host import host_tables
from tests.winlab.tables.roles import expression_of
from vms.domain.items import StoredFile
from vms.domain.sizing import shared_volumes

CLUSTERS, CIM = "Microsoft.FailoverClusters.PowerShell.", "Microsoft.Management.Infrastructure.CimInstance"


@translates("Group Resource", "Get-ClusterOwnerNode")
def owners(call: Call) -> list[Any]:
    nodes = call.item.preferred_owners if call.found.kind == "Group" else call.item.possible_owners
    nodes = [node.id for node in call.facts.nodes()] if nodes is None else nodes
    values = {"ClusterObject": call.item.name, "OwnerNodes": [call.lab.view.node_name(node) for node in nodes]}
    return [net_object(f"{CLUSTERS}ClusterOwnerNodeList", properties=values)]


@translates("Resource", "Get-ClusterResourceDependency")
def dependencies(call: Call) -> list[Any]:
    expression = expression_of(call.lab.view, call.item, call.facts.resources_of(call.item.role))
    values = {"Resource": call.lab.view.resource_name(call.item), "DependencyExpression": expression or ""}
    return [net_object(f"{CLUSTERS}ClusterResourceDependency", properties=values)]


@translates("", "Get-ClusterVMMonitoredItem")
def monitored_services(call: Call, vm_id: str) -> list[Any]:
    machine, kind = machine_here(call, vm_id), f"{CLUSTERS}ClusterVMMonitoredItem"
    return [net_object(kind, name, {"Name": name, "VMName": machine.name}) for name in machine.monitored_services]


@translates("", "Get-SmbShare")
def shares(call: Call, scope_name: str) -> list[Any]:
    rows = host_tables(call.lab.view, call.node.id, 0, 0, {})["shares"]
    return [net_object(CIM, properties=row._asdict()) for row in rows if row.ScopeName.lower() == scope_name.lower()]


@translates("", "Get-WsfcFile")
def files_in(call: Call, folder: str | list[str] = "", unused: str = "", by: str | list[str] = "") -> list[str]:
    if unused:
        files.refuse_used(call, unused, listed(by))
        return []
    for name in listed(folder):
        files.checked_volume(call, f"{name}\\x")
    sizes = {file.id: files.used_mb(call, file) for file in call.facts.all(StoredFile)}
    sizes |= {path: disk.used_mb or 0 for path, (_, disk) in files.disks_in_use(call).items()}
    folders = [PureWindowsPath(name) for name in listed(folder) or (disk.path for disk in shared_volumes(call.facts))]
    levels = 1 if folder else 6
    paths = (
        path for path in sorted(sizes) if any(parent in folders for parent in PureWindowsPath(path).parents[:levels])
    )
    written = time_text(call.lab.view.engine.origin)  # the simulator keeps no times of files
    stored = {"stored": [ROW["stored"](path, sizes[path] * MB, written) for path in paths]}
    above = (PureWindowsPath(path).parents for path in sizes)
    deep = {
        str(one) for parents in above for one, top in zip(parents, parents[levels:], strict=False) if top in folders
    }
    return tables(call.node, stored if folder else stored | {"skipped": [*map(ROW["skipped"], sorted(deep)[:5])]})
