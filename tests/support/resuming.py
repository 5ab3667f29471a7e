"""With --progress FILE, a run notes the outcome of each test, and leaves out those that have passed before."""

from pathlib import Path

import pytest

from steps import progress


def pytest_addoption(parser):
    parser.addoption("--progress", type=lambda name: Path(name).resolve(), help="resume the run that this file records")


def pytest_configure(config):
    path = config.getoption("progress")
    if not path:
        return
    if hasattr(config, "workerinput"):
        passed = config.workerinput["passed"]
    else:
        passed = [test for test, outcome in progress.read(path).items() if outcome == "passed"]
        config.pluginmanager.register(Recorder(path, passed))
    config.pluginmanager.register(Resumer(set(passed)))


class Resumer:
    def __init__(self, passed):
        self._passed = passed

    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_collection_modifyitems(self, config, items):
        """Decide last. If no test is left, the earlier run has failed outside its tests, and all run again."""
        yield
        left = [item for item in items if item.nodeid not in self._passed]
        if left:
            config.hook.pytest_deselected(items=[item for item in items if item.nodeid in self._passed])
            items[:] = left


class Recorder:
    def __init__(self, path, passed):
        self._path = path
        self._passed = passed
        self._outcomes = {}

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node):
        """All workers of xdist must collect the same tests, also one that replaces a crashed worker."""
        node.workerinput["passed"] = self._passed

    def pytest_runtest_logreport(self, report):
        """A test has passed only when its fixtures have ended, too."""
        test = report.nodeid
        if report.failed:
            self._outcomes[test] = "failed"
            progress.append(self._path, test, "failed")
        elif report.skipped or report.when == "call":
            self._outcomes.setdefault(test, report.outcome)
        if report.when == "teardown" and test in self._outcomes:
            progress.append(self._path, test, self._outcomes.pop(test))

    def pytest_terminal_summary(self, terminalreporter):
        if self._passed:
            terminalreporter.write_line(f"Resumed a run in which {len(self._passed)} tests had passed.")
