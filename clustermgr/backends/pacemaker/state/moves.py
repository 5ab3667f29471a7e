"""Moves are location constraints in the cluster's configuration, whose ids contain the key of the operation. Pure.

Therefore a restarted console finds its moves again, and the same key never moves a role twice. The constraint is
deleted after the move, and expires by itself if no console is running. A withdrawn move keeps its constraint with score
0 until its end has been reported. A live migration that is to be cancelled has a mark, so that its failure is known to
be intended.
"""

import re
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import format_time
from clustermgr.backends.pacemaker.parsing.locations import Location

LABEL = re.compile(r"console-(live|move|quick)-(to|from)-([A-Za-z0-9_.-]{1,100})")
EXPIRES_AFTER = timedelta(hours=24)  # longer than any migration: expiry during one would stop the virtual machine
LEASE = timedelta(minutes=5)
"""The lifetime of a setting that weakens high availability. The console renews it for as long as it is needed."""
NO_OPERATION = "began-"  # in the key of a constraint that only keeps a migration on its way
MAX_CLOCK_DIFFERENCE = timedelta(seconds=2)  # node clocks are synchronized by NTP, and the CIB has whole seconds
PART_KEY = re.compile(r"(?:back|onward)-\d+-(.+)")  # key of one of several moves of an operation


class MoveKind(StrEnum):
    """How a role moves: live, by a stop and a start, or saved and restored."""

    LIVE = "live"
    MOVE = "move"
    QUICK = "quick"


@dataclass(frozen=True, slots=True)
class MoveConstraint:
    """Moves a role to a node (by name) or, with `away`, off that node. `until` is the expiry of its constraint.

    A move that bans a node or interrupts its role ends earlier, with its `lease`.
    """

    key: str
    role: str
    node: str
    kind: MoveKind
    away: bool = False
    until: datetime | None = None
    withdrawn: bool = False
    cancelled: bool = False
    lease: datetime | None = None
    shown: str = ""  # of a planned move with `away`: the id of the node that a page has shown as the best one

    @property
    def live(self) -> bool:
        return self.kind is MoveKind.LIVE

    @property
    def id(self) -> str:
        return f"console-{self.kind}-{'from' if self.away else 'to'}-{self.key}"

    @property
    def requested_at(self) -> datetime | None:
        return self.until - EXPIRES_AFTER - MAX_CLOCK_DIFFERENCE if self.until else None

    @property
    def expiry(self) -> datetime | None:
        return self.lease or self.until

    def constraint(self, identity: str = "") -> Element:
        identity = identity or self.id
        if self.withdrawn:
            score = "0"
        elif self.away:
            score = "-INFINITY"
        else:
            score = "INFINITY"
        constraint = Element("rsc_location", {"id": identity, "rsc": self.role, "role": "Started"})
        rule = SubElement(constraint, "rule", {"id": f"{identity}-rule", "score": score, "boolean-op": "and"})
        node = {"attribute": "#uname", "operation": "eq", "value": self.node, "type": "string"}
        SubElement(rule, "expression", {"id": f"{identity}-node", **node})
        if self.until:
            end = {"operation": "lt", "end": format_time(self.until)}
            SubElement(rule, "date_expression", {"id": f"{identity}-until", **end})
        if self.lease:
            SubElement(rule, "date_expression", id=f"{identity}-lease", operation="lt", end=format_time(self.lease))
        return constraint

    def xml(self) -> str:
        """Return the constraint as text for cibadmin."""
        return tostring(self.constraint(), encoding="unicode")


def lease_end(now: datetime) -> datetime:
    return now + LEASE


def failback_key(number: int, key: str) -> str:
    """Return the key of a failback, which is part of an operation."""
    return f"back-{number}-{key}"


def continuation_key(number: int, key: str) -> str:
    """Return the key of a move that continues during an operation, such as the resume of its node."""
    return f"onward-{number}-{key}"


def parent_key(key: str) -> str:
    """Return the key of the operation that the move is part of, or ""."""
    child = PART_KEY.fullmatch(key)
    return child[1] if child else ""


def cancel_mark(move: MoveConstraint) -> str:
    """Return the id of the mark for a cancelled migration. It is deleted together with the constraint."""
    return f"{move.id}--cancel-0"


def is_console_move(constraint: str) -> bool:
    """Return whether a constraint belongs to a console."""
    return LABEL.fullmatch(constraint) is not None


def read_moves(cib: Cib) -> tuple[MoveConstraint, ...]:
    """Return the moves in the configuration."""
    moves = filter(None, (_read_move(location, cib) for location in cib.locations))
    return tuple(replace(move, cancelled=cancel_mark(move) in cib.temporary) for move in moves)


def _read_move(location: Location, cib: Cib) -> MoveConstraint | None:
    label = LABEL.fullmatch(location.id)
    if not label or not location.node:
        return None
    return MoveConstraint(
        key=label[3],
        role=location.resource,
        node=location.node,
        kind=MoveKind(label[1]),
        away=label[2] == "from",
        until=cib.expiries.get(f"{location.id}-until", location.until),
        lease=cib.expiries.get(f"{location.id}-lease"),
        withdrawn=location.score == 0,
    )
