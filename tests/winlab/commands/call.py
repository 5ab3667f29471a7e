"""One cmdlet in a pipeline, and the table of the functions that translate cmdlets."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from clustermgr.backends.simulator.roles.role_commands import by_user
from clusters.domain.commands import Command
from clusters.domain.items import Node, Role
from clusters.domain.messages import Message, say
from clusters.domain.operations import Phase
from tests.winlab.commands.refusals import SimulatorRefused

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

Translation = Callable[..., Any]
TRANSLATIONS: dict[tuple[str, str], Translation] = {}
"""By the kind of object that comes through the pipeline ("" for none), and the cmdlet."""


def translates(kinds: str, *cmdlets: str) -> Callable[[Translation], Translation]:
    """Register a function. It gets the Call, and the cmdlet's parameters with names like `migration_type`.

    It returns a command for the simulator, a Found for the next cmdlet, a list of output, or None.
    """

    def register(function: Translation) -> Translation:
        TRANSLATIONS.update({(kind, cmdlet): function for kind in kinds.split() or [""] for cmdlet in cmdlets})
        return function

    return register


@dataclass(frozen=True, slots=True)
class Found:
    """An object in a pipeline. For a checkpoint or device, `item` is its machine and `part` its id there."""

    kind: str = ""
    id: str = ""  # in Windows
    item: Any = None
    part: str = ""


class Call:
    def __init__(self, node: LabNode, cmdlet: str, found: Found) -> None:
        self.node, self.cmdlet, self.found, self.item, self.part = node, cmdlet, found, found.item, found.part
        self.lab, self.state = node.lab, node.lab.commands
        self.engine, self.facts = node.lab.engine, node.lab.engine.facts
        self.task, self.command = "", ""  # of the last command for the simulator

    def submit(self, command: Command) -> None:
        """Raises SimulatorRefused if the command fails immediately."""
        self.task, self.command = self._new_key(), command.name
        self.engine.submit(self.task, command)
        if (task := self.engine.tasks[self.task]).phase is Phase.FAILED:
            raise SimulatorRefused(task.message, command.name)

    def put(self, item: Any) -> None:
        """Store an item, where the simulator has no command for a step as small as that of Windows."""
        with self.engine.caused_by(by_user(self._new_key())):
            self.engine.put(item)

    def node_id(self, name: str) -> str:
        """Return the id of the node with this name, or "" for no name."""
        return name and named(self.facts.all(Node), name, say("no-such-node", node=name)).id

    def role_id(self, name: str) -> str:
        return named(self.facts.all(Role), name, say("no-role-named", name=name)).id

    def _new_key(self) -> str:
        return f"winlab-{next(self.state.numbers)}"


def named[T](items: Iterable[T], name: str, otherwise: Message) -> T:
    """Return the item with this name, in any letter case. Raises SimulatorRefused."""
    for item in items:
        if item.name.casefold() == name.casefold():
            return item
    raise SimulatorRefused(otherwise)


def refuse(reason: Message, command: str = "") -> None:
    """Raise SimulatorRefused if there is a reason."""
    if reason:
        raise SimulatorRefused(reason, command)


def listed[T](value: T | list[T]) -> list[T]:
    """Return the values of a parameter that takes one or several. An empty text is none."""
    return value if isinstance(value, list) else [value] if value else []
