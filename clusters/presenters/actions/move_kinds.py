"""The kinds of move that a dialog offers side by side. `vms` has those of virtual machines."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.actions.permits import Rights
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.tables import Table
from clusters.presenters.actions.links import BEST
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

KIND = "kind-of-move"
"""The name of the field."""


@dataclass(frozen=True, slots=True)
class Interruption:
    """What clients notice. `gap` is drawn as a part of a line, in percent; it is a symbol, and no measurement."""

    headline: str
    text: str
    gap: int
    is_harmful: bool = False


@dataclass(frozen=True, slots=True)
class KindOfMove:
    """`said` are the codes of the effects that the interruption already describes, and `said_by_risk` those that
    the warning about a loss of data repeats."""

    describe: Callable[[State, Sequence[Key]], Interruption]
    said: frozenset[str]
    said_by_risk: frozenset[str] = frozenset()

    def repeated(self, risk: Risk) -> frozenset[str]:
        return self.said | self.said_by_risk if risk is Risk.DESTROYS else self.said


KINDS: Table[str, KindOfMove] = Table()
"""By the name of the action that asks for a node."""


@dataclass(frozen=True, slots=True)
class KindOption:
    """One kind in the dialog. An impossible kind stays, with its `refusal`."""

    action: str
    label: str
    interruption: Interruption
    is_selected: bool
    refusal: str

    @property
    def gap_begins(self) -> int:
        return 50 - self.interruption.gap // 2

    @property
    def gap_ends(self) -> int:
        return 100 - self.gap_begins


def kind_of(action: Action) -> KindOfMove | None:
    return KINDS.get(action.name.removesuffix(BEST))


def alternatives(action: Action) -> dict[str, Action]:
    """Return all kinds by name, if the action is one. The cluster selects the node for all of them or for none."""
    ending = BEST if action.name.endswith(BEST) else ""
    return {name + ending: registry.ACTIONS[name + ending] for name in KINDS} if kind_of(action) else {}


def kind_options(action: Action, state: State, keys: Sequence[Key], rights: Rights) -> tuple[KindOption, ...]:
    options = []
    for name, other in alternatives(action).items():
        entry, plain = registry.check_action(other, state, keys, rights), name.removesuffix(BEST)
        interruption = KINDS[plain].describe(state, entry.accepts or keys)
        refusal = "" if entry.accepts else sentence(entry.refusal, names_of(state))
        options.append(KindOption(name, action_label(plain), interruption, other is action, refusal))
    return tuple(options)
