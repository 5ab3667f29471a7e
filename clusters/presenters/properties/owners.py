"""The possible and preferred owners of roles as one table of nodes."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.presenters.lists.node_order import nodes_in_order
from clusters.presenters.properties.sections import Section, Setting
from clusters.presenters.words import states, values

MAX_WITHOUT_FILTER = 12
POSSIBLE = "possible_owners"
PREFERRED = "preferred_owners"


@dataclass(frozen=True, slots=True)
class OwnerRow:
    node: Node
    mark: states.StateMark | None  # None for a node that is simply up
    is_owner: bool
    is_possible: bool
    free_memory: str


@dataclass(frozen=True, slots=True)
class OwnerTable:
    """`possible` is None for a role without one main resource. `order` has the ids of the preferred owners."""

    rows: tuple[OwnerRow, ...]
    possible: Setting | None
    preferred: Setting
    order: str

    @property
    def has_filter(self) -> bool:
        return len(self.rows) > MAX_WITHOUT_FILTER

    @property
    def settings(self) -> tuple[Setting, ...]:
        return (self.possible, self.preferred) if self.possible else (self.preferred,)


def with_owner_table(section: Section, state: State, keys: Sequence[Key]) -> Section:
    """Return the section with the table, if it has the preferred owners."""
    lists = {setting.field.name: setting for setting in section.settings if setting.is_list}
    if PREFERRED not in lists:
        return section
    possible, preferred = lists.get(POSSIBLE), lists[PREFERRED]
    allowed = _selected(possible) if possible else []
    owners = {role.owner for key in keys if (role := state.find(Role, key.id))}
    rows = tuple(_row(node, node.id in owners, node.id in allowed) for node in nodes_in_order(state))
    order = ",".join(_selected(preferred)) if preferred.is_changed else preferred.initial
    return replace(
        section,
        settings=tuple(replace(setting, is_placed=setting.is_list) for setting in section.settings),
        template="clusters/properties/owners.html",
        content=OwnerTable(rows, possible, preferred, order),
    )


def _selected(setting: Setting) -> list[str]:
    return [option.value for option in setting.field.options if option.selected]


def _row(node: Node, is_owner: bool, is_possible: bool) -> OwnerRow:
    is_up = node.state is NodeState.UP
    free = values.free_memory(node.memory.free_mb) if is_up and node.memory else "–"
    return OwnerRow(node, None if is_up and not node.paused else states.node_mark(node), is_owner, is_possible, free)
