"""The lists of the console. A column shows fields of the listed object. Its width is in
`static/clusters/css/lists/list.css`."""

from collections.abc import Callable
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.domain import items
from clusters.domain.events.logs import log_of
from clusters.domain.operations import OPEN
from clusters.domain.values.legible import legible
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.replication import UNHEALTHY
from clusters.models import Operation
from clusters.presenters.lists.definition import STATE, Cell, Chip, Column, ListKind
from clusters.presenters.words import events, states, values
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.catalogue.backups import BACKUP_STATES
from clusters.presenters.words.moves import with_move
from clusters.presenters.words.names import Names, machine_text, subject_name
from clusters.presenters.words.replication import replication_text
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import drift_text, sentence
from clusters.presenters.words.states import StateMark


def counted(one: str, many: str) -> Promise:
    return ngettext_lazy(one, many, "count")


def _by(field: str) -> tuple[str, ...]:
    """Return the order by this field, and by name where it is the same."""
    return field, "name", "id"


def _name(icon: str) -> Column:
    return Column(
        "name", lazy("Name"), lambda item, names: Cell(legible(item.name), "name", icon), ("name", "id"), "name"
    )


def _status(mark: Callable[[Any], StateMark]) -> Column:
    return Column("status", lazy("Status"), lambda item, names: mark(item), _by(STATE), "cell-state")


def _owner(item: Any, names: Names) -> str:
    return names.get(item.owner, item.owner)


def _disk_use(disk: items.Disk, names: Names) -> str:
    return (
        names.get(disk.role, disk.role) if disk.use == "role" and disk.role else values.word(values.DISK_USES, disk.use)
    )


def disk_space(disk: items.Disk) -> str:
    """Return how much of the disk is free."""
    size = values.size(disk.capacity_mb)
    if disk.space is None:
        return _("%(all)s, use unknown") % {"all": size} if disk.capacity_mb else size
    figures = {"free": values.size(disk.space.free_mb), "all": size}
    return _("%(free)s free of %(all)s") % figures


def _processors(node: items.Node, names: Names) -> str:
    return _("unknown") if node.cpus is None else str(node.cpus or "–")


def _processor_use(node: items.Node, names: Names) -> Cell:
    return Cell(css="gauge", processors=node.id) if node.state in IN_SERVICE else Cell("–", "gauge")


def _role_information(role: items.Role, names: Names) -> str:
    backup = str(BACKUP_STATES.get(role.backup, ""))
    text = sentence(role.information, names) or drift_text(role, names) or backup or replication_text(role)
    return with_move(text, role, names) or machine_text(role, names)


def _operation(operation: Operation, names: Names) -> Cell:
    return Cell(operation_label(operation.action, operation.command), "name", "clipboard-list")


def _progress(operation: Operation, names: Names) -> str:
    return "" if operation.progress is None else _("%(percent)s %%") % {"percent": operation.progress}


_INFORMATION = Column(
    "information", lazy("Information"), lambda item, names: sentence(item.information, names), (), "info"
)

_ROLE_COLUMNS = (
    Column(
        "name",
        lazy("Name"),
        lambda role, names: Cell(legible(role.name), "name", values.ROLE_ICONS.get(role.type, "box")),
        ("name", "id"),
        "name",
    ),
    Column(
        "status",
        lazy("Status"),
        lambda role, names: states.role_mark(role),
        ("-severity", *_by(STATE)),
        "cell-state",
        ("status", "progress", "severity"),
    ),
    Column(
        "type",
        lazy("Type"),
        lambda role, names: values.word(values.ROLE_TYPES, role.type),
        _by("type"),
        fields=("type",),
    ),
    Column("owner", lazy("Owner Node"), _owner, _by("owner"), "cell-node", ("owner",)),
    Column(
        "priority",
        lazy("Priority"),
        lambda role, names: values.word(values.PRIORITIES, role.priority),
        _by("-priority"),
        fields=("priority",),
    ),
    Column(
        "memory",
        lazy("Memory"),
        lambda role, names: values.memory(role.memory_mb),
        _by("-memory_mb"),
        "num",
        ("memory_mb",),
    ),
    Column(
        "information",
        lazy("Information"),
        _role_information,
        (),
        "info",
        ("information", "target", "drift", "backup", "replication_mode", "replication_health"),
    ),
    Column("tags", lazy("Tags"), lambda role, names: ", ".join(role.tags), _by("tags"), "tags"),
)
_ROLE_CHIPS = (
    Chip("failed", counted("%(count)s failed", "%(count)s failed"), "severity", (4,), "crit", "crit"),
    Chip("unknown", counted("%(count)s unknown", "%(count)s unknown"), "severity", (3,), "unknown", "unk"),
    Chip(
        "attention", counted("%(count)s needs attention", "%(count)s need attention"), "severity", (2,), "warn", "warn"
    ),
    Chip("busy", counted("%(count)s moving or busy", "%(count)s moving or busy"), "severity", (1,), "moving", "work"),
    Chip(
        "changed",
        counted("%(count)s changed outside the cluster", "%(count)s changed outside the cluster"),
        "drift",
        (),
        "warn",
        "warn",
    ),
    Chip(
        "away",
        counted("%(count)s away from original node", "%(count)s away from original node"),
        "home",
        (),
        "drain",
        "calm",
    ),
    Chip(
        "replication-problem",
        counted("%(count)s replication problem", "%(count)s replication problems"),
        "replication_health",
        UNHEALTHY,
        "warn",
        "warn",
    ),
    Chip(
        "replication",
        counted("%(count)s replicated", "%(count)s replicated"),
        "replication_mode",
        (),
        "running",
        "calm",
    ),
)
_NODE_COLUMNS = (
    _name("server"),
    _status(states.node_mark),
    Column("assigned", lazy("Assigned Vote"), lambda node, names: str(node.assigned_vote), _by("assigned_vote"), "num"),
    Column("vote", lazy("Current Vote"), lambda node, names: str(node.current_vote), _by("current_vote"), "num"),
    Column("cpus", lazy("Processors"), _processors, _by("-cpus"), "num"),
    Column(
        "memory",
        lazy("Assigned Memory"),
        lambda node, names: values.memory_in_use(node.memory_used_mb, node.memory_mb),
        _by("-memory_used_mb"),
        "num cell-node",
    ),
    _INFORMATION,
    Column("processor-use", lazy("Processor Use"), _processor_use, css="gauge", is_measured=True),
)
_DISK_COLUMNS = (
    _name("database"),
    _status(lambda disk: states.mark(states.DISK, disk.state)),
    Column("use", lazy("Assigned To"), _disk_use, _by("use")),
    Column("owner", lazy("Owner Node"), _owner, _by("owner"), "cell-node"),
    Column("capacity", lazy("Space"), lambda disk, names: disk_space(disk), _by("-capacity_mb"), "num"),
    _INFORMATION,
    Column("number", lazy("Disk Number"), lambda disk, names: str(disk.number or "–"), _by("number"), "num number"),
)
_NETWORK_COLUMNS = (
    _name("network"),
    _status(lambda network: states.mark(states.NETWORK, network.state)),
    Column(
        "use", lazy("Cluster Use"), lambda network, names: values.word(values.NETWORK_USES, network.use), _by("use")
    ),
    Column("subnet", lazy("Subnet"), lambda network, names: network.subnet, _by("subnet"), "cell-node"),
    _INFORMATION,
    Column("metric", lazy("Metric"), lambda network, names: str(network.metric or "–"), _by("metric"), "num"),
    Column(
        "migration",
        lazy("Live migration order"),
        lambda network, names: str(network.migration_rank or "–"),
        _by("migration_rank"),
        "num",
    ),
)
NODE_NAME = "node_name"  # to sort by; it is no field of events
_EVENT_COLUMNS = (
    Column(
        "level",
        lazy("Level"),
        lambda event, names: states.mark(states.LEVEL, event.level),
        ("-level", "-at", "-id"),
        "cell-state",
        ("level",),
    ),
    Column("at", lazy("Date and Time"), lambda event, names: Cell(css="name", at=event.at), ("-at", "-id"), "name"),
    Column("code", lazy("Event ID"), lambda event, names: str(event.code), ("code", "-at", "-id"), "num"),
    Column(
        "node",
        lazy("Node"),
        lambda event, names: names.get(event.node, event.node),
        (NODE_NAME, "-at", "-id"),
        "cell-node",
        ("node",),
    ),
    Column("text", lazy("Description"), events.event_text, (), "info"),
    Column("log", lazy("Log"), lambda event, names: events.log_name(log_of(event.code)), fields=("code",)),
    Column(
        "category",
        lazy("Task Category"),
        lambda event, names: events.category_name(event.code),
        css="category",
        fields=("code",),
    ),
    Column(
        "source", lazy("Source"), lambda event, names: events.source_name(event.code), css="source", fields=("code",)
    ),
)
_EVENT_CHIPS = (
    Chip("critical", counted("%(count)s critical", "%(count)s critical"), "level", (4,), "crit", "crit"),
    Chip("error", counted("%(count)s error", "%(count)s errors"), "level", (3,), "crit", "crit"),
    Chip("warning", counted("%(count)s warning", "%(count)s warnings"), "level", (2,), "warn", "warn"),
    Chip("information", counted("%(count)s information", "%(count)s information"), "level", (1,), "running", "calm"),
)
_OPERATION_COLUMNS = (
    Column("action", lazy("Operation"), _operation, ("action", "-id"), "name"),
    Column("subject", lazy("Object"), subject_name, ("subject_name", "-id"), "cell-node"),
    Column(
        "status",
        lazy("Status"),
        lambda row, names: states.mark(states.OPERATION, row.status),
        ("status", "-id"),
        "cell-state",
    ),
    Column("information", lazy("Information"), lambda row, names: sentence(row.message, names), (), "info"),
    Column("who", lazy("Requested by"), lambda row, names: requester(row), ("requested_by_name", "-id")),
    Column("at", lazy("Requested"), lambda row, names: Cell(at=row.requested_at, show="wall"), ("-id",)),
    Column("progress", lazy("Progress"), _progress, (), "num"),
)
_OPERATION_CHIPS = (
    Chip(
        "open", counted("%(count)s open", "%(count)s open"), "status", tuple(map(str, sorted(OPEN))), "moving", "work"
    ),
    Chip("failed", counted("%(count)s failed", "%(count)s failed"), "status", ("failed",), "crit", "crit"),
    Chip("refused", counted("%(count)s refused", "%(count)s refused"), "status", ("refused",), "warn", "warn"),
    Chip(
        "unknown",
        counted("%(count)s with unknown result", "%(count)s with unknown result"),
        "status",
        ("lost", "unknown"),
        "unknown",
        "unk",
    ),
)

KINDS: dict[str, ListKind] = {
    "role": ListKind(
        title=lazy("Roles"),
        page="roles",
        columns=_ROLE_COLUMNS,
        sort="status",
        search=("name", "owner", "tags"),
        searched=lazy("The filter searches names, states, tags, IP addresses and owner nodes."),
        empty=(
            lazy("No roles on this cluster"),
            lazy("A role is a virtual machine or service that the cluster keeps running."),
        ),
        is_calm=lambda role: role.severity == 0 and not role.drift and role.replication_health not in UNHEALTHY,
        chips=_ROLE_CHIPS,
    ),
    "node": ListKind(
        title=lazy("Nodes"),
        page="nodes",
        columns=_NODE_COLUMNS,
        sort="name",
        search=("name", "hardware", "site"),
        searched=lazy("The filter searches names, states, hardware and sites."),
        empty=(lazy("No nodes found yet"), lazy("Nodes appear here as soon as the cluster responds.")),
        is_calm=lambda node: states.node_severity(node) == 0,
    ),
    "disk": ListKind(
        title=lazy("Disks"),
        page="storage",
        columns=_DISK_COLUMNS,
        sort="name",
        search=("name", "path", "owner"),
        searched=lazy("The filter searches names, states, paths and owner nodes."),
        empty=(
            lazy("No clustered disks"),
            lazy("Disks and Cluster Shared Volumes appear here after they are added to the cluster."),
        ),
        is_calm=lambda disk: states.is_calm(states.DISK, disk.state),
    ),
    "network": ListKind(
        title=lazy("Networks"),
        page="networks",
        columns=_NETWORK_COLUMNS,
        sort="name",
        search=("name", "subnet"),
        searched=lazy("The filter searches names, states and subnets."),
        empty=(lazy("No networks"), lazy("The cluster has not reported any networks yet.")),
        is_calm=lambda network: states.is_calm(states.NETWORK, network.state),
    ),
    "event": ListKind(
        title=lazy("Cluster Events"),
        page="events",
        columns=_EVENT_COLUMNS,
        sort="at",
        search=("text", "code"),
        searched=lazy("The filter searches objects, nodes, levels, event IDs and descriptions."),
        empty=(lazy("No events"), lazy("Cluster events appear here, newest first.")),
        is_calm=lambda event: event.level < 2,
        chips=_EVENT_CHIPS,
        combines_chips=True,
        key="pk",
        name=lambda event, names: str(event.code),
    ),
    "operation": ListKind(
        title=lazy("Operations"),
        page="operations",
        columns=_OPERATION_COLUMNS,
        sort="at",
        search=("subject_name", "requested_by_name", "token_name", "action", "reason"),
        searched=lazy("The filter searches objects, states, users and reasons."),
        empty=(
            lazy("No operations yet"),
            lazy("Each operation is listed here with its user, time, reason and result."),
        ),
        is_calm=lambda operation: states.is_calm(states.OPERATION, operation.status),
        chips=_OPERATION_CHIPS,
        key="key",
        name=subject_name,
    ),
}
