"""The columns that show the `extras` of a row. What does not apply is empty, and what is unknown is a dash."""

from collections.abc import Sequence
from ipaddress import ip_address

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.values.legible import legible
from clusters.presenters.lists.definition import BESIDE_PANES, Cell, Column, Width
from clusters.presenters.lists.extras import ListedMachine, ListedSpace
from clusters.presenters.words import values
from clusters.presenters.words.impacts import SETTING_TEXTS
from clusters.presenters.words.names import Names

SPACE = "capacity"
"""The name of the one column that released versions had for the space of a disk."""


def _unknown(css: str = "") -> Cell:
    return Cell("–", css, title=_("unknown"))


def _first_of(texts: Sequence[str]) -> Cell:
    if len(texts) == 1:
        return Cell(texts[0], title=texts[0])
    return Cell(f"{texts[0]} +{len(texts) - 1}", title=", ".join(texts))


def _processor(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.is_measured:
        return Cell(css="gauge", shows_use=True)
    return _unknown("gauge") if machine.may_run else ""


def _addresses(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.addresses:
        return _first_of(machine.addresses)
    return _unknown() if machine.may_run else ""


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
    return _unknown("num") if machine.may_run else ""


def _volume_names(machine: ListedMachine, names: Names) -> list[str]:
    return [names.get(volume, volume) for volume in machine.volumes or ()]


def _volumes(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.volumes is None:
        return _unknown()
    return _first_of(_volume_names(machine, names)) if machine.volumes else ""


def _offline_action(machine: ListedMachine, names: Names) -> Cell | str:
    if machine.offline_action is None:
        return _unknown()
    return SETTING_TEXTS["offline_action"](str(machine.offline_action))


def _notes(machine: ListedMachine, names: Names) -> Cell:
    return Cell(legible(machine.notes), title=legible(machine.notes))


PROCESSOR = Column(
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
OF_MACHINE = (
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
)
NOTES = Column(
    "notes",
    lazy("Notes"),
    _notes,
    ("+",),
    fields=("notes",),
    of_extras=True,
    rank=lambda machine, names: machine.notes.casefold() or None,
    width=Width("minmax(160px, 1fr)", is_optional=True),
)


def _in_use(listed: ListedSpace, names: Names) -> Cell | str:
    if listed.space is None:
        return "" if listed.capacity_mb == 0 else _unknown("gauge")
    percent = listed.space.percent
    return Cell(values.percentage(percent), "gauge", percent=min(round(percent), 100), tone=listed.tone)


def _free(listed: ListedSpace, names: Names) -> Cell | str:
    if listed.space is None:
        return "" if listed.capacity_mb == 0 else _unknown("num")
    return values.size(listed.space.free_mb) if listed.space.free_mb else values.free_memory(0)


def _capacity(listed: ListedSpace, names: Names) -> Cell | str:
    if listed.capacity_mb is None:
        return _unknown("num")
    return values.size(listed.capacity_mb) if listed.capacity_mb else ""


OF_SPACE = (
    Column(
        "in-use",
        lazy("In Use"),
        _in_use,
        ("-",),
        "gauge",
        of_extras=True,
        rank=lambda listed, names: -listed.space.percent if listed.space else None,
        part_of=SPACE,
        width=Width("minmax(112px, 140px)"),
    ),
    Column(
        "free",
        pgettext_lazy("space", "Free"),
        _free,
        ("+",),
        "num",
        of_extras=True,
        rank=lambda listed, names: listed.space.free_mb if listed.space else None,
        part_of=SPACE,
        width=Width("76px"),
    ),
    Column(
        SPACE,
        lazy("Capacity"),
        _capacity,
        ("-capacity_mb", "name", "id"),
        "num",
        of_extras=True,
        width=Width("84px", dutch="92px"),
    ),
)
