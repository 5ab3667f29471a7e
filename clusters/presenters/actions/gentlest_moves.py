"""Which action the console offers to move a role back to a node."""

from clusters.domain.actions.definition import Action
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry

MOVES = ListRegistry(["move-role"])
"""Actions that move a role to a selected node, the gentlest first. `vms` adds that of virtual machines."""


def gentlest_move(state: State, key: Key) -> Action | None:
    """Return the action that moves the role to a selected node with the least interruption."""
    return next((ACTIONS[name] for name in MOVES if ACTIONS[name].applies(state, key)), None)
