"""For each field of each command: what it can do beyond the risk that its action declares.

`side_effects` has the rows of `clusters`, and `vms` adds its own. A test fails for a field without a row.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from clusters.domain.actions.definition import Risk
from clusters.domain.commands import Command, fields_in, values_in
from clusters.domain.messages import Message
from clusters.domain.state import State


@dataclass(frozen=True, slots=True)
class Effect:
    """What a command does because of its content and the present state.

    `is_later`: the command only stores a setting, with which another action does this.
    """

    risk: Risk
    message: Message
    is_later: bool = False


Finder = Callable[[Any, State], Iterable[Effect]]
"""Return the effects of a command in this state."""

FIELDS: dict[type, dict[str, Finder | None]] = {}
"""By command and field. The settings in `values` count as fields. None: the declared risk covers every value."""


def declare(command: type, covered: str = "", /, **finders: Finder) -> None:
    """Add the fields of a command. `covered` names those that never raise the risk, with spaces between them."""
    FIELDS[command] = {**dict.fromkeys(covered.split()), **finders}


def has_finders(command: type) -> bool:
    """Return whether commands of this class can have a higher risk than the declared one."""
    return any(FIELDS.get(command, {}).values())


def effects(command: Command, state: State) -> Iterator[Effect]:
    """Yield the effects of all fields. That of a setting counts only if the command changes the setting."""
    named = {*fields_in(command), *dict(values_in(command))}
    finders = FIELDS.get(type(command), {}).items()
    for find in dict.fromkeys(find for name, find in finders if name in named):
        yield from find(command, state) if find else ()
