"""The page of a validation run: its progress, and finally the report with findings, effects and remedies."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from clustermgr.maintenance.domain.validation import failover
from clustermgr.maintenance.domain.validation.definition import Category, CheckFinding, ValidationVerdict
from clustermgr.maintenance.domain.validation.registry import ORDER, TESTS
from clustermgr.maintenance.domain.validation.run import Tested, Validation
from clustermgr.maintenance.models import ValidationRun
from clustermgr.maintenance.presenters.validation.page import MARKS, mark_of
from clustermgr.maintenance.presenters.validation.remedies import RemedyButton, buttons
from clustermgr.maintenance.services.validation import run_of
from clustermgr.maintenance.words.advice import ADVICE
from clustermgr.maintenance.words.test_names import category_name, finding_text, name_of_test
from clusters.models import Cluster
from clusters.presenters.words.counts import count_text
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

PROBLEMS = frozenset({ValidationVerdict.FAILED, ValidationVerdict.WARNING})
SHOWN_RESULTS = (
    ValidationVerdict.FAILED,
    ValidationVerdict.WARNING,
    ValidationVerdict.PASSED,
    ValidationVerdict.NOT_RUN,
)
"""In the order of the page."""
Problem = tuple[str, str]
"""The test and the code of its message, to compare two reports."""


@dataclass(frozen=True, slots=True)
class ShownProblem:
    """A finding. `cause` is the message of the cluster about it."""

    mark: StateMark
    text: str
    category: str
    test: str
    cause: str
    effect: str
    remedy: str
    buttons: tuple[RemedyButton, ...]
    is_new: bool


@dataclass(frozen=True, slots=True)
class FindingRow:
    """A test with its result. `reasons` say why it was not run, or what it did not find out."""

    name: str
    mark: StateMark
    reasons: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Figure:
    """How many tests have a result."""

    count: int
    word: str
    tone: str


@dataclass(frozen=True, slots=True)
class Section:
    """A category with its tests. `counts` belongs to `SHOWN_RESULTS`."""

    name: str
    counts: tuple[int, ...]
    tests: tuple[FindingRow, ...]


@dataclass(frozen=True, slots=True)
class Report:
    """The content of `maintenance/validation/_report.html`."""

    title: str
    mark: StateMark
    answer: str
    advice: str
    started_by: str
    started_at: datetime
    ended_at: datetime | None
    nodes: str
    done: int
    total: int
    figures: tuple[Figure, ...]
    problems: tuple[ShownProblem, ...]
    solved: tuple[str, ...]
    previous_at: datetime | None
    previous_href: str
    sections: tuple[Section, ...]
    again_href: str
    sheet_href: str
    cancel_href: str  # "" after the end, and after a cancellation


def present_report(cluster: Cluster, row: ValidationRun) -> Report:
    """Return the report as far as it is known. It shows the state of its time, with the names of that time."""
    run = run_of(row)
    slug = cluster.slug
    previous = _previous(row)
    before = _problems(run_of(previous)) if previous else {}
    now = _problems(run)
    names = {outcome.test for outcome in run.tested}
    solved = [message for problem, message in before.items() if problem not in now and problem[0] in names]
    is_open = row.ended_at is None
    answer, advice = _answer(run, is_open)
    return Report(
        title=_("Validation in progress") if is_open else _("Validation report"),
        mark=mark_of(run, is_open),
        answer=answer,
        advice=advice,
        started_by=requester(row),
        started_at=row.requested_at,
        ended_at=row.ended_at,
        nodes=count_text("nodes", run.nodes),
        done=len(run.tested),
        total=run.total,
        figures=tuple(_figures(run)),
        problems=tuple(_present(run, slug, set(before) if previous else None)),
        solved=() if is_open else tuple(finding_text(finding) for finding in solved),
        previous_at=previous.ended_at if previous else None,
        previous_href=reverse("validation-report", args=[slug, previous.pk]) if previous else "",
        sections=tuple(_sections(run)),
        again_href=f"{reverse('validation', args=[slug])}?again={row.pk}",
        sheet_href=reverse("validation-sheet", args=[slug, row.pk]),
        cancel_href=reverse("validation-cancel", args=[slug, row.pk]) if is_open and not run.cancelled else "",
    )


def _previous(row: ValidationRun) -> ValidationRun | None:
    """Return the report before this one."""
    return ValidationRun.objects.filter(cluster=row.cluster_id, pk__lt=row.pk, ended_at__isnull=False).first()


def _problems(run: Validation) -> dict[Problem, CheckFinding]:
    return {
        (outcome.test, finding.message.code): finding
        for outcome in run.tested
        for finding in outcome.findings
        if finding.result in PROBLEMS
    }


def _answer(run: Validation, is_open: bool) -> tuple[str, str]:
    """Return the result in one sentence, and what to do."""
    if not run.total:
        return _("Another version of the console wrote this report, so it cannot be shown."), _("Run the tests again.")
    if is_open:
        if run.cancelled:
            return _("The run is being cancelled."), _("The disk returns to its owner first.")
        return _("The tests continue when you close this page."), ""
    failed, warnings, _passed, not_run = _counts(run.tested)
    left = ngettext("%(count)s test was not run.", "%(count)s tests were not run.", not_run) % {"count": not_run}
    if run.cancelled:
        return _("The run was cancelled."), left if not_run else ""
    if failed:
        text = ngettext("%(count)s test failed.", "%(count)s tests failed.", failed) % {"count": failed}
        return text, _("Solve its findings before you rely on a failover.")
    if warnings:
        text = ngettext("No test failed, but %(count)s has a warning.", "No test failed, but %(count)s have warnings.",
                        warnings)  # fmt: skip
        return text % {"count": warnings}, _("Solve the warnings at the next maintenance.")
    return _("No test found a problem."), left if not_run else ""


def _counts(tested: Iterable[Tested]) -> tuple[int, ...]:
    results = [outcome.result for outcome in tested]
    return tuple(results.count(result) for result in SHOWN_RESULTS)


def _figures(run: Validation) -> Iterator[Figure]:
    failed, warnings, passed, not_run = _counts(run.tested)
    yield Figure(failed, pgettext("tests", "failed"), "crit" if failed else "")
    yield Figure(warnings, ngettext("warning", "warnings", warnings), "warn" if warnings else "")
    yield Figure(passed, pgettext("tests", "passed"), "")
    yield Figure(not_run, pgettext("tests", "not run"), "")


def _present(run: Validation, slug: str, before: set[Problem] | None) -> Iterator[ShownProblem]:
    """Yield the findings, worst first. Without an earlier report, none is new."""
    pairs = ((outcome, finding) for outcome in run.tested for finding in outcome.findings if finding.result in PROBLEMS)
    for tested, finding in sorted(pairs, key=lambda pair: ORDER.index(pair[1].result)):
        code = finding.message.code
        advice = ADVICE.get(code)
        yield ShownProblem(
            mark=StateMark(*MARKS[finding.result], result_word(finding.result)),
            text=finding_text(finding),
            category=category_name(tested.category),
            test=name_of_test(tested.test),
            cause=sentence(finding.cause),
            effect=str(advice.effect) if advice else "",
            remedy=str(advice.remedy) if advice else "",
            buttons=buttons(slug, finding, advice) if advice else (),
            is_new=before is not None and (tested.test, code) not in before,
        )


def result_word(result: ValidationVerdict) -> str:
    """Return the word for a result, as in Failover Cluster Manager."""
    words = {
        ValidationVerdict.FAILED: _("Failed"),
        ValidationVerdict.WARNING: _("Warning"),
        ValidationVerdict.NOT_RUN: _("Not run"),
        ValidationVerdict.PASSED: _("Passed"),
    }
    return words[result]


def _sections(run: Validation) -> Iterator[Section]:
    """Yield the categories with all tests: those with a result, those that wait, and those that were not selected."""
    others = {name: StateMark("queued", "calm", _("Waiting")) for name in run.waiting}
    if run.failover and not run.is_failover_tested:
        others[failover.NAME] = StateMark("moving", "work", _("In progress"))
    others |= {name: StateMark("off", "calm", _("Not selected")) for name in run.left_out}
    for category in Category:
        tested = [outcome for outcome in run.tested if outcome.category is category]
        rows = [FindingRow(name_of_test(outcome.test), _mark(outcome), tuple(_reasons(outcome))) for outcome in tested]
        rows += [FindingRow(name_of_test(name), mark) for name, mark in others.items() if _category(name) is category]
        if rows:
            yield Section(category_name(category), _counts(tested), tuple(rows))


def _category(name: str) -> Category | None:
    if name == failover.NAME:
        return failover.CATEGORY
    return TESTS[name].category if name in TESTS else None


def _mark(tested: Tested) -> StateMark:
    return StateMark(*MARKS[tested.result], result_word(tested.result))


def _reasons(tested: Tested) -> Iterator[str]:
    return (finding_text(finding) for finding in tested.findings if finding.result is ValidationVerdict.NOT_RUN)
