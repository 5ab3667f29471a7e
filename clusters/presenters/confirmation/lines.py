"""Joins the impact, the forecast and the refusals to one line for each role. The harsher source wins."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import IntEnum, auto

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from clusters.domain.forecast import MAX_OUTCOMES, ForecastOutcome, RoleEffect
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message
from clusters.domain.observing.move_methods import Method
from clusters.domain.states import INTERNAL_ROLES, RoleType
from clusters.domain.values.impact import Down, RoleInterruption, combined, role_key
from clusters.presenters.confirmation.sources import Sources
from clusters.presenters.impacts import tone_of
from clusters.presenters.words import states
from clusters.presenters.words.durations import duration
from clusters.presenters.words.impacts import interruption_text
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark
from clusters.presenters.words.verdict import EFFECTS, METHODS


class Fate(IntEnum):
    """What happens to a role, in the order of the lines."""

    STAYS = auto()
    STOPS = auto()
    RESTARTS = auto()
    PAUSES = auto()
    UNWATCHED = auto()
    WAITS = auto()
    REFUSED = auto()
    UNKNOWN = auto()
    UNHARMED = auto()


INTERRUPTED = (Fate.STOPS, Fate.RESTARTS, Fate.PAUSES)
BY_EFFECT = {
    RoleEffect.STAYS: Fate.STAYS,
    RoleEffect.STOPS: Fate.STOPS,
    RoleEffect.RESTARTS: Fate.RESTARTS,
    RoleEffect.UNWATCHED: Fate.UNWATCHED,
    RoleEffect.WAITS: Fate.WAITS,
    RoleEffect.STARTS: Fate.UNHARMED,
}
BY_METHOD = {
    Method.LIVE: Fate.UNHARMED,
    Method.OWNER: Fate.UNHARMED,
    Method.QUICK: Fate.PAUSES,
    Method.MOVE: Fate.RESTARTS,
    Method.RESTART: Fate.RESTARTS,
    Method.UNKNOWN: Fate.UNKNOWN,
}


@dataclass(frozen=True, slots=True)
class Line:
    """One role. An interruption is a `mark`, and anything else a `word`."""

    role: str
    name: str
    is_machine: bool
    source: str
    fate: Fate = Fate.UNHARMED
    down: Down | None = None
    mark: StateMark | None = None
    word: str = ""
    why: str = ""
    otherwise: str = ""  # the confirmed interruption, if the forecast expects another problem
    takes: str = ""
    target: str = ""
    reasons_href: str = ""  # why the role goes to this node
    outcome: ForecastOutcome | None = None
    is_added: bool = False  # or made worse by the forecast
    is_awaited: bool = False

    @property
    def can_lose_data(self) -> bool:
        return self.down is not None and self.down >= Down.FORCED


def lines_of(sources: Sources) -> list[Line]:
    """Return the roles that cannot leave first, then the harshest, the refused and the unharmed."""
    joiner = _Joiner(sources)
    lines = [joiner.line(role) for role in joiner.roles()]
    if all(line.why in ("", _("Selected")) for line in lines):
        lines = [replace(line, why="") for line in lines]
    return sorted(lines, key=_order)


def is_alone(sources: Sources, lines: Sequence[Line]) -> bool:
    """Return whether only the one selected role is affected."""
    return len(lines) == 1 and sources.selected_roles == [lines[0].role]


def _order(line: Line) -> tuple[bool, int, Fate, bool, str]:
    return line.fate is not Fate.STAYS, -(line.down or 0), line.fate, not line.is_added, line.name.casefold()


class _Joiner:
    def __init__(self, sources: Sources) -> None:
        self.sources = sources
        self.names = names_of(sources.state)
        self.impact = combined(sources.impact, sources.foresight.foreseen)
        self.outcomes = {outcome.role: outcome for outcome in sources.forecast.outcomes}
        self.refusals = {key.id: reason for key, reason in sources.refusals.items()}
        self.selected = set(sources.selected_roles)
        self.causes = {(one.role, one.down): one.cause for one in reversed(sources.causes) if one.cause}
        self.leaving = self._without_answer()

    def roles(self) -> set[str]:
        interrupted = {one.role for one in self.impact.interruptions() if one.role}
        return {*interrupted, *self.outcomes, *self.selected, *self.leaving}

    def _without_answer(self) -> set[str]:
        """Return the roles of a drained node about which the forecast says nothing yet, or which it has cut off."""
        sources = self.sources
        is_complete = sources.foresight.forecast is not None and len(self.outcomes) < MAX_OUTCOMES
        if is_complete or not sources.drained_node:
            return set()
        roles = (role for role in sources.state.roles_on(sources.drained_node) if role.type not in INTERNAL_ROLES)
        return {role.id for role in roles if role.id not in self.outcomes}

    def line(self, identity: str) -> Line:
        role = self.sources.state.find(Role, identity)
        outcome = self.outcomes.get(identity)
        named = outcome or role
        target = self.sources.targets.get(identity, "")
        line = Line(
            role=identity,
            name=named.name if named else identity,
            is_machine=role is not None and role.type is RoleType.VIRTUAL_MACHINE,
            source=self.names.get(role.owner, role.owner) if role else "",
            target=self.names.get(target, target),
            is_awaited=identity in self.leaving and self.sources.foresight.is_awaited,
        )
        if outcome:
            line = self._with_outcome(line, outcome)
        elif identity in self.leaving:
            line = replace(line, fate=Fate.UNKNOWN, word="" if line.is_awaited else _("Not in the forecast"))
        if interruption := self.impact.interruption_of(role_key(identity)):
            line = self._with_interruption(line, interruption)
        return self._with_reason(line)

    def _with_outcome(self, line: Line, outcome: ForecastOutcome) -> Line:
        if outcome.effect is RoleEffect.MOVES:
            fate = BY_METHOD[outcome.method]
            line = replace(line, takes=duration(outcome.seconds) if outcome.seconds is not None else "")
        else:
            fate = BY_EFFECT[outcome.effect]
        if outcome.effect in (RoleEffect.MOVES, RoleEffect.STARTS):
            line = replace(line, target=self.names.get(outcome.target, outcome.target))
        foresight = self.sources.foresight
        if self.sources.drained_node and foresight.key and not foresight.error and fate is not Fate.WAITS:
            line = replace(line, reasons_href=reverse("inquiry-why", args=[foresight.slug, foresight.key, line.role]))
        line = replace(line, fate=fate, outcome=outcome)
        if fate is Fate.UNHARMED:
            return replace(
                line,
                word=_("No interruption") if outcome.effect is RoleEffect.MOVES else pgettext("forecast", "Starts"),
            )
        if fate is Fate.PAUSES:
            return replace(line, mark=StateMark("warn", "warn", interruption_text(Down.PAUSED)))
        effect = RoleEffect.RESTARTS if fate is Fate.RESTARTS else outcome.effect
        return replace(line, mark=states.mark(EFFECTS, effect.value))

    def _with_interruption(self, line: Line, interruption: RoleInterruption) -> Line:
        down = interruption.down
        word = interruption_text(down, is_lost=interruption.is_lost)
        has_other_fate = line.fate in (Fate.STAYS, Fate.UNWATCHED, Fate.WAITS) or self._migrates_already(line, down)
        if has_other_fate and not interruption.is_lost:
            return replace(line, down=down, otherwise=_("Otherwise: %(interruption)s") % {"interruption": word})
        fate = Fate.PAUSES if down is Down.PAUSED else Fate.RESTARTS
        held = self.sources.impact.interruption_of(interruption.key)
        return replace(
            line,
            fate=Fate.STOPS if interruption.is_lost else fate,
            down=down,
            mark=StateMark(tone_of(down), tone_of(down), word),
            word="",
            is_added=self.sources.place.holds_impact and held != interruption,
        )

    def _migrates_already(self, line: Line, down: Down) -> bool:
        """A drain pauses such a machine only if its live migration fails."""
        role = self.sources.state.find(Role, line.role)
        is_live = line.outcome is not None and line.outcome.method is Method.LIVE
        return bool(self.sources.drained_node and role and role.target) and is_live and down is Down.PAUSED

    def _with_reason(self, line: Line) -> Line:
        if line.role in self.selected and line.role in self.refusals:
            refusal = sentence(self.refusals[line.role], self.names)
            if line.mark is None:
                return replace(line, fate=Fate.REFUSED, mark=StateMark("warn", "none", _("Left out")), why=refusal)
            return replace(line, why=refusal)
        if line.role in self.sources.forecast.terminated:
            return replace(line, why=_("The guest does not shut down in time"))
        if line.outcome and (line.outcome.reason or line.otherwise):
            return replace(line, why=sentence(line.outcome.reason, self.names))
        if line.is_added:
            return replace(line, why=_("Added by the forecast"))
        return replace(line, why=sentence(self._cause(line), self.names) or self._method(line))

    def _cause(self, line: Line) -> Message:
        return self.causes.get((line.role, line.down), NOTHING) if line.down else NOTHING

    def _method(self, line: Line) -> str:
        """A method that is gentler than the interruption would contradict it."""
        outcome = line.outcome
        is_told = outcome is not None and outcome.effect is RoleEffect.MOVES and outcome.method is not Method.RESTART
        if outcome and is_told and BY_METHOD[outcome.method] is line.fate:
            return str(METHODS[outcome.method][1])
        return _("Selected") if line.role in self.selected and line.mark else ""
