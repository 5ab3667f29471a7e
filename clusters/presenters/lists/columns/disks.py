"""The columns of the list of disks."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain import items
from clusters.presenters.lists.columns.shared import (
    information_column,
    name_column,
    order_by,
    owner_name,
    status_column,
    unknown_cell,
)
from clusters.presenters.lists.definition import BESIDE_PANES, Cell, Column, Width
from clusters.presenters.lists.extras import ListedSpace
from clusters.presenters.words import states, values
from clusters.presenters.words.names import Names

SPACE = "capacity"
"""The name of the one column that released versions had for the space of a disk."""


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


def _in_use(listed: ListedSpace, names: Names) -> Cell | str:
    if listed.space is None:
        return "" if listed.capacity_mb == 0 else unknown_cell("gauge")
    percent = listed.space.percent
    return Cell(values.percentage(percent), "gauge", percent=min(round(percent), 100), tone=listed.tone)


def _free(listed: ListedSpace, names: Names) -> Cell | str:
    if listed.space is None:
        return "" if listed.capacity_mb == 0 else unknown_cell("num")
    return values.size(listed.space.free_mb) if listed.space.free_mb else values.free_memory(0)


def _capacity(listed: ListedSpace, names: Names) -> Cell | str:
    if listed.capacity_mb is None:
        return unknown_cell("num")
    return values.size(listed.capacity_mb) if listed.capacity_mb else ""


_OF_SPACE = (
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


DISK_FILE_COLUMNS = (
    name_column("database", Width("minmax(136px, 0.7fr)", dutch="minmax(124px, 0.7fr)")),
    status_column(
        lambda disk: states.mark(states.DISK, disk.state), Width("minmax(116px, 170px)", dutch="minmax(86px, 170px)")
    ),
    Column(
        "use",
        lazy("Assigned To"),
        _disk_use,
        order_by("use"),
        width=Width("minmax(160px, 190px)"),
    ),
    Column(
        "owner",
        lazy("Owner Node"),
        owner_name,
        order_by("owner"),
        "cell-node",
        width=Width("minmax(92px, 120px)", dutch="138px"),
    ),
    Column("capacity", lazy("Space"), lambda disk, names: disk_space(disk)),
    information_column(Width("minmax(100px, 1fr)", dutch="minmax(84px, 1fr)")),
    Column(
        "number",
        lazy("Disk Number"),
        lambda disk, names: str(disk.number or "–"),
        order_by("number"),
        "num number",
        width=Width("100px", default_above=BESIDE_PANES),
    ),
)
*_OF_DISK, _SPACE, _DISK_INFORMATION, _NUMBER = DISK_FILE_COLUMNS
DISK_COLUMNS = (*_OF_DISK, *_OF_SPACE, _NUMBER, _DISK_INFORMATION)
