"""For each field of each command: what it can do beyond the risk that its action declares.

`side_effects` has the table. A test fails for a field without a row.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from clusters.domain.actions.definition import Risk
from clusters.domain.messages import Message
from clusters.domain.state import State


@dataclass(frozen=True, slots=True)
class CommandEffect:
    """What a command does because of its content and the present state.

    `is_later`: the command only stores a setting, with which another action does this.
    """

    risk: Risk
    message: Message
    is_later: bool = False


Finder = Callable[[Any, State], Iterable[CommandEffect]]
"""Return the effects of a command in this state."""

Row = dict[str, Finder | None]
"""By field of a command. The settings in `values` count as fields. None: the declared risk covers every value."""


def row(covered: str = "", /, **finders: Finder) -> Row:
    """Return the fields of a command. `covered` names those that never raise the risk, with spaces between them."""
    return {**dict.fromkeys(covered.split()), **finders}
