"""The list that a page shows: kind, filter, quick filter, order and window. It is written in the URL of the page."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import urlencode

from clusters.domain.actions.permits import LimitKind, PermitScope, Rights
from clusters.domain.items import Role
from clusters.domain.states import RoleType
from clusters.presenters.lists.conditions import NO_CONDITIONS, Conditions, parse_conditions
from clusters.presenters.lists.definition import Chip, Column
from clusters.presenters.lists.kinds import KINDS

LIMIT = 100
MAX_LIMIT = 200
MINE = "mine"
"""The quick filter for the machines that a user's limited rights are for."""
NO_CHIP = "all"
"""Keeps that filter off, which a URL without parameters would select."""


@dataclass(frozen=True, slots=True)
class ListSpec:
    """One list as a browser requested it. `sort` is the name of a column, with "-" for the reverse order.

    `chip` names the selected quick filter. For events, it may name several, separated by commas.
    """

    kind: str
    query: str = ""
    chip: str = ""
    sort: str = ""
    offset: int = 0
    limit: int = LIMIT
    conditions: Conditions = NO_CONDITIONS
    own: frozenset[PermitScope] = frozenset()  # the limits of the user's rights

    def with_rights(self, rights: Rights) -> ListSpec:
        """Return the list of a user with these rights."""
        if self.kind != Role.kind or not isinstance(rights, frozenset):
            return self
        return replace(self, own=frozenset(one.limit for one in rights if one.limit.kind is not LimitKind.CLUSTER))

    def is_own(self, role: Role) -> bool:
        return role.type is RoleType.VIRTUAL_MACHINE and any(limit.selects(role) for limit in self.own)

    def url(self, **changes: Any) -> str:
        """Return the query string of this list with these changes."""
        spec = replace(self, **changes)
        kind = KINDS[spec.kind]
        chip = spec.chip or (NO_CHIP if spec.own else "")
        parameters = {"q": spec.query, "chip": chip, "sort": spec.sort if spec.sort != kind.sort else ""}
        parameters["offset"] = str(spec.offset) if spec.offset else ""
        parameters["limit"] = str(spec.limit) if spec.limit != LIMIT else ""
        filled = ((name, value) for name, value in parameters.items() if value)
        return "?" + urlencode([*filled, *spec.conditions.parameters()], safe=",:")

    @property
    def order(self) -> tuple[str, ...]:
        """The fields to sort by, in the default direction of the column."""
        return self.column.order

    @property
    def column(self) -> Column:
        """The column to sort by."""
        return next(column for column in KINDS[self.kind].columns if column.name == self.sort.removeprefix("-"))

    @property
    def is_reversed(self) -> bool:
        """Whether the order is reversed."""
        return self.sort.startswith("-")

    @property
    def quick_filters(self) -> tuple[Chip, ...]:
        """The selected quick filters. An object matches if one of them shows it."""
        selected = self.chip.split(",")
        return tuple(chip for chip in KINDS[self.kind].chips if chip.name in selected)

    @property
    def is_filtered(self) -> bool:
        """Whether the list omits objects."""
        return bool(self.query or self.chip or self.conditions != NO_CONDITIONS)

    def toggled(self, chip: Chip) -> str:
        """Return the quick filters after a click on this one."""
        if not KINDS[self.kind].combines_chips:
            return "" if chip.name == self.chip else chip.name
        return _in_order(KINDS[self.kind].chips, {chip.name} ^ {chosen.name for chosen in self.quick_filters})


def parse_spec(kind: str, query: Mapping[str, Any]) -> ListSpec:
    """Return the list that a query string describes. Invalid values are replaced by the default."""
    columns = {column.name for column in KINDS[kind].columns if column.order}
    sort = str(query.get("sort", ""))
    chips = _in_order(KINDS[kind].chips, str(query.get("chip", "")).split(","))
    if kind == Role.kind and query.get("chip") == MINE:
        chips = MINE
    return ListSpec(
        kind,
        str(query.get("q", "")).strip()[:100],
        chips if KINDS[kind].combines_chips or "," not in chips else "",
        sort if sort.removeprefix("-") in columns else KINDS[kind].sort,
        _number(query.get("offset"), 0, 1_000_000),
        _number(query.get("limit"), LIMIT, MAX_LIMIT) or LIMIT,
        parse_conditions(kind, query),
    )


def _in_order(chips: Iterable[Chip], selected: Collection[str]) -> str:
    return ",".join(chip.name for chip in chips if chip.name in selected)


def _number(text: object, default: int, most: int) -> int:
    try:
        return max(0, min(most, int(str(text))))
    except ValueError:
        return default
