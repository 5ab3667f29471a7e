"""All validation tests by name, and which of them have a meaning for a cluster. `vms` registers its own."""

from datetime import datetime

from clustermgr.maintenance.domain.validation import configuration, networks, nodes, quorum, roles, storage
from clustermgr.maintenance.domain.validation.definition import Category, Finding, Result, ValidationTest
from clusters.domain.state import State

TESTS: dict[str, ValidationTest] = {}
ORDER = tuple(Result)


def register(*tests: ValidationTest) -> None:
    """Add tests. Raises ValueError if a name exists already."""
    for test in tests:
        if TESTS.setdefault(test.name, test) is not test:
            raise ValueError(f"two tests are called {test.name}")


def applicable(state: State) -> tuple[ValidationTest, ...]:
    """Return the tests for this cluster, by category."""
    order = tuple(Category)
    tests = (test for test in TESTS.values() if test.applies(state))
    return tuple(sorted(tests, key=lambda test: order.index(test.category)))


def run_test(test: ValidationTest, state: State, at: datetime) -> tuple[Finding, ...]:
    """Return what the test finds in the state at that cluster time, worst first."""
    return tuple(sorted(test.search(state, at), key=lambda finding: ORDER.index(finding.result)))


register(
    *nodes.TESTS, *networks.TESTS, *storage.TESTS, *quorum.TESTS, *configuration.TESTS, *roles.TESTS
)  # fmt: skip
