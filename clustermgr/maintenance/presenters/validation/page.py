"""The page "Validate cluster": the tests by category, what they interrupt, and earlier reports."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.validation import failover
from clustermgr.maintenance.domain.validation.definition import Category, ValidationTest, ValidationVerdict
from clustermgr.maintenance.domain.validation.registry import applicable
from clustermgr.maintenance.domain.validation.run import Validation
from clustermgr.maintenance.models import ValidationRun
from clustermgr.maintenance.services.validation import run_of
from clustermgr.maintenance.words.test_names import CATEGORIES, name_of_test
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.models import Cluster
from clusters.presenters.words.counts import count_text
from clusters.presenters.words.states import StateMark
from clusters.presenters.words.values import DISK_USES, word

MAX_REPORTS = 50
MAX_RECENT = 6

MARKS = {
    ValidationVerdict.FAILED: ("crit", "crit"),
    ValidationVerdict.WARNING: ("warn", "warn"),
    ValidationVerdict.NOT_RUN: ("unknown", "unk"),
    ValidationVerdict.PASSED: ("good", "calm"),
}
"""Shape and tone of each result."""


@dataclass(frozen=True, slots=True)
class TestChoice:
    name: str
    label: str
    is_selected: bool


@dataclass(frozen=True, slots=True)
class TestGroup:
    """The tests of one category. `disks` can be moved by the test that interrupts."""

    name: str
    label: str
    text: str
    tests: tuple[TestChoice, ...]
    disks: tuple[tuple[str, str], ...] = ()


@dataclass(frozen=True, slots=True)
class EarlierReport:
    href: str
    at: datetime
    mark: StateMark


@dataclass(frozen=True, slots=True)
class ValidationPlan:
    """The content of `maintenance/validation/plan.html`."""

    groups: tuple[TestGroup, ...]
    nodes: str
    recent: tuple[EarlierReport, ...]
    older: tuple[EarlierReport, ...]


def present_plan(cluster: Cluster, state: State, selected: Collection[str] | None) -> ValidationPlan:
    """Return the tests for this cluster. Without a selection, all that interrupt nothing are selected."""
    tests = applicable(state)
    disks = tuple(_disks(state))
    groups = tuple(
        _group(category, in_category, selected, disks if category is failover.CATEGORY else ())
        for category in Category
        if (in_category := [test for test in tests if test.category is category])
    )
    reports = [_earlier(cluster.slug, row) for row in ValidationRun.objects.filter(cluster=cluster)[:MAX_REPORTS]]
    nodes = count_text("nodes", len(hosts_among(state.nodes())))
    return ValidationPlan(groups, nodes, tuple(reports[:MAX_RECENT]), tuple(reports[MAX_RECENT:]))


def _group(
    category: Category,
    tests: list[ValidationTest],
    selected: Collection[str] | None,
    disks: tuple[tuple[str, str], ...],
) -> TestGroup:
    label, text = CATEGORIES[category]
    choices = (
        TestChoice(test.name, name_of_test(test.name), selected is None or test.name in selected) for test in tests
    )
    return TestGroup(category.value, str(label), str(text), tuple(choices), disks)


def _disks(state: State) -> Iterator[tuple[str, str]]:
    """Return id and name of the disks that can be moved, with what they are used for. Unused ones come first."""
    order = (DiskUse.AVAILABLE, DiskUse.WITNESS, DiskUse.SHARED_VOLUME, DiskUse.ROLE)
    for disk in sorted(failover.movable_disks(state), key=lambda disk: (order.index(disk.use), disk.name)):
        yield disk.id, f"{disk.name} ({word(DISK_USES, disk.use)})"


def _earlier(slug: str, row: ValidationRun) -> EarlierReport:
    mark = mark_of(run_of(row), row.ended_at is None)
    return EarlierReport(reverse("validation-report", args=[slug, row.pk]), row.ended_at or row.requested_at, mark)


def mark_of(run: Validation, is_open: bool) -> StateMark:
    """Return the result of a run in a few words."""
    if is_open:
        return StateMark("busy", "work", _("In progress"))
    if failed := run.count(ValidationVerdict.FAILED):
        text = ngettext("%(count)s failed", "%(count)s failed", failed) % {"count": failed}
        return StateMark(*MARKS[ValidationVerdict.FAILED], text)
    if warnings := run.count(ValidationVerdict.WARNING):
        text = ngettext("%(count)s warning", "%(count)s warnings", warnings) % {"count": warnings}
        return StateMark(*MARKS[ValidationVerdict.WARNING], text)
    if run.cancelled or not run.total:
        return StateMark("off", "calm", _("Incomplete"))
    if run.count(ValidationVerdict.PASSED):
        return StateMark(*MARKS[ValidationVerdict.PASSED], _("No warnings"))
    return StateMark(*MARKS[ValidationVerdict.NOT_RUN], _("Not run"))
