"""With --strict-skips, a test fails instead of being skipped. Otherwise a missing program would give a green run."""

import re

import pytest

ALLOWED = (
    "this version |no node answers",  # a scenario does not fit an old Windows
    ".*SQLite|only PostgreSQL",  # another step runs the test with the other database
    "podman cannot start a container",  # the kernel of some computers does not allow it
)


def pytest_addoption(parser):
    parser.addoption("--strict-skips", action="store_true", help="fail the tests that lack a program or a right")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    return _judged((yield), item.config)


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector):
    return _judged((yield), collector.config)


def _judged(report, config):
    if report.skipped and config.getoption("strict_skips") and not hasattr(report, "wasxfail"):
        reason = report.longrepr[2].removeprefix("Skipped: ")
        if not re.match("|".join(ALLOWED), reason):
            report.outcome, report.longrepr = "failed", f"This test may not be skipped here: {reason}"
    return report
