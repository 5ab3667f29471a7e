"""The kinds of move that a dialog offers side by side. `vms` has those of virtual machines."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.actions.permits import Rights
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.values.impact import Down, Impact, role_key
from clusters.domain.values.registries import Registry
from clusters.presenters.actions.links import BEST
from clusters.presenters.impacts import tone_of
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.impacts import interruption_text
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

KIND = "kind-of-move"
"""The name of the field."""
SHORT_GAP, LONG_GAP = 16, 56


@dataclass(frozen=True, slots=True)
class Interruption:
    """What clients notice. `gap` is drawn as a part of a line, in percent; it is a symbol, and no measurement."""

    headline: str
    text: str
    gap: int
    is_harmful: bool = False


@dataclass(frozen=True, slots=True)
class KindOfMove:
    """What the move dialog says about one way to move a role, such as live migration.

    `said` are the codes of the effects that the interruption already describes, `said_by_risk` those that the
    warning about a loss of data repeats, and `said_by_table` those that the lines of the machines replace.

    `setting` returns what decides about the interruption of a role. `notes` stand below the line of a machine.
    """

    describe: Callable[[State, Sequence[Key]], str]
    said: frozenset[str]
    said_by_risk: frozenset[str] = frozenset()
    said_by_table: frozenset[str] = frozenset()
    setting: Callable[[State, str], str] = lambda state, role: ""
    notes: Mapping[Down, Message] = field(default_factory=dict)

    def repeated(self, risk: Risk, *, has_table: bool) -> frozenset[str]:
        if has_table:
            return self.said | self.said_by_table
        return self.said | self.said_by_risk if risk is Risk.DESTROYS else self.said


KINDS: Registry[str, KindOfMove] = Registry()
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


def kind_options(
    selected: registry.OfferedAction, state: State, keys: Sequence[Key], rights: Rights, impact: Impact
) -> tuple[KindOption, ...]:
    """Return all kinds. `impact` is that of the dialog, and so of the selected kind."""
    action = selected.action
    options = []
    for name, other in alternatives(action).items():
        entry = selected if other is action else registry.check_action(other, state, keys, rights)
        plain = name.removesuffix(BEST)
        commands = (other.make(key, {"target": ""}) for key in entry.accepts)
        harms = impact if other is action else Assessment(commands, state).harms
        interruption = _interruption(harms, keys, KINDS[plain].describe(state, keys))
        refusal = "" if entry.accepts else sentence(entry.refusal, names_of(state))
        options.append(KindOption(name, action_label(plain), interruption, other is action, refusal))
    return tuple(options)


def _interruption(impact: Impact, keys: Sequence[Key], text: str) -> Interruption:
    own = impact.only(role_key(key.id) for key in keys)
    counts = Counter((one.down, one.is_lost) for one in own.interruptions())
    if not counts:
        return Interruption(_("No interruption"), text, 0)
    down, is_lost = max(counts)
    headline = interruption_text(down, is_lost=is_lost)
    if counts[down, is_lost] < len(keys) and down is not Down.UNKNOWN:
        paused = counts[Down.PAUSED, False]
        losing = sum(count for (way, _is_lost), count in counts.items() if tone_of(way) == "crit")
        headline = _summary(losing, counts.total() - losing - paused, paused)
    return Interruption(headline, text, SHORT_GAP if down is Down.PAUSED else LONG_GAP, tone_of(down) == "crit")


def _summary(losing: int, restarting: int, paused: int) -> str:
    """Count machines that are interrupted in different ways. The table says how."""
    parts = []
    if losing:
        parts.append(
            ngettext("%(machines)s can lose data", "%(machines)s can lose data", losing) % {"machines": losing}
        )
    if restarting:
        parts.append(ngettext("%(machines)s restarts", "%(machines)s restart", restarting) % {"machines": restarting})
    if paused:
        parts.append(ngettext("%(machines)s is paused", "%(machines)s are paused", paused) % {"machines": paused})
    return ", ".join(parts)
