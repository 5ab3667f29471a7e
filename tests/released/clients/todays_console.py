"""A plugin for the pytest of a released commit: its tests start today's console, and their results go to a file.

It runs among the files of that commit, so it imports nothing of today's tests.
"""

import json
import sys
from pathlib import Path

import pytest

STARTING_MODULES = ("console_process", "migrated_database", "collected_files")
CONSOLE_FIXTURES = {"served", "demo"}
results = {}


def pytest_addoption(parser):
    parser.addoption("--console", type=Path, help="the checkout whose console the tests start")
    parser.addoption("--results", type=Path, help="the file for the error of each test, which is empty if it passed")
    parser.addoption("--only-with-console", action="store_true", help="leave out the tests that start no console")


def pytest_collection_modifyitems(config, items):
    if config.getoption("--only-with-console"):
        items[:] = [item for item in items if CONSOLE_FIXTURES & set(item.fixturenames)]


def pytest_collection_finish(session):
    today = session.config.getoption("--console")
    for name, module in list(sys.modules.items()):
        if name.startswith("tests.") and name.rpartition(".")[2] in STARTING_MODULES:
            if hasattr(module, "CACHE"):
                module.CACHE = today / module.CACHE.relative_to(module.ROOT)
            module.ROOT = today
    if control := sys.modules.get("tests.clients.ansible_collection.control_node"):
        control.ControlNode.run = without_secrets_for_the_controller(control.ControlNode.run)


def without_secrets_for_the_controller(run):
    """Since ansible-core 2.22, a module's result lists the secrets to mask, and Ansible removes that list."""

    def run_as_ansible(node, program, *arguments, **environment):
        done = run(node, program, *arguments, **environment)
        if program == "python" and "_ansible_new_secrets" in done.stdout:
            result = json.loads(done.stdout)
            del result["_ansible_new_secrets"]
            done.stdout = json.dumps(result)
        return done

    return run_as_ansible


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    results[item.nodeid] = results.get(item.nodeid) or (call.excinfo.exconly() if call.excinfo else "")
    if served := (item.funcargs or {}).get("served") or (item.funcargs or {}).get("demo"):
        assert served.console.tree == item.config.getoption("--console"), "the test has not used today's console"
    return report


def pytest_collectreport(report):
    if report.failed:
        results[report.nodeid] = report.longreprtext


def pytest_sessionfinish(session):
    session.config.getoption("--results").write_text(json.dumps(results, indent=1), encoding="utf-8")
