"""The physical disks of a pool: as tiles for each node, and as a table."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.items import Node
from clusters.domain.pools.items import PhysicalDisk, StoragePool
from clusters.domain.pools.states import StorageHealth
from clusters.domain.state import State
from clusters.domain.unread import is_marked_as_old
from clusters.domain.values.node_states import IN_SERVICE
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import FactTable, TableRow
from clusters.presenters.pools import labels
from clusters.presenters.words import states, values
from clusters.presenters.words.states import StateMark

MAX_NODES = 16
"""Of more nodes, only those with a disk that is not healthy are shown."""
TAB = "physical-disks"


@dataclass(frozen=True, slots=True)
class DriveTile:
    label: str
    mark: StateMark
    status: str
    facts: str
    needs_attention: bool


@dataclass(frozen=True, slots=True)
class Shelf:
    """The disks of one node. `mark` is its state unless it is up."""

    name: str
    href: str
    mark: StateMark | None
    drives: tuple[DriveTile, ...]


def shelves(slug: str, state: State, drives: Iterable[PhysicalDisk]) -> tuple[Shelf, ...]:
    by_node = defaultdict[Node | None, list[PhysicalDisk]](list)
    for drive in _in_order(state, drives):
        by_node[state.find(Node, drive.node)].append(drive)
    return tuple(
        _shelf(slug, state, node, own)
        for node, own in by_node.items()
        if len(by_node) <= MAX_NODES or any(drive.shown_health is not StorageHealth.HEALTHY for drive in own)
    )


def drive_table(state: State, drives: Iterable[PhysicalDisk]) -> FactTable:
    heads = (
        _("Name"),
        _("Node"),
        _("Location"),
        _("Health Status"),
        _("Operational Status"),
        _("Usage"),
        _("Media Type"),
        _("Serial Number"),
        _("Size"),
    )
    rows = tuple(_row(state, drive) for drive in _in_order(state, drives))
    return FactTable(_("Physical Disks"), heads, rows, _("The physical disks are unknown."))


def drive_mark(state: State, drive: PhysicalDisk) -> StateMark:
    return labels.health_mark(drive.shown_health, _is_old(state, drive))


def _is_old(state: State, drive: PhysicalDisk) -> bool:
    pool = state.find(StoragePool, drive.pool)
    return pool is None or bool(pool.drives_unread) or is_marked_as_old(state)


def _node_name(state: State, drive: PhysicalDisk) -> str:
    node = state.find(Node, drive.node)
    return node.name if node else _("Unknown node")


def _in_order(state: State, drives: Iterable[PhysicalDisk]) -> list[PhysicalDisk]:
    def place(drive: PhysicalDisk) -> tuple[str, ...]:
        texts = _node_name(state, drive), drive.location, drive.name, drive.id
        return tuple(re.sub("[0-9]+", lambda number: number[0].zfill(6), text) for text in texts)  # slot 2 before 10

    return sorted(drives, key=place)


def _shelf(slug: str, state: State, node: Node | None, drives: list[PhysicalDisk]) -> Shelf:
    tiles = tuple(_tile(state, node, drive) for drive in drives)
    if node is None:
        return Shelf(_("Unknown node"), "", None, tiles)
    mark = states.node_mark(node) if states.node_severity(node) else None
    return Shelf(node.name, f"{reverse('node', args=[slug, node.id])}?tab={TAB}", mark, tiles)


def _tile(state: State, node: Node | None, drive: PhysicalDisk) -> DriveTile:
    mark = drive_mark(state, drive)
    is_old = _is_old(state, drive)
    status = labels.status_text(drive.status, is_old)
    is_node_down = node is not None and node.state not in IN_SERVICE
    is_planned = node is not None and node.paused and (is_node_down or (drive.is_in_maintenance and not drive.is_lost))
    if is_planned and not is_old and drive.health is not StorageHealth.UNHEALTHY:
        mark = StateMark("maint", "work", mark.word)
    serial = _("serial number %(serial)s") % {"serial": drive.serial} if drive.serial else ""
    facts = values.word(labels.USAGE, drive.usage), labels.media_text(drive.media), values.size(drive.size_mb), serial
    needs_attention = mark.tone in ("warn", "crit") and not is_node_down
    return DriveTile(drive.location or drive.name, mark, status, ", ".join(filter(None, facts)), needs_attention)


def _row(state: State, drive: PhysicalDisk) -> TableRow:
    return TableRow(
        (
            Cell(drive.name, "name"),
            Cell(_node_name(state, drive)),
            Cell(drive.location),
            Cell(mark=drive_mark(state, drive)),
            Cell(labels.status_text(drive.status, _is_old(state, drive))),
            Cell(values.word(labels.USAGE, drive.usage)),
            Cell(labels.media_text(drive.media)),
            Cell(drive.serial),
            Cell(values.size(drive.size_mb), "num"),
        )
    )
