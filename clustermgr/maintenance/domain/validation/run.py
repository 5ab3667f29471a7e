"""A validation run as a value: the chosen tests, and the results so far. Afterwards it is the report.

It survives a restart of the console, because each step only adds results.
"""

from dataclasses import dataclass, replace
from datetime import datetime

from clustermgr.maintenance.domain.validation import failover
from clustermgr.maintenance.domain.validation.definition import Category, CheckFinding, ValidationVerdict
from clustermgr.maintenance.domain.validation.failover import DiskFailover, Progress
from clustermgr.maintenance.domain.validation.registry import TESTS, applicable, run_test
from clusters.domain.messages import Message, say
from clusters.domain.state import State


@dataclass(frozen=True, slots=True)
class Tested:
    """A test with everything that it has found, worst first."""

    test: str
    category: Category
    findings: tuple[CheckFinding, ...] = ()

    @property
    def result(self) -> ValidationVerdict:
        return self.findings[0].result if self.findings else ValidationVerdict.PASSED


@dataclass(frozen=True, slots=True)
class Validation:
    """`waiting` are the chosen tests that have no result yet, and `left_out` those that were not chosen. `nodes` is the
    number of nodes when the run began."""

    waiting: tuple[str, ...] = ()
    left_out: tuple[str, ...] = ()
    nodes: int = 0
    failover: DiskFailover | None = None
    tested: tuple[Tested, ...] = ()
    cancelled: bool = False

    @property
    def has_ended(self) -> bool:
        return not self.waiting and (self.failover is None or self.is_failover_tested)

    @property
    def total(self) -> int:
        """Return the number of chosen tests."""
        return len(self.tested) + len(self.waiting) + int(self.failover is not None and not self.is_failover_tested)

    @property
    def is_failover_tested(self) -> bool:
        return any(outcome.test == failover.NAME for outcome in self.tested)

    def count(self, result: ValidationVerdict) -> int:
        return sum(outcome.result is result for outcome in self.tested)


def begin(state: State, chosen: frozenset[str], disk: str = "") -> Validation:
    """Return a new run with the chosen tests. `disk` is the disk for the failover, or ""."""
    names = [test.name for test in applicable(state)]
    moves = failover.plan(state, disk) if disk else None
    left_out = [name for name in names if name not in chosen]
    if moves is None and failover.movable_disks(state):
        left_out.append(failover.NAME)
    return Validation(tuple(name for name in names if name in chosen), tuple(left_out), len(state.nodes()), moves)


def run_next_category(run: Validation, state: State, at: datetime) -> Validation:
    """Run the tests of the next category. A test that this version does not know has no result."""
    tests = [TESTS[name] for name in run.waiting if name in TESTS]
    if not tests:
        return replace(run, waiting=())
    category = tests[0].category
    results = (Tested(test.name, category, run_test(test, state, at)) for test in tests if test.category is category)
    waiting = tuple(test.name for test in tests if test.category is not category)
    return replace(run, tested=(*run.tested, *results), waiting=waiting)


def after_move(run: Validation, place: int, progress: Progress, message: Message) -> Validation:
    """Store the end of a move of the failover. The last one gives the test its result."""
    if run.failover is None:
        return run
    return end_failover(replace(run, failover=run.failover.ended(place, progress, message)))


def end_failover(run: Validation) -> Validation:
    """Add the result of the failover after its last move."""
    if run.failover is None or run.failover.place is not None or run.is_failover_tested:
        return run
    result = Tested(failover.NAME, failover.CATEGORY, tuple(failover.findings(run.failover)))
    return replace(run, tested=(*run.tested, result))


def give_up(run: Validation, reason: Message) -> Validation:
    """Give the remaining tests no result, for this reason."""
    findings = (CheckFinding(ValidationVerdict.NOT_RUN, reason),)
    rest = (Tested(name, TESTS[name].category, findings) for name in run.waiting if name in TESTS)
    return replace(run, tested=(*run.tested, *rest), waiting=())


def cancel(run: Validation) -> Validation:
    """Keep the results so far, and leave out the other tests."""
    changed = give_up(replace(run, cancelled=True), say("found-run-cancelled"))
    if run.failover is None:
        return changed
    return end_failover(replace(changed, failover=run.failover.without_rest(is_moving=not run.waiting)))


def abandon(run: Validation, reason: Message) -> Validation:
    """End the run without a further move. The disk stays on the node that has it."""
    changed = give_up(replace(run, cancelled=True), reason)
    if run.failover is None or run.is_failover_tested:
        return changed
    moves = run.failover.without_any_further()
    failed = (finding for finding in failover.findings(moves) if finding.result is ValidationVerdict.FAILED)
    result = Tested(failover.NAME, failover.CATEGORY, (*failed, CheckFinding(ValidationVerdict.NOT_RUN, reason)))
    return replace(changed, failover=moves, tested=(*changed.tested, result))


def run_all(state: State, at: datetime) -> Validation:
    """Return the results of all tests that interrupt nothing."""
    run = begin(state, frozenset(test.name for test in applicable(state)))
    while run.waiting:
        run = run_next_category(run, state, at)
    return run
