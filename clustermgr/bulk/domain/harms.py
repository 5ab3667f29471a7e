"""What the commands of a bulk edit interrupt or destroy, and what their cluster survives afterwards."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from clustermgr.bulk.domain.lines import Line
from clusters.domain.actions.command_risks import NAMES, Assessment
from clusters.domain.actions.definition import Risk
from clusters.domain.commands import Command
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.verdicts.margin import Margin
from clusters.domain.versions.windows_versions import is_windows


def roles_by_harmful_effect(
    commands_by_role: Mapping[str, Sequence[Command]], state: State
) -> dict[Message, list[str]]:
    """Return the roles that cause each harmful effect. Effects that differ only in names are merged."""
    roles = defaultdict[Message, dict[str, None]](dict)  # each value is an ordered set
    for role, commands in commands_by_role.items():
        for effect in _harmful(commands, state):
            params = tuple(param for param in effect.params if param[0] != NAMES)
            roles[Message(effect.code, params)][role] = None
    return {effect: list(found) for effect, found in roles.items()}


def _harmful(commands: Iterable[Command], state: State) -> Iterator[Message]:
    for command in commands:
        yield from (one.message for one in Assessment([command], state).side_effects if one.risk >= Risk.INTERRUPTS)


def loses_spare_node(before: Margin, after: Margin) -> bool:
    """Return whether surviving the failure of one node becomes impossible or uncertain."""
    return bool((before.nodes and not after.nodes) or (before.certain and not after.certain))


def oversized_machines(lines: Iterable[Line], state: State, setting: str) -> list[str]:
    """Return the names of the machines that get more "memory_mb", or more "cpus", than any node is known to have."""
    if setting == "memory_mb":
        most = max((node.memory_for_machines_mb for node in state.nodes() if node.memory_mb), default=0)
    elif not is_windows(state.cluster):
        return []  # libvirt starts a machine with more processors than its node has
    else:
        most = max((node.cpus or 0 for node in state.nodes()), default=0)
    changes = ((line.name, change) for line in lines for change in line.changes)
    return [name for name, change in changes if change.setting == setting and 0 < most < int(change.after)]
