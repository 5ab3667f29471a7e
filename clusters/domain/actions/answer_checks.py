"""Checks the answers that dialogs and pages do not offer, for requests that come without a dialog."""

from clusters.domain.actions.definition import Action, ActionContext
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import Command, SetWitness, target_in
from clusters.domain.editing import quorum_settings
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.placement.migration_slots import Slots, refuses_excess
from clusters.domain.state import State


def refusal(action: Action, context: ActionContext, key: Key, command: Command) -> Message:
    """Return why the answers in the command are not possible now, or NOTHING."""
    if isinstance(command, SetWitness):
        return quorum_settings.change_refusal(context.state, command)
    has_target = any(question.name == "target" for question in action.questions)
    target = target_in(command) if has_target else ""
    return target_refusal(action, context, key, target) if target else _slots_refusal(action, context.state, key)


def _slots_refusal(action: Action, state: State, key: Key, target: str = "") -> Message:
    """Return the migrations because of which this version would refuse another one, or NOTHING."""
    role = state.find(Role, key.id) if action.uses_migration_slot else None
    if role is None or role.state in INACTIVE or not refuses_excess(state.cluster):
        return NOTHING
    return Slots(state).limit_reached(role.owner, target)


def target_refusal(action: Action, context: ActionContext, key: Key, target: str) -> Message:
    """Return why the node cannot take the object, or the roles of a drained node, or NOTHING."""
    state = context.state
    node = state.find(Node, target)
    role = state.find(Role, key.id) if key.kind in ("role", "vm") else None
    if node is None:
        return say("no-such-node", node=target)
    if role is None:
        return say("target-is-drained-node") if key == Key(Node.kind, target) else node_refusal(node)
    if target == role.owner:
        return say("already-owner")
    return placement.refusal(role, target, context.capacity) or _slots_refusal(action, state, key, target)
