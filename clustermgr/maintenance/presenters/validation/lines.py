"""A validation report as lines for spreadsheets, and as text for the command line."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from clustermgr.maintenance.domain.validation.definition import CheckFinding, ValidationVerdict
from clustermgr.maintenance.domain.validation.registry import ORDER
from clustermgr.maintenance.domain.validation.run import Tested, Validation
from clustermgr.maintenance.presenters.validation.report import result_word
from clustermgr.maintenance.words.advice import ADVICE
from clustermgr.maintenance.words.test_names import category_name, finding_text, name_of_test
from clusters.presenters.sheets.sheets import Line

INDENT = " " * 4


def report_sheet(run: Validation) -> Iterator[Line]:
    """Yield a line for each finding, worst first, and one for each test without findings."""
    yield [_("Result"), _("Category"), pgettext("validation", "Test"), _("Found"), _("Effect"), _("Remedy")]
    for result, tested, finding in _findings(run):
        text = finding_text(finding) if finding else ""
        yield [
            result_word(result),
            category_name(tested.category),
            name_of_test(tested.test),
            text,
            *advice_for(finding),
        ]


def report_text(name: str, run: Validation) -> Iterator[str]:
    """Yield the lines of the report: first the numbers, then the findings with their effects and remedies."""
    yield _("Validation of %(cluster)s") % {"cluster": name}
    yield ", ".join(f"{result_word(result)}: {run.count(result)}" for result in ORDER)
    for result, tested, finding in _findings(run):
        if finding is None:
            continue
        yield ""
        yield f"{result_word(result)}: {finding_text(finding)}"
        yield f"{INDENT}{category_name(tested.category)}: {name_of_test(tested.test)}"
        for label, text in zip((_("Effect"), _("Remedy")), advice_for(finding), strict=True):
            if text:
                yield f"{INDENT}{label}: {text}"


def _findings(run: Validation) -> list[tuple[ValidationVerdict, Tested, CheckFinding | None]]:
    problems = [(finding.result, outcome, finding) for outcome in run.tested for finding in outcome.findings]
    passed = [(ValidationVerdict.PASSED, outcome, None) for outcome in run.tested if not outcome.findings]
    return sorted([*problems, *passed], key=lambda line: ORDER.index(line[0]))


def advice_for(finding: CheckFinding | None) -> tuple[str, str]:
    """Return the effect and the remedy. What could not be tested has none."""
    advice = ADVICE.get(finding.message.code) if finding and finding.result is not ValidationVerdict.NOT_RUN else None
    return (str(advice.effect), str(advice.remedy)) if advice else ("", "")
