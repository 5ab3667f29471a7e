"""What a dialog adds when the answers or the state make its action more dangerous than it usually is."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256

from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.commands import Command
from clusters.domain.editing.weakening import WEAKER
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State

READ = "effects-read"
"""The name of the hidden field that says which effects the dialog has shown."""


@dataclass(frozen=True, slots=True)
class RaisedRisk:
    """The effects of commands beyond those that their action always has, and the risk with them."""

    risk: Risk = Risk.HARMLESS
    effects: tuple[Message, ...] = ()

    @property
    def digest(self) -> str:
        """The value of `READ`; "" without effects."""
        return sha256(repr(self.effects).encode()).hexdigest()[:16] if self.effects else ""

    @property
    def weakens(self) -> bool:
        """Whether the cluster would survive less. No forecast shows that."""
        return any(effect.code.startswith(WEAKER) for effect in self.effects)

    def is_unread(self, posted: Mapping[str, object]) -> bool:
        """Return whether there are effects, and the form was sent without showing exactly these."""
        return bool(self.effects) and posted.get(READ) != self.digest


def of_commands(commands: Sequence[Command], state: State) -> RaisedRisk:
    """Return what the commands do in this state. A setting that only acts later says so beside its field."""
    assessed = Assessment(commands, state)
    if effects := assessed.immediate_effects:
        return RaisedRisk(assessed.immediate_risk, effects)
    return RaisedRisk()


def of_action(action: Action, state: State, keys: Sequence[Key], answers: Mapping[str, str] | None) -> RaisedRisk:
    """Return the same for a dialog. Before it is answered, that is known only if it asks for no more than a node."""
    with suppress(ValueError):  # the dialog reports wrong answers
        if answers is not None and answers.keys() - {"target"}:
            return of_commands([registry.command(action, key, answers) for key in keys], state)
        if all(question.name == "target" for question in action.questions):
            return of_commands([action.make(key, {"target": ""}) for key in keys], state)
    return RaisedRisk()
