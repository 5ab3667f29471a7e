"""All validation tests by name, and which of them have a meaning for a cluster."""

from collections.abc import Mapping
from datetime import datetime

from clustermgr.maintenance.domain.validation import configuration, machines, networks, nodes, quorum, roles, storage
from clustermgr.maintenance.domain.validation.definition import (
    Category,
    CheckFinding,
    ValidationTest,
    ValidationVerdict,
)
from clusters.domain.state import State

TESTS: Mapping[str, ValidationTest] = {
    test.name: test
    for subject in (nodes, networks, storage, quorum, configuration, roles, machines)
    for test in subject.TESTS
}
ORDER = tuple(ValidationVerdict)


def applicable(state: State) -> tuple[ValidationTest, ...]:
    """Return the tests for this cluster, by category."""
    order = tuple(Category)
    tests = (test for test in TESTS.values() if test.applies(state))
    return tuple(sorted(tests, key=lambda test: order.index(test.category)))


def run_test(test: ValidationTest, state: State, at: datetime) -> tuple[CheckFinding, ...]:
    """Return what the test finds in the state at that cluster time, worst first."""
    return tuple(sorted(test.search(state, at), key=lambda finding: ORDER.index(finding.result)))
