"""Builds the commands of a dialog. Showing and requesting use the same ones, or a confirmation could never suffice."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.actions.node_stops import requested_together
from clusters.domain.commands import Command
from clusters.domain.commands.definition import WithNode
from clusters.domain.impacts.of_roles import by_side_effects
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.placement.data_losses import DataLoss
from clusters.domain.state import State
from clusters.domain.values.impact import NO_HARM, Down, Impact, RoleInterruption, of_interruptions
from clusters.domain.verdicts.destinations import JointMove


@dataclass(frozen=True, slots=True)
class Announcement:
    """What a form says beyond the usual effects of its action. A setting that acts later says so beside its field."""

    risk: Risk = Risk.HARMLESS
    effects: tuple[Message, ...] = ()
    impact: Impact = NO_HARM
    data_losses: tuple[DataLoss, ...] = ()  # they are among the effects
    causes: Sequence[RoleInterruption] = ()
    whole_risk: Risk | None = None  # with what a setting does later; None while the commands are unknown


def commands_of(
    action: Action,
    state: State,
    keys: Sequence[Key],
    answers: Mapping[str, str],
    shown: Mapping[str, str] | None = None,
) -> list[tuple[Key, Command]]:
    """Return the commands for the objects that accept the action, each with its object. Raises ValueError.

    `shown` are the destinations that the dialog of a move has named for the best possible node.
    """
    wanted = [(key, command) for key in dict.fromkeys(keys) for command in registry.series(action, key, answers)]
    if shown is not None and action.sends.moves_role and not answers.get("target"):
        nodes = joint_move(action, state, keys).to_best_nodes(shown).nodes
        wanted = [(key, _with_target(command, nodes.get(key.id, ""))) for key, command in wanted]
    together = requested_together(state, [command for _key, command in wanted])
    return [(key, command) for (key, _alone), command in zip(wanted, together, strict=True)]


def joint_move(action: Action, state: State, keys: Sequence[Key]) -> JointMove:
    roles = (state.find(Role, key.id) for key in dict.fromkeys(keys))
    return JointMove(state, list(filter(None, roles)), is_live=action.uses_migration_slot)


def already_there(action: Action, state: State, wanted: Sequence[tuple[Key, Command]]) -> set[Key]:
    """Return the roles that a move leaves out, because they are on its node. If all are, the cluster says so."""
    there = {key for key, command in wanted if action.sends.moves_role and action.sends.is_reached(state, command)}
    return there if len(there) < len(wanted) else set()


def _with_target(command: Command, node: str) -> Command:
    return replace(command, target=node, shown_node=node) if isinstance(command, WithNode) else command


def depends_on_answers(action: Action) -> bool:
    return any(question.name != "target" for question in action.questions)


def are_independent(kind: str) -> bool:
    """Return whether the other objects can go ahead without some. Nodes affect each other."""
    return kind in ("role", "vm")


def cuts_power_of_others(impact: Impact, keys: Sequence[Key]) -> bool:
    """Return whether a machine that is not selected loses its power. A dialog then asks for the typed name."""
    selected = {key.id for key in keys if key.kind in ("role", "vm")}
    return any(one.down is Down.POWER_CUT and one.role not in selected for one in impact.interruptions())


def announcement_of(assessed: Assessment) -> Announcement:
    effects = assessed.immediate_effects
    losses = tuple(dict.fromkeys(loss for _command, loss in assessed.data_losses))
    risk = assessed.immediate_risk if effects else Risk.HARMLESS
    return Announcement(risk, effects, assessed.impact.harms(), losses, assessed.interruptions, assessed.risk)


def announcement_in_dialog(
    action: Action, state: State, keys: Sequence[Key], answers: Mapping[str, str] | None
) -> Announcement:
    """Before a dialog has valid answers, it announces only what happens with any of them."""
    if answers is not None:
        with suppress(ValueError):
            wanted = commands_of(action, state, keys, answers)
            return announcement_of(Assessment((command for _key, command in wanted), state))
    if depends_on_answers(action) and action.sends.interrupts in (None, by_side_effects):
        return Announcement()
    empty = {question.name: "" for question in action.questions}
    try:
        unanswered = Assessment(requested_together(state, [action.make(key, empty) for key in keys]), state)
    except ValueError:
        return Announcement()
    if depends_on_answers(action):
        return Announcement(impact=of_interruptions(unanswered.interruptions), causes=unanswered.interruptions)
    return announcement_of(unanswered)
