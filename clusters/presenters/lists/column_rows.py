"""The columns of each list. A column shows fields of the listed object, and states its width."""

from collections.abc import Callable
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import items
from clusters.domain.events.logs import log_of
from clusters.domain.values.legible import legible
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Operation
from clusters.presenters.lists import extra_columns
from clusters.presenters.lists.definition import BESIDE_PANES, STATE, Cell, Column, Width
from clusters.presenters.words import events, states, values
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.catalogue.backups import BACKUP_STATES
from clusters.presenters.words.moves import with_move
from clusters.presenters.words.names import Names, machine_text, subject_name
from clusters.presenters.words.replication import replication_text
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import drift_text, sentence
from clusters.presenters.words.states import StateMark


def _by(field: str) -> tuple[str, ...]:
    """Return the order by this field, and by name where it is the same."""
    return field, "name", "id"


def _name(icon: str, width: Width) -> Column:
    return Column(
        "name",
        lazy("Name"),
        lambda item, names: Cell(legible(item.name), "name", icon),
        ("name", "id"),
        "name",
        width=width,
    )


def _status(mark: Callable[[Any], StateMark], width: Width) -> Column:
    return Column("status", lazy("Status"), lambda item, names: mark(item), _by(STATE), "cell-state", width=width)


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
    members = _("Contains %(machines)s") % {"machines": ", ".join(role.machines)} if role.machines else ""
    return with_move(text, role, names) or members or machine_text(role, names)


def _operation(operation: Operation, names: Names) -> Cell:
    return Cell(operation_label(operation.action, operation.command), "name", "clipboard-list")


def _progress(operation: Operation, names: Names) -> str:
    return "" if operation.progress is None else _("%(percent)s %%") % {"percent": operation.progress}


def _information(width: Width) -> Column:
    return Column(
        "information",
        lazy("Information"),
        lambda item, names: sentence(item.information, names),
        (),
        "info",
        width=width,
    )


NODE_NAME = "node_name"  # to sort by; it is no field of events


ROLE_FILE_COLUMNS = (
    Column(
        "name",
        lazy("Name"),
        lambda role, names: Cell(legible(role.name), "name", values.ROLE_ICONS.get(role.type, "box")),
        ("name", "id"),
        "name",
        width=Width("minmax(142px, 0.6fr)"),
    ),
    Column(
        "status",
        lazy("Status"),
        lambda role, names: states.role_mark(role),
        ("-severity", *_by(STATE)),
        "cell-state",
        ("status", "progress", "severity"),
        width=Width("minmax(164px, 0.5fr)", dutch="minmax(196px, 0.6fr)"),
    ),
    Column(
        "type",
        lazy("Type"),
        lambda role, names: values.word(values.ROLE_TYPES, role.type),
        _by("type"),
        fields=("type",),
        width=Width("110px", dutch="124px", dutch_default_above=BESIDE_PANES),
    ),
    Column(
        "owner",
        lazy("Owner Node"),
        _owner,
        _by("owner"),
        "cell-node",
        ("owner",),
        width=Width("minmax(92px, 106px)", dutch="138px"),
    ),
    Column(
        "priority",
        lazy("Priority"),
        lambda role, names: values.word(values.PRIORITIES, role.priority),
        _by("-priority"),
        fields=("priority",),
        width=Width("98px", dutch="minmax(120px, 165px)"),
    ),
    Column(
        "memory",
        lazy("Memory"),
        lambda role, names: values.memory(role.memory_mb),
        _by("-memory_mb"),
        "num",
        ("memory_mb",),
        width=Width("74px", dutch="80px"),
    ),
    Column(
        "information",
        lazy("Information"),
        _role_information,
        (),
        "info",
        width=Width("minmax(104px, 1.4fr)", dutch="minmax(84px, 1.2fr)"),
    ),
    Column(
        "tags",
        lazy("Tags"),
        lambda role, names: ", ".join(role.tags),
        _by("tags"),
        "tags",
        width=Width("minmax(80px, 0.5fr)", default_above=BESIDE_PANES),
    ),
)
*_OF_FCM, _MEMORY, _INFORMATION, _TAGS = ROLE_FILE_COLUMNS
ROLE_COLUMNS = (
    *_OF_FCM, extra_columns.PROCESSOR, _MEMORY, *extra_columns.OF_MACHINE, _TAGS, extra_columns.NOTES, _INFORMATION,
)  # fmt: skip


NODE_FILE_COLUMNS = (
    _name("server", Width("minmax(118px, 0.4fr)")),
    _status(states.node_mark, Width("minmax(142px, 170px)")),
    Column(
        "assigned",
        lazy("Assigned Vote"),
        lambda node, names: str(node.assigned_vote),
        _by("assigned_vote"),
        "num",
        width=Width("104px", dutch="126px"),
    ),
    Column(
        "vote",
        lazy("Current Vote"),
        lambda node, names: str(node.current_vote),
        _by("current_vote"),
        "num",
        width=Width("96px", dutch="100px"),
    ),
    Column(
        "cpus", lazy("Processors"), _processors, _by("-cpus"), "num", width=Width("96px", default_above=BESIDE_PANES)
    ),
    Column(
        "memory",
        lazy("Assigned Memory"),
        lambda node, names: values.memory_in_use(node.memory_used_mb, node.memory_mb),
        _by("-memory_used_mb"),
        "num cell-node",
        width=Width("144px", dutch="156px"),
    ),
    _information(Width("minmax(110px, 2fr)", dutch="minmax(84px, 2fr)")),
)
NODE_COLUMNS = (
    *NODE_FILE_COLUMNS[:-1],
    Column("processor-use", lazy("Processor Use"), _processor_use, css="gauge", width=Width("138px")),
    NODE_FILE_COLUMNS[-1],
)


DISK_FILE_COLUMNS = (
    _name("database", Width("minmax(136px, 0.7fr)", dutch="minmax(124px, 0.7fr)")),
    _status(
        lambda disk: states.mark(states.DISK, disk.state), Width("minmax(116px, 170px)", dutch="minmax(86px, 170px)")
    ),
    Column(
        "use",
        lazy("Assigned To"),
        _disk_use,
        _by("use"),
        width=Width("minmax(160px, 190px)"),
    ),
    Column(
        "owner",
        lazy("Owner Node"),
        _owner,
        _by("owner"),
        "cell-node",
        width=Width("minmax(92px, 120px)", dutch="138px"),
    ),
    Column("capacity", lazy("Space"), lambda disk, names: disk_space(disk)),
    _information(Width("minmax(100px, 1fr)", dutch="minmax(84px, 1fr)")),
    Column(
        "number",
        lazy("Disk Number"),
        lambda disk, names: str(disk.number or "–"),
        _by("number"),
        "num number",
        width=Width("100px", default_above=BESIDE_PANES),
    ),
)
*_OF_DISK, _SPACE, _DISK_INFORMATION, _NUMBER = DISK_FILE_COLUMNS
DISK_COLUMNS = (*_OF_DISK, *extra_columns.OF_SPACE, _NUMBER, _DISK_INFORMATION)


NETWORK_COLUMNS = (
    _name("network", Width("minmax(136px, 0.7fr)")),
    _status(lambda network: states.mark(states.NETWORK, network.state), Width("minmax(116px, 200px)")),
    Column(
        "use",
        lazy("Cluster Use"),
        lambda network, names: values.word(values.NETWORK_USES, network.use),
        _by("use"),
        width=Width("minmax(130px, 170px)"),
    ),
    Column(
        "subnet",
        lazy("Subnet"),
        lambda network, names: network.subnet,
        _by("subnet"),
        "cell-node",
        width=Width("minmax(120px, 170px)"),
    ),
    _information(Width("minmax(100px, 1fr)")),
    Column(
        "metric",
        lazy("Metric"),
        lambda network, names: str(network.metric or "–"),
        _by("metric"),
        "num",
        width=Width("76px"),
    ),
    Column(
        "migration",
        lazy("Live migration order"),
        lambda network, names: str(network.migration_rank or "–"),
        _by("migration_rank"),
        "num",
        width=Width("156px"),
    ),
)


EVENT_COLUMNS = (
    Column(
        "level",
        lazy("Level"),
        lambda event, names: states.mark(states.LEVEL, event.level),
        ("-level", "-at", "-id"),
        "cell-state",
        ("level",),
        width=Width("118px", dutch="124px"),
    ),
    Column(
        "at",
        lazy("Date and Time"),
        lambda event, names: Cell(css="name", at=event.at),
        ("-at", "-id"),
        "name",
        width=Width("minmax(150px, 160px)"),
    ),
    Column(
        "code",
        lazy("Event ID"),
        lambda event, names: str(event.code),
        ("code", "-at", "-id"),
        "num",
        width=Width("76px", dutch="118px"),
    ),
    Column(
        "node",
        lazy("Node"),
        lambda event, names: names.get(event.node, event.node),
        (NODE_NAME, "-at", "-id"),
        "cell-node",
        ("node",),
        width=Width("minmax(110px, 150px)"),
    ),
    Column("text", lazy("Description"), events.event_text, (), "info", width=Width("minmax(220px, 1fr)")),
    Column(
        "log",
        lazy("Log"),
        lambda event, names: events.log_name(log_of(event.code)),
        fields=("code",),
        width=Width("130px", dutch="132px"),
    ),
    Column(
        "category",
        lazy("Task Category"),
        lambda event, names: events.category_name(event.code),
        css="category",
        fields=("code",),
        width=Width("146px", dutch="150px", default_above=BESIDE_PANES),
    ),
    Column(
        "source",
        lazy("Source"),
        lambda event, names: events.source_name(event.code),
        css="source",
        fields=("code",),
        width=Width("124px", default_above=BESIDE_PANES),
    ),
)


OPERATION_COLUMNS = (
    Column(
        "action",
        lazy("Operation"),
        _operation,
        ("action", "-id"),
        "name",
        width=Width("minmax(150px, 220px)", dutch="minmax(130px, 200px)"),
    ),
    Column(
        "subject",
        lazy("Object"),
        subject_name,
        ("subject_name", "-id"),
        "cell-node",
        width=Width("minmax(130px, 0.8fr)"),
    ),
    Column(
        "status",
        lazy("Status"),
        lambda row, names: states.mark(states.OPERATION, row.status),
        ("status", "-id"),
        "cell-state",
        width=Width("112px", dutch="122px"),
    ),
    Column(
        "information",
        lazy("Information"),
        lambda row, names: sentence(row.message, names),
        (),
        "info",
        width=Width("minmax(170px, 1fr)"),
    ),
    Column(
        "who",
        lazy("Requested by"),
        lambda row, names: requester(row),
        ("requested_by_name", "-id"),
        width=Width("minmax(104px, 1fr)", dutch="minmax(134px, 1fr)"),
    ),
    Column(
        "at",
        lazy("Requested"),
        lambda row, names: Cell(at=row.requested_at, show="wall"),
        ("-id",),
        width=Width("104px", dutch="126px"),
    ),
    Column("progress", lazy("Progress"), _progress, (), "num", width=Width("76px", dutch="94px")),
)
