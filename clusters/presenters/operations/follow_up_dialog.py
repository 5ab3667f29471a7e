"""The dialog that *Undo* and *Try again* show before they request something harmful."""

from collections.abc import Mapping, Sequence
from contextlib import suppress

from clusters.domain import codec
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Risk
from clusters.domain.commands import Command, StartCluster, StopCluster, target_in
from clusters.domain.requests.dialog_commands import announcement_of
from clusters.domain.state import State
from clusters.models import Cluster, Operation
from clusters.presenters.actions.dialog import Dialog, confirming_text
from clusters.presenters.actions.dialog_sources import TONES, usual_tone
from clusters.presenters.confirmation.block import present_confirmation
from clusters.presenters.confirmation.sources import Effect, Place, Sources
from clusters.presenters.impacts import ShownImpact
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import name_of, names_of


def readable_commands(stored: Mapping[str, codec.Json]) -> dict[str, Command]:
    """Return the commands by their keys, without those of another version."""
    commands = {}
    for key, one in stored.items():
        with suppress(codec.Unreadable):
            commands[key] = codec.decode(one)
    return commands


def undo_needs_dialog(assessed: Assessment) -> bool:
    """Return whether a command can interrupt or destroy: no dialog has shown its effects before."""
    return assessed.risk >= Risk.INTERRUPTS or bool(assessed.harms.objects)


def follow_up_dialog(
    cluster: Cluster, state: State, operation: Operation, commands: Sequence[Command], button: str, href: str
) -> Dialog:
    """Return the dialog with the effects and the confirmation that the dialogs of these commands have."""
    keys = list(dict.fromkeys(command.subject for command in commands))
    names = names_of(state)
    assessed = Assessment(commands, state)
    risk = max(Risk.INTERRUPTS, assessed.immediate_risk)
    targets = {command.subject.id: target_in(command) for command in commands}
    first = _with_target(name_of(state, keys[0]), names.get(targets[keys[0].id], targets[keys[0].id]))
    title = f"{button}: {operation_label(operation.action, operation.command)}"
    raised = announcement_of(assessed)
    effects = (
        *(Effect(effect, TONES[risk]) for effect in (*assessed.meetings, *assessed.content_effects)),
        *(Effect(effect, usual_tone(risk, raised), is_usual=True) for effect in assessed.effects),
    )
    command = type(commands[0])
    sources = Sources(
        state, Place.DIALOG, raised.impact, raised.causes, keys, targets=targets, effects=effects, command=command
    )
    return Dialog(
        title=title if len(keys) > 1 else f"{title}, {first}",
        subtitle=cluster.name,
        icon="alert-triangle",
        href=href,
        command_href="",
        keys=(),
        token="",
        confirmation=present_confirmation(sources),
        impact=ShownImpact(assessed.impact),
        fields=(),
        risk=int(risk),
        approval_risk=assessed.risk,
        name_to_type=confirming_text(cluster, state, keys) if risk is Risk.DESTROYS else "",
        is_reversible=command in (StartCluster, StopCluster),
        button=button,
    )


def _with_target(name: str, target: str) -> str:
    return f"{name} → {target}" if target else name
