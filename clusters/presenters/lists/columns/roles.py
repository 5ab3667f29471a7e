"""The columns of the list of roles, with those of their machines."""

from collections.abc import Sequence
from ipaddress import ip_address

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import items
from clusters.domain.values.legible import legible
from clusters.presenters.lists.columns.shared import (
    order_by,
    owner_name,
    unknown_cell,
)
from clusters.presenters.lists.definition import BESIDE_PANES, STATE, Cell, Column, Width
from clusters.presenters.lists.extras import ListedMachine
from clusters.presenters.words import states, values
from clusters.presenters.words.catalogue.backups import BACKUP_STATES
from clusters.presenters.words.impacts import SETTING_TEXTS
from clusters.presenters.words.moves import with_move
from clusters.presenters.words.names import Names, machine_text
from clusters.presenters.words.replication import replication_text
from clusters.presenters.words.sentences import drift_text, sentence


def _role_information(role: items.Role, names: Names) -> str:
    backup = str(BACKUP_STATES.get(role.backup, ""))
    text = sentence(role.information, names) or drift_text(role, names) or backup or replication_text(role)
    members = _("Contains %(machines)s") % {"machines": ", ".join(role.machines)} if role.machines else ""
    return with_move(text, role, names) or members or machine_text(role, names)


def _first_of(texts: Sequence[str]) -> Cell:
    if len(texts) == 1:
        return Cell(texts[0], title=texts[0])
    return Cell(f"{texts[0]} +{len(texts) - 1}", title=", ".join(texts))


def _processor(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.is_measured:
        return Cell(css="gauge", shows_use=True)
    return unknown_cell("gauge") if machine.may_run else ""


def _addresses(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.addresses:
        return _first_of(machine.addresses)
    return unknown_cell() if machine.may_run else ""


def _address_rank(machine: ListedMachine, names: Names) -> tuple[int, int] | None:
    if not machine.addresses:
        return None
    try:
        address = ip_address(machine.addresses[0])
    except ValueError:  # the guest reports it, so it can be any text
        return None
    return address.version, int(address)


def _uptime(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.started_at:
        return Cell(css="num", since=machine.started_at)
    return unknown_cell("num") if machine.may_run else ""


def _volume_names(machine: ListedMachine, names: Names) -> list[str]:
    return [names.get(volume, volume) for volume in machine.volumes or ()]


def _volumes(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.volumes is None:
        return unknown_cell()
    return _first_of(_volume_names(machine, names)) if machine.volumes else ""


def _offline_action(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.offline_action is None:
        return unknown_cell()
    return SETTING_TEXTS["offline_action"](str(machine.offline_action))


def _guest_system(machine: ListedMachine, names: Names) -> Cell:
    text = legible(machine.guest_system)
    return Cell(text, title=text) if text else unknown_cell()


def _count(number: int | None) -> Cell | str:
    return unknown_cell("num") if number is None else str(number)


def _largest_first(number: int | None) -> int | None:
    return None if number is None else -number


def _disk_size(machine: ListedMachine, names: Names) -> Cell | str:
    return unknown_cell("num") if machine.disks_mb is None else values.exact_size(machine.disks_mb)


def _notes(machine: ListedMachine, names: Names) -> Cell:
    return Cell(legible(machine.notes), title=legible(machine.notes))


_PROCESSOR = Column(
    "processor",
    lazy("Processor"),
    _processor,
    ("-",),
    "gauge",
    fields=("is_measured", "may_run"),
    of_extras=True,
    is_measured=True,
    width=Width("108px", dutch="94px"),
)
_OF_MACHINE = (
    Column(
        "address",
        lazy("IP Address"),
        _addresses,
        ("+",),
        fields=("addresses", "may_run"),
        of_extras=True,
        rank=_address_rank,
        width=Width("minmax(128px, 150px)", default_above=BESIDE_PANES),
    ),
    Column(
        "uptime",
        lazy("Uptime"),
        _uptime,
        ("+",),
        "num",
        of_extras=True,
        rank=lambda machine, names: -machine.started_at.timestamp() if machine.started_at else None,
        width=Width("74px", dutch="92px", default_above=BESIDE_PANES),
    ),
    Column(
        "volume",
        lazy("Volume"),
        _volumes,
        ("+",),
        fields=("volumes",),
        of_extras=True,
        rank=lambda machine, names: [name.casefold() for name in _volume_names(machine, names)] or None,
        width=Width("minmax(130px, 170px)", is_optional=True),
    ),
    Column(
        "offline-action",
        lazy("Offline Action"),
        _offline_action,
        ("+",),
        fields=("offline_action",),
        of_extras=True,
        rank=lambda machine, names: machine.offline_action,
        width=Width("136px", dutch="160px", is_optional=True),
    ),
    Column(
        "guest-system",
        lazy("Guest System"),
        _guest_system,
        ("+",),
        fields=("guest_system",),
        of_extras=True,
        rank=lambda machine, names: machine.guest_system.casefold() or None,
        width=Width("minmax(176px, 240px)", is_optional=True),
    ),
    Column(
        "processors",
        lazy("Processors"),
        lambda machine, names: _count(machine.processors),
        ("-",),
        "num",
        fields=("processors",),
        of_extras=True,
        rank=lambda machine, names: _largest_first(machine.processors),
        width=Width("100px", is_optional=True),
    ),
    Column(
        "disk-size",
        lazy("Disk Size"),
        _disk_size,
        ("-",),
        "num",
        fields=("disks_mb",),
        of_extras=True,
        rank=lambda machine, names: _largest_first(machine.disks_mb),
        width=Width("92px", dutch="112px", is_optional=True),
    ),
    Column(
        "checkpoints",
        lazy("Checkpoints"),
        lambda machine, names: _count(machine.checkpoints),
        ("-",),
        "num",
        fields=("checkpoints",),
        of_extras=True,
        rank=lambda machine, names: _largest_first(machine.checkpoints),
        width=Width("108px", dutch="130px", is_optional=True),
    ),
)
_NOTES = Column(
    "notes",
    lazy("Notes"),
    _notes,
    ("+",),
    fields=("notes",),
    of_extras=True,
    rank=lambda machine, names: machine.notes.casefold() or None,
    width=Width("minmax(160px, 1fr)", is_optional=True),
)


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
        ("-severity", *order_by(STATE)),
        "cell-state",
        ("status", "progress", "severity"),
        width=Width("minmax(164px, 0.5fr)", dutch="minmax(196px, 0.6fr)"),
    ),
    Column(
        "type",
        lazy("Type"),
        lambda role, names: values.word(values.ROLE_TYPES, role.type),
        order_by("type"),
        fields=("type",),
        width=Width("110px", dutch="124px", default_above=BESIDE_PANES),
    ),
    Column(
        "owner",
        lazy("Owner Node"),
        owner_name,
        order_by("owner"),
        "cell-node",
        ("owner",),
        width=Width("minmax(92px, 106px)", dutch="138px"),
    ),
    Column(
        "priority",
        lazy("Priority"),
        lambda role, names: values.word(values.PRIORITIES, role.priority),
        order_by("-priority"),
        fields=("priority",),
        width=Width("98px", dutch="minmax(120px, 165px)", dutch_default_above=BESIDE_PANES),
    ),
    Column(
        "memory",
        lazy("Memory"),
        lambda role, names: values.exact_size(role.memory_mb),
        order_by("-memory_mb"),
        "num",
        ("memory_mb",),
        width=Width("80px"),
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
        order_by("tags"),
        "tags",
        width=Width("minmax(80px, 0.5fr)", default_above=BESIDE_PANES),
    ),
)
*_OF_FCM, _MEMORY, _INFORMATION, _TAGS = ROLE_FILE_COLUMNS
ROLE_COLUMNS = (*_OF_FCM, _PROCESSOR, _MEMORY, *_OF_MACHINE, _TAGS, _NOTES, _INFORMATION)
