"""The whole report: the answer in a few sentences, four figures, the findings and the table."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.maintenance.presenters.validation.report import Figure
from clustermgr.rehearsals.domain.cases import RehearsalKind
from clustermgr.rehearsals.domain.comparison import harm, is_better
from clustermgr.rehearsals.domain.results import Outcome, RehearsalVerdict, Report
from clustermgr.rehearsals.presenters.findings import ShownFinding, present_findings
from clustermgr.rehearsals.presenters.rows import Compared, Section, sections
from clustermgr.rehearsals.words.outcomes import outcome_sentence, row_name
from clusters.presenters.words.durations import duration

MAX_PRINTED = 4  # findings


@dataclass(frozen=True, slots=True)
class ShownReport:
    """`news` is what has become worse, and `gains` better. The result depends on the `assumptions`."""

    extent: str
    answer: str
    news: str
    gains: str
    running: int
    figures: tuple[Figure, ...]
    findings: tuple[ShownFinding, ...]
    sections: tuple[Section, ...]
    assumptions: tuple[str, ...]

    @property
    def not_printed(self) -> int:
        """The number of findings that do not fit on the sheet."""
        return max(len(self.findings) - MAX_PRINTED, 0)


def present_rehearsals(compared: Compared, slug: str, done: Collection[tuple[str, str]]) -> ShownReport:
    """Return the report. Its buttons lead to the cluster `slug`. For `done`, see `done_since`."""
    report = compared.report
    worse = [outcome for outcome in report.outcomes if compared.is_worse(outcome)]
    better = ", ".join(row_name(outcome) for outcome in report.outcomes if is_better(outcome, compared.earlier))
    count = len(report.outcomes)
    extent = ngettext(
        "%(count)s rehearsal on a copy, in %(time)s",
        "%(count)s rehearsals on a copy, in %(time)s",
        count,
    )
    findings = sorted(present_findings(compared, slug, done), key=_urgency)
    return ShownReport(
        extent=extent % {"count": count, "time": duration(max(report.seconds, 1))},
        answer=answer_of(compared, in_past_tense=True),
        news=_("New since the earlier run: %(loss)s") % {"loss": outcome_sentence(worse[0])} if worse else "",
        gains=_("Better than in the earlier run: %(cases)s.") % {"cases": better} if better else "",
        running=report.running,
        figures=tuple(_figures(compared)),
        findings=tuple(findings),
        sections=tuple(sections(compared)),
        assumptions=tuple(_assumptions(report)),
    )


def answer_of(compared: Compared, *, in_past_tense: bool = False) -> str:
    """Return the result in a few sentences. On a page, it must not read as a statement about the present."""
    outcomes = compared.report.outcomes
    losses = [outcome for outcome in outcomes if any(harm(outcome))]
    open_losses = [outcome for outcome in losses if not compared.is_accepted(outcome)]
    unknown = sum(outcome.verdict is RehearsalVerdict.UNKNOWN for outcome in outcomes)
    parts = []
    if all(outcome.verdict is RehearsalVerdict.SURVIVES for outcome in outcomes):
        return _("The cluster survived all rehearsals.") if in_past_tense else _("The cluster survives all rehearsals.")
    if all(
        outcome.verdict is RehearsalVerdict.SURVIVES for outcome in outcomes if outcome.case.drill is RehearsalKind.NODE
    ):
        survived = _("In this run, the cluster survived the loss of any one node.")
        parts.append(survived if in_past_tense else _("The cluster survives the loss of any one node."))
    if in_past_tense and losses:
        parts.append(_("The run found:"))
    if open_losses:
        parts.append(outcome_sentence(max(open_losses, key=_importance)))
    elif losses:
        parts.append(_("All losses that could be prevented are accepted."))
    elif any(outcome.is_expected and outcome.case.drill is RehearsalKind.VOLUME for outcome in outcomes):
        parts.append(_("A failed volume stops only the machines on it."))
    parts += [outcome_sentence(outcome) for outcome in outcomes if outcome.case.drill is RehearsalKind.UNREPLICATED]
    if unknown:
        text = ngettext("%(count)s rehearsal has no result.", "%(count)s rehearsals have no result.", unknown)
        parts.append(text % {"count": unknown})
    return " ".join(parts)


def _urgency(finding: ShownFinding) -> tuple[bool, bool]:
    return finding.mark.tone != "crit", not finding.is_new


def _importance(outcome: Outcome) -> tuple[bool, int, int]:
    return (
        outcome.verdict is RehearsalVerdict.STOPS,
        -list(RehearsalKind).index(outcome.case.drill),
        outcome.lost_groups or outcome.lost,
    )


def _figures(compared: Compared) -> Iterator[Figure]:
    outcomes = compared.report.outcomes
    verdicts = [RehearsalVerdict.SURVIVES if outcome.is_expected else outcome.verdict for outcome in outcomes]
    good = verdicts.count(RehearsalVerdict.SURVIVES)
    stops = verdicts.count(RehearsalVerdict.STOPS)
    loses = verdicts.count(RehearsalVerdict.LOSES) + verdicts.count(RehearsalVerdict.BLOCKED)
    yield Figure(good, _("without avoidable losses"), "")
    yield Figure(loses, _("with avoidable losses, or blocked"), "warn" if loses else "")
    yield Figure(stops, ngettext("stops the cluster", "stop the cluster", stops), "crit" if stops else "")
    is_alarming = any(map(compared.is_worse, outcomes))
    yield Figure(sum(map(compared.loses_more, outcomes)), _("worse than before"), "warn" if is_alarming else "")


def _assumptions(report: Report) -> Iterator[str]:
    if any(outcome.case.drill is RehearsalKind.SITE for outcome in report.outcomes):
        yield _("Shared volumes and a file share witness are assumed to survive the loss of a site.")
    if report.assumes_owners:
        yield _("The possible owners of virtual machines are not read from Windows, so all nodes count as allowed.")
    if not report.is_windows:
        yield _("The copy places roles by the rules of Windows, so the real cluster may choose other nodes.")
