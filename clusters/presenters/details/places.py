"""Tabs of nodes, disks and networks."""

from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.items import Disk, Interface, Resource, Role, VolumeAccess
from clusters.domain.placement.capacity import Capacity
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.states import USABLE_ACCESS, DiskUse, DrainState
from clusters.presenters.details.details import TabSpec, TabSubject, register_tabs
from clusters.presenters.details.draining import why_it_stayed
from clusters.presenters.details.roles import event_table
from clusters.presenters.details.summary.of_node import node_summary
from clusters.presenters.details.tables import FACTS, TABLE, FieldFact, facts_tab, table_tab
from clusters.presenters.lists.columns.disks import disk_space
from clusters.presenters.lists.definition import Cell, Column
from clusters.presenters.lists.facts import Fact, Facts, FactTable, Meter, Note, TableRow
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.pools import drives
from clusters.presenters.words import states, values
from clusters.presenters.words.catalogue.backups import BACKUP_STATES
from clusters.presenters.words.sentences import sentence


def node_roles(subject: TabSubject) -> FactTable:
    """Return the roles that are on the node, have a resource there, or are moving to it."""
    hosted = {resource.role for resource in subject.state.all(Resource) if resource.owner == subject.id}
    # Summed up once: a node may have hundreds of roles.
    capacity = Capacity(subject.state) if subject.item.drain == DrainState.FAILED else None
    roles = [
        role for role in shown_roles(subject.state) if subject.id in (role.owner, role.target) or role.id in hosted
    ]
    rows = tuple(
        TableRow(
            (
                Cell(role.name, "name"),
                Cell(mark=states.role_mark(role)),
                Cell(values.word(values.ROLE_TYPES, role.type)),
                Cell(values.word(values.PRIORITIES, role.priority)),
                Cell(values.exact_size(role.memory_mb), "num"),
                Cell(_role_text(subject, role, capacity), "info"),
            ),
            reverse("role", args=[subject.slug, role.id]),
        )
        for role in sorted(roles, key=lambda role: (-role.severity, role.name))[:200]
    )
    heads = (_("Name"), _("Status"), _("Type"), _("Priority"), _("Memory"), _("Information"))
    return FactTable(_("Roles"), heads, rows, _("No roles are on this node."))


def _role_text(subject: TabSubject, role: Role, capacity: Capacity | None) -> str:
    """Return the information about a role. `capacity` is None if no drain stopped."""
    if capacity is None or role.owner != subject.id:
        return sentence(role.information, subject.names) or str(BACKUP_STATES.get(role.backup, ""))
    return why_it_stayed(subject, role, capacity)


def _connections(subject: TabSubject) -> list[Interface]:
    links = [link for link in subject.state.all(Interface) if subject.id in (link.node, link.network)]
    return sorted(links, key=lambda link: link.name)


CONNECTIONS = table_tab(
    "connections",
    lazy("Network connections"),
    _connections,
    Column("name", lazy("Name"), lambda link, names: link.name, css="name"),
    Column("status", lazy("Status"), lambda link, names: states.mark(states.NETWORK, link.state)),
    Column("node", lazy("Node"), lambda link, names: names.get(link.node, link.node)),
    Column("network", lazy("Network"), lambda link, names: names.get(link.network, link.network)),
    Column("address", lazy("Address"), lambda link, names: link.address),
    empty=lazy("No network adapters found."),
)
"""The adapters of a node, or of a network."""


def node_disks(subject: TabSubject) -> FactTable:
    """Return the disks that the node owns, and the node's access to shared volumes."""
    owned = [disk for disk in subject.state.all(Disk) if disk.owner == subject.id]
    rows = [
        TableRow(
            (
                Cell(disk.name, "name"),
                Cell(mark=states.mark(states.DISK, disk.state)),
                Cell(_("Coordinator") if disk.use == DiskUse.SHARED_VOLUME else _("Owner")),
                Cell(values.word(values.DISK_USES, disk.use)),
                Cell(),
            )
        )
        for disk in sorted(owned, key=lambda disk: disk.name)
    ]
    for access in sorted(subject.state.all(VolumeAccess), key=lambda access: subject.names.get(access.disk, "")):
        if access.node == subject.id and not any(disk.id == access.disk for disk in owned):
            name = subject.names.get(access.disk, access.disk)
            mark = states.mark(states.ACCESS, access.state)
            use = Cell(values.word(values.DISK_USES, DiskUse.SHARED_VOLUME))
            rows.append(
                TableRow(
                    (
                        Cell(name, "name"),
                        Cell(mark=mark),
                        Cell(),
                        use,
                        Cell(values.word(values.ACCESS_REASONS, access.reason), "info"),
                    )
                )
            )
    heads = (_("Name"), _("Status"), _("Function"), _("Assigned To"), _("Reason"))
    return FactTable(_("Disks"), heads, tuple(rows), _("No disks are on this node."))


def disk_facts(subject: TabSubject) -> Facts:
    """Return space, path and owner of a disk."""
    disk: Disk = subject.item
    shared = disk.use == DiskUse.SHARED_VOLUME
    owner = Fact(_("Coordinator") if shared else _("Owner Node"), subject.names.get(disk.owner, disk.owner) or "–")
    use = Fact(_("Assigned To"), values.word(values.DISK_USES, disk.use))
    space = Meter(_("Space"), disk_space(disk), round(disk.space.percent) if disk.space else 0)
    columns = (owner, use, access_fact(subject)), location_facts(disk)
    return Facts(columns, disk_notes(subject), () if disk.capacity_mb == 0 else (space,))


def location_facts(disk: Disk) -> tuple[Fact, ...]:
    return (
        Fact(_("Path"), disk.path or "–"),
        Fact(_("File system"), disk.file_system or "–"),
        Fact(_("Disk Number"), str(disk.number or "–")),
    )


def access_fact(subject: TabSubject) -> Fact:
    text = _shared_access(subject) if _is_shared(subject) else _("only the owner node can read and write")
    return Fact(_("Access"), text)


def _shared_access(subject: TabSubject) -> str:
    """Return how many nodes can use the shared volume now. Without reports, the cluster gives access to all."""
    usable = [entry.state in USABLE_ACCESS for entry in subject.state.all(VolumeAccess) if entry.disk == subject.id]
    if all(usable):
        return _("all nodes can read and write")
    return _("%(count)s of %(all)s nodes can read and write") % {"count": sum(usable), "all": len(usable)}


def disk_notes(subject: TabSubject) -> tuple[Note, ...]:
    disk: Disk = subject.item
    mark = states.mark(states.DISK, disk.state)
    text = sentence(disk.information, subject.names)
    if mark.tone in ("warn", "crit"):
        return (Note(mark.word, text, "crit" if mark.tone == "crit" else "warn"),)
    return ()


def access(subject: TabSubject) -> FactTable:
    """Return the access of each node to a shared volume: direct, redirected or none (C01, C02)."""
    entries = [entry for entry in subject.state.all(VolumeAccess) if entry.disk == subject.id]
    rows = tuple(
        TableRow(
            (
                Cell(subject.names.get(entry.node, entry.node), "name"),
                Cell(mark=states.mark(states.ACCESS, entry.state)),
                Cell(_("Coordinator") if entry.node == subject.item.owner else ""),
                Cell(values.word(values.ACCESS_REASONS, entry.reason)),
            )
        )
        for entry in sorted(entries, key=lambda entry: subject.names.get(entry.node, entry.node))
    )
    heads = (_("Node"), _("Access"), _("Function"), _("Reason"))
    return FactTable(_("Access"), heads, rows, _("Only the owner node can access this disk."))


def _network_notes(subject: TabSubject) -> tuple[Note, ...]:
    mark = states.mark(states.NETWORK, subject.item.state)
    text = sentence(subject.item.information, subject.names)
    return (Note(mark.word, text, "warn"),) if mark.tone in ("warn", "crit") else ()


def _migration_rank(rank: int) -> str:
    return _("yes, preference %(rank)s") % {"rank": rank} if rank else _("no")


def selected(page: str, slug: str, key: str) -> str:
    """Return the address of a list page with this object selected."""
    return f"{reverse(page, args=[slug])}?{urlencode({'sel': key})}"


def _node_drives(subject: TabSubject) -> FactTable:
    own = (drive for drive in subject.state.all(PhysicalDisk) if drive.node == subject.id)
    return drives.drive_table(subject.state, own)


def _is_shared(subject: TabSubject) -> bool:
    return bool(subject.item.use == DiskUse.SHARED_VOLUME)


TABS = (
    register_tabs(
        "node",
        TabSpec("summary", lazy("Summary"), "clusters/details/_node.html", node_summary, has_state=True),
        TabSpec("roles", lazy("Roles"), TABLE, node_roles),
        CONNECTIONS,
        TabSpec("disks", lazy("Disks"), TABLE, node_disks),
        TabSpec(
            drives.TAB, lazy("Physical Disks"), TABLE, _node_drives, lambda subject: has_direct_storage(subject.state)
        ),
        TabSpec("events", lazy("Events"), TABLE, event_table),
    ),
    register_tabs(
        "disk",
        TabSpec("summary", lazy("Summary"), FACTS, disk_facts),
        TabSpec("access", lazy("Access per node"), TABLE, access, _is_shared),
        TabSpec("events", lazy("Events"), TABLE, event_table),
    ),
    register_tabs(
        "network",
        facts_tab(
            "summary",
            lazy("Summary"),
            (FieldFact(lazy("Cluster Use"), "use"), FieldFact(lazy("Subnet"), "subnet")),
            (
                FieldFact(lazy("Live migration order"), "migration_rank", _migration_rank),
                FieldFact(lazy("Metric"), "metric", lambda metric: str(metric or "–")),
                FieldFact(lazy("Speed"), "speed_mbit", lambda speed: values.speed(speed) if speed else "–"),
            ),
            notes=_network_notes,
        ),
        CONNECTIONS,
    ),
)
