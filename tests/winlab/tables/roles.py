"""The tables of the part Roles: preferred owners, resource types, dependencies and possible owners."""

from collections.abc import Sequence

from clusters.domain.items import Disk, Resource, Role
from clusters.domain.states import DiskUse, RoleType
from tests.winlab import ids
from tests.winlab.tables.columns import ROW, Rows
from tests.winlab.tables.groups import IS_ALIVE_MS, LOOKS_ALIVE_MS
from tests.winlab.tables.own_groups import core_resources, disk_resource
from tests.winlab.tables.view import View
from tests.winlab.versions import W2016

TYPES = (
    "Cloud Witness", "File Server", "File Share Witness", "Generic Application", "Generic Script", "Generic Service",
    "IP Address", "Network Name", "Physical Disk", "Virtual Machine", "Virtual Machine Configuration",
)  # fmt: skip


def preferred(view: View) -> Rows:
    roles = view.state.all(Role)
    return [ROW["preferred"](role.name, view.node_name(node)) for role in roles for node in role.preferred_owners]


def types(view: View) -> Rows:
    return [
        ROW["types"](name, view.translated(name), library_of(name), LOOKS_ALIVE_MS, IS_ALIVE_MS)
        for name in TYPES
        if name != "Cloud Witness" or view.build >= W2016
    ]


def library_of(kind: str) -> str:
    return "vmclusres.dll" if kind.startswith("Virtual Machine") else "clusres.dll"


def dependencies(view: View) -> Rows:
    state, everywhere = view.state, [node.id for node in view.state.nodes()]
    groups: list[Sequence[Resource]] = [
        core_resources(view),
        [disk_resource(disk) for disk in state.all(Disk) if disk.use is DiskUse.AVAILABLE],
        *(state.resources_of(role.id) for role in state.all(Role) if role.type is not RoleType.VIRTUAL_MACHINE),
    ]
    return [
        ROW["dependencies"](
            ids.resource_id(resource.id),
            expression_of(view, resource, resources),
            [*map(view.node_name, everywhere if resource.possible_owners is None else resource.possible_owners)],
        )
        for resources in groups
        for resource in resources
    ]


def owners(view: View, only: Sequence[str] | None = None) -> Rows:
    """The possible owners of machines; null for all nodes."""
    state, everywhere = view.state, {node.id for node in view.state.nodes()}
    machines = [role.id for role in state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE] if only is None else only

    def names(listed):
        return None if everywhere <= set(listed or everywhere) else [*map(view.node_name, listed)]

    return [
        ROW["owners"](ids.resource_id(resource.id), ids.group_id(role), names(resource.possible_owners))
        for role in machines
        for resource in state.resources_of(role)
    ]


def expression_of(view: View, resource: Resource, neighbours: Sequence[Resource]) -> str | None:
    """Return the dependencies in the form `([A]) and ([B] or [C])`."""
    names = {other.id: f"[{view.resource_name(other)}]" for other in neighbours}
    parts = [names[other] for other in resource.depends_on if other in names]
    parts.append(" or ".join(names[other] for other in resource.depends_on_any if other in names))
    return " and ".join(f"({part})" for part in parts if part) or None
