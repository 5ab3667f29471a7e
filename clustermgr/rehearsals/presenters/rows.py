"""The table of all rehearsals, on the page and as lines of a CSV file."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.rehearsals.domain.cases import RehearsalKind
from clustermgr.rehearsals.domain.comparison import ByKey, harm, is_accepted, is_worse
from clustermgr.rehearsals.domain.results import Outcome, RehearsalVerdict, Report, badness
from clustermgr.rehearsals.words.outcomes import heading, lost_word, outcome_mark, row_name
from clusters.presenters.sheets.sheets import Line
from clusters.presenters.words.durations import duration
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_PRINTED = {RehearsalKind.NODE: 6, RehearsalKind.VOLUME: 4, RehearsalKind.SITE: 2}
"""Rows of each kind that fit on one sheet of paper. The worst are printed."""


@dataclass(frozen=True, slots=True)
class Compared:
    """A report, the outcomes that it is compared with, and those that users have accepted, with who did and why."""

    report: Report
    earlier: ByKey
    accepted: ByKey
    acceptances: Mapping[str, str]
    names: Names

    def is_worse(self, outcome: Outcome) -> bool:
        return is_worse(outcome, self.earlier, self.accepted)

    def loses_more(self, outcome: Outcome) -> bool:
        """Return whether it is worse than before. Unlike `is_worse`, this counts accepted and unavoidable losses."""
        before = self.earlier.get(outcome.case.key)
        if before is None:
            return self.is_worse(outcome)
        has_more_lost = outcome.verdict is before.verdict is RehearsalVerdict.LOSES and outcome.lost > before.lost
        is_first_loss = outcome.verdict is RehearsalVerdict.LOSES and before.verdict is RehearsalVerdict.SURVIVES
        return has_more_lost or is_first_loss or harm(outcome) > harm(before)

    def is_accepted(self, outcome: Outcome) -> bool:
        return is_accepted(outcome, self.accepted)


@dataclass(frozen=True, slots=True)
class Row:
    """The shares are percentages of the running roles, as text for SVG."""

    key: str
    name: str
    mark: StateMark
    note: str
    restarted: int
    restarted_share: str
    lost_share: str
    interruption: str
    before: str
    is_worse: bool
    is_accepted: bool
    can_be_accepted: bool
    is_printed: bool


@dataclass(frozen=True, slots=True)
class Section:
    """`not_printed` says on paper what the other rows contain."""

    heading: str
    rows: tuple[Row, ...]
    not_printed: str


def sections(compared: Compared) -> Iterator[Section]:
    for kind in RehearsalKind:
        if outcomes := [outcome for outcome in compared.report.outcomes if outcome.case.drill is kind]:
            worst_first = sorted(outcomes, key=lambda found: (compared.is_worse(found), badness(found)), reverse=True)
            rest = worst_first[MAX_PRINTED.get(kind, 1) :]
            rows = tuple(_row(compared, outcome, is_printed=outcome not in rest) for outcome in outcomes)
            yield Section(heading(kind), rows, _not_printed(rest))


def rehearsal_lines(compared: Compared) -> Iterator[Line]:
    """Yield the headings and all rows."""
    yield (
        _("Rehearsal"), _("What fails"), _("Result"), _("Roles that restart"), _("Roles that are lost"),
        _("Interruption in seconds"), _("Earlier run"), _("Note"),
    )  # fmt: skip
    for outcome in compared.report.outcomes:
        row = _row(compared, outcome)
        figures = (outcome.restarted, outcome.lost, outcome.interruption_s)
        cells = ("" if outcome.verdict is RehearsalVerdict.UNKNOWN else str(figure) for figure in figures)
        yield heading(outcome.case.drill), row.name, row.mark.word, *cells, row.before, row.note


def _row(compared: Compared, outcome: Outcome, is_printed: bool = True) -> Row:
    of_replicas = outcome.case.drill is RehearsalKind.REPLICAS  # they do not run yet, and a person starts them
    running = max(outcome.restarted + outcome.lost if of_replicas else compared.report.running, 1)
    mark = outcome_mark(outcome)
    accepted = compared.is_accepted(outcome)
    return Row(
        key=outcome.case.key,
        name=row_name(outcome),
        mark=replace(mark, tone="calm") if accepted or outcome.is_expected else mark,
        note=compared.acceptances[outcome.case.key] if accepted else sentence(outcome.reason, compared.names),
        restarted=outcome.restarted,
        restarted_share=f"{100 * outcome.restarted / running:.1f}%",
        lost_share=f"{100 * outcome.lost / running:.1f}%",
        interruption=duration(outcome.interruption_s) if outcome.restarted and not of_replicas else "",
        before=_before(compared, outcome),
        is_worse=compared.is_worse(outcome),
        is_accepted=accepted,
        can_be_accepted=any(harm(outcome)),
        is_printed=is_printed,
    )


def _before(compared: Compared, outcome: Outcome) -> str:
    if (before := compared.earlier.get(outcome.case.key)) is None:
        return _("Not rehearsed") if compared.earlier else ""
    word = outcome_mark(before).word
    if compared.loses_more(outcome):
        return _("%(result)s, now worse") % {
            "result": lost_word(0) if before.verdict is RehearsalVerdict.SURVIVES else word
        }
    return _("Same") if word == outcome_mark(outcome).word else word


def _not_printed(rest: list[Outcome]) -> str:
    if not rest:
        return ""
    text = ngettext(
        "%(count)s more rehearsal, of which survived: %(survived)s",
        "%(count)s more rehearsals, of which survived: %(survived)s",
        len(rest),
    )
    return text % {
        "count": len(rest),
        "survived": sum(outcome.verdict is RehearsalVerdict.SURVIVES for outcome in rest),
    }
