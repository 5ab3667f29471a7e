"""The tables of each part of `Get-WsfcSnapshot`, and those of `Get-WsfcMachine`. The caller holds the lab's lock."""

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING

from tests.winlab.environment import system_tables
from tests.winlab.tables import hardware, machines, roles, storage
from tests.winlab.tables.columns import ROW, Rows
from tests.winlab.tables.database import group_tables
from tests.winlab.tables.host import host_tables
from tests.winlab.versions import W2016
from vms.domain.items import VirtualMachine

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

Tables = dict[str, Rows]
MAX_GROUPS_WITH_OWNERS = 5
OF_EACH_MACHINE = ("hardware", "drives", "adapters", "parts", "protectors", "guests", "checkpoints")

PARTS = {
    "Cluster": (
        "cluster", "nodes", "networks", "interfaces", "groups", "resources", "parameters", "quorum", "migration",
        "sites", "sets", "rules",
    ),
    "Roles": ("preferred", "types", "dependencies", "owners"),
    "Storage": ("disks", "volumes", "access", "available"),
    "Machines": ("machines",),
    "LocalMachines": ("machines",),
    "Moves": ("moves",),
    "Jobs": ("jobs",),
    "Load": ("diskload", "networkload", "freememory", "processorload"),
}  # fmt: skip
"""In the order in which the module writes them."""


def part_tables(node: LabNode, part: str, names: Sequence[str]) -> Tables:
    """`names`: those of `-Group`."""
    lab, view = node.lab, node.lab.view
    match part:
        case "Cluster":
            tables = lab.database.tables | group_tables(lab.database.groups.values())
            return {name: tables[name] for name in PARTS[part]}
        case "Roles" | "Storage":
            return {name: getattr(roles if part == "Roles" else storage, name)(view) for name in PARTS[part]}
        case "Machines":
            return {"machines": _of_whole_cluster(node, view.state.all(VirtualMachine))}
        case "LocalMachines":
            return {"machines": machines.summaries(view, machines.machines_on(view, node.id))}
        case "Moves" if names:
            return {"moves": machines.moves(view, lab.database.named(names), only_moving=False)}
        case "Moves":
            busy = [*lab.engine.transfers, *(key.removeprefix("role/") for key in lab.engine.jobs)]
            groups = [(role, lab.database.groups[role]) for role in dict.fromkeys(busy) if role in lab.database.groups]
            return {"moves": machines.moves(view, groups, only_moving=True)}
        case "Jobs":
            return {"jobs": lab.jobs.rows(node.id)}
    return node.counters.tables(view, node.item, node.now())


def tables_of_groups(node: LabNode, names: Sequence[str]) -> Tables:
    groups = node.lab.database.named(names)
    found = [machine for role, _ in groups if (machine := node.lab.view.state.find(VirtualMachine, role))]
    few = [machine.role for machine in found] if len(groups) <= MAX_GROUPS_WITH_OWNERS else []
    return group_tables(group for _, group in groups) | {
        "machines": _of_whole_cluster(node, found) if found else [],
        "owners": roles.owners(node.lab.view, few),
    }


def tables_of_host(node: LabNode) -> Tables:
    view, item = node.lab.view, node.item
    found = machines.machines_on(view, node.id)
    tables: Tables = {"machines": machines.summaries(view, found)}
    for name in OF_EACH_MACHINE:
        tables[name] = [row for machine in found for row in getattr(hardware, name)(view, machine)]
    return tables | host_tables(view, node.id, item.cpus, item.memory_mb, system_tables(node))


def parent_tables(node: LabNode) -> Tables:
    view = node.lab.view
    files = (row for machine in machines.machines_on(view, node.id) for row in hardware.files(view, machine))
    return {"parents": [ROW["parents"](row.Path, row.ParentPath) for row in files]}


def monitored_tables(machine: VirtualMachine) -> Tables:
    return {"monitored": [ROW["monitored"](name) for name in machine.monitored_services]}


def tables_of_machine(node: LabNode, machine: VirtualMachine, only_files: bool) -> Tables:
    view = node.lab.view
    if only_files:
        return {"files": hardware.files(view, machine)}
    names = (*OF_EACH_MACHINE, "dvds", "services", "options", "boot")
    sources = {name: getattr(hardware, name) for name in names}
    sources["checkpoints"] = partial(hardware.checkpoints, with_sizes=True)
    return {"machines": machines.summaries(view, [machine])} | {n: rows(view, machine) for n, rows in sources.items()}


def _of_whole_cluster(node: LabNode, found: Sequence[VirtualMachine]) -> Rows:
    """Since 2016 a node reports the machines of the other members too, as far as these answer."""
    if node.lab.view.build < W2016:
        return None
    answering = {other.id for other in node.lab.nodes.values() if other.is_member and other.is_answering()} | {node.id}
    return machines.summaries(node.lab.view, [machine for machine in found if machine.owner in answering])
