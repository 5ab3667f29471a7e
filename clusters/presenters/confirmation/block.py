"""Puts a confirmation together."""

from collections.abc import Container, Iterator, Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _

from clusters.domain.forecast import RoleEffect
from clusters.domain.state import State
from clusters.domain.values.impact import of_interruptions
from clusters.domain.verdicts.forecasts import QUORUM_LOST
from clusters.presenters.confirmation.answer import Answer, answer_of
from clusters.presenters.confirmation.lines import Fate, Line, is_alone, lines_of
from clusters.presenters.confirmation.remarks import Shown, remarks_of, with_verdict
from clusters.presenters.confirmation.sources import Place, SettingChange, Sources
from clusters.presenters.confirmation.whole_cluster import SHOWN_HERE, WholeCluster, whole_cluster
from clusters.presenters.forecasts.aftermath import Aftermath, Remark, present_aftermath
from clusters.presenters.forecasts.forecast import Foresight
from clusters.presenters.words.names import name_of, names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.tones import Tone

MAX_LINES = 100
"""Further lines unfold."""


@dataclass(frozen=True, slots=True)
class RoleTable:
    """The content of `clusters/confirmation/table.html`. Empty columns are left out."""

    lines: Sequence[Line]
    has_sources: bool = False
    shown: int = MAX_LINES

    @property
    def further(self) -> int:
        return max(len(self.lines) - self.shown, 0)

    @property
    def columns(self) -> dict[str, bool]:
        is_awaited = any(line.is_awaited for line in self.lines)
        return {
            "interruption": is_awaited or any(line.mark or line.word for line in self.lines),
            "why": any(line.why for line in self.lines),
            "takes": is_awaited or any(line.takes for line in self.lines),
            "target": is_awaited or any(line.target for line in self.lines),
        }


@dataclass(frozen=True, slots=True)
class Confirmation:
    """The content of `clusters/confirmation/block.html`."""

    place: Place
    answer: Answer | None
    warnings: tuple[Remark, ...]
    table: RoleTable | None
    settings: Sequence[SettingChange]
    notes: tuple[str, ...]
    foresight: Foresight
    aftermath: Aftermath
    durations: tuple[tuple[str, str], ...]  # by role, for the dialog of a move
    whole: WholeCluster | None = None  # instead of the table
    limits: tuple[str, ...] = ()  # of the verdict, posted back as accepted

    @property
    def paused_roles(self) -> list[str]:
        return [line.role for line in self.table.lines if line.fate is Fate.PAUSES] if self.table else []


def present_confirmation(sources: Sources) -> Confirmation:
    if whole := whole_cluster(sources):
        return _of_whole_cluster(sources, whole)
    every_line = with_verdict(sources, lines_of(sources))
    own = set(sources.selected_roles) if sources.is_in_move else set()
    lines = [line for line in every_line if line.role not in own]
    has_table = _needs_table(sources, lines)
    answer = answer_of(sources, lines)
    warnings, notes = _texts(Shown(sources, every_line, answer, has_table))
    remarks = [*_about_selection(sources), *_deviations(sources, [line for line in every_line if line.role in own])]
    aftermath = present_aftermath(
        sources.forecast,
        names_of(sources.state),
        sources.foresight.subject.node,
        is_wide=sources.place.is_wide,
        has_panel=sources.place.is_wide or any(line.outcome and line.target for line in lines),
    )
    warnings += [remark for remark in (*remarks, *aftermath.warnings) if remark.tone]
    return Confirmation(
        place=sources.place,
        answer=answer,
        warnings=tuple(sorted(warnings, key=lambda warning: warning.tone != "crit")),
        table=RoleTable(lines, _has_sources(sources, lines)) if has_table else None,
        settings=sources.settings,
        notes=(*(remark.text for remark in remarks if not remark.tone), *notes),
        foresight=sources.foresight,
        aftermath=aftermath,
        durations=tuple((line.role, line.takes) for line in every_line if line.role in own and line.takes),
        limits=(*sources.limits, *sources.forecast.limits) if sources.place.holds_impact else (),
    )


def present_forecast_alone(state: State, foresight: Foresight, place: Place) -> Confirmation:
    """Return the block of a forecast that no form with an impact surrounds."""
    causes = foresight.assessed.interruptions if foresight.assessed else []
    impact = of_interruptions(cause for cause in causes if cause.role)
    return present_confirmation(Sources(state, place, impact, causes, foresight=foresight))


def _of_whole_cluster(sources: Sources, whole: WholeCluster) -> Confirmation:
    """The answer carries the risk of the action, so its usual effects are notes."""
    effects = [replace(effect, tone="") if effect.is_usual else effect for effect in sources.effects]
    shown = Shown(replace(sources, effects=effects), (), whole.answer, has_table=True)
    warnings, notes = _texts(shown, without=SHOWN_HERE)
    answer = whole.answer
    if warnings and not answer.tone:
        answer = replace(answer, tone="warn")
    return Confirmation(
        place=sources.place,
        answer=answer,
        warnings=tuple(sorted(warnings, key=lambda warning: warning.tone != "crit")),
        table=None,
        settings=(),
        notes=tuple(notes),
        foresight=sources.foresight,
        aftermath=Aftermath(),
        durations=(),
        whole=whole,
    )


def _needs_table(sources: Sources, lines: Sequence[Line]) -> bool:
    """The answer says everything about a cluster that stops, and about one selected role that stays on its node."""
    if sources.finding(QUORUM_LOST.code) or not lines:
        return False
    line = lines[0]
    has_news = line.outcome is not None and bool(line.target or line.outcome.reason)
    return not is_alone(sources, lines) or has_news or line.is_added


def _has_sources(sources: Sources, lines: Sequence[Line]) -> bool:
    """Name the present nodes unless all roles leave the one that the action is about."""
    if sources.place is Place.PATCHING:
        return True
    node = sources.foresight.subject.node
    return any(line.outcome and line.target and line.outcome.source != node for line in lines)


def _texts(shown: Shown, without: Container[str] = ()) -> tuple[list[Remark], list[str]]:
    """Return warnings and notes. What the action always does is one risk, so it has one warning sign."""
    names = names_of(shown.sources.state)
    warnings: list[Remark] = []
    usual: list[Remark] = []
    notes = []
    for effect in remarks_of(shown):
        if effect.message.code in without:
            continue
        text = sentence(effect.message, names)
        if not effect.tone:
            notes.append(text)
        else:
            (usual if effect.is_usual else warnings).append(Remark(text, effect.tone))
    if usual:
        warnings.append(Remark(" ".join(remark.text for remark in usual), usual[0].tone))
    return warnings, notes


def _about_selection(sources: Sources) -> Iterator[Remark]:
    """Name the selected objects that cannot have a line, because they are no roles."""
    if len(sources.selected) < 2 or sources.selected_roles:
        return
    accepted = []
    for key in sources.selected:
        name = name_of(sources.state, key)
        if key in sources.refusals:
            why = sentence(sources.refusals[key], names_of(sources.state))
            yield Remark(_("%(name)s is left out. %(why)s") % {"name": name, "why": why}, "warn")
        else:
            accepted.append(name)
    if accepted:
        yield Remark(_("Selected: %(names)s.") % {"names": ", ".join(accepted)})


def _deviations(sources: Sources, own: Sequence[Line]) -> Iterator[Remark]:
    """Say where the forecast differs from what the dialog of a move shows about its own roles."""
    for line in own:
        outcome = line.outcome
        if outcome is None:
            continue
        is_other = line.is_added or line.down is None or outcome.effect is not RoleEffect.MOVES
        if line.mark and line.fate is not Fate.UNKNOWN and is_other:
            tone: Tone = "crit" if line.mark.tone == "crit" else "warn"
            yield Remark(f"{line.name}: {line.mark.word}. {line.why}".strip(), tone)
        planned = sources.targets.get(line.role)
        if line.target and outcome.target not in (planned, outcome.source):
            text = _("In the forecast, %(role)s moves to %(node)s.") % {"role": line.name, "node": line.target}
            yield Remark(text, "warn" if planned else "")
