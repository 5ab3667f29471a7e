"""The client tests of each released commit pass unedited with today's console: with their clients, and with today's."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.clients.powershell.programs import needs_powershell
from tests.released.clients.checkouts import COMMITS, RELEASED, TODAY, check_out
from tests.released.clients.differences import replace_cases_that_block, unexplained
from tests.support.source_code import ROOT

MAX_SECONDS = 3600
TESTS = "tests/clients/"
EVERY_TEST = "clients or not clients"  # since 1.4.0, an empty expression leaves out the tests of the clients
PARTS = {
    "api": ("test_",),
    "ansible": ("ansible_collection/",),
    "ccon": ("command_line/",),
    "powershell": ("powershell/",),
    "help": ("examples/",),
}
# The first commit has no tests of the help. For today's clients, test_released_examples.py has the released help.
RUNS = [
    (commit, clients, part)
    for commit in COMMITS
    for clients in (RELEASED, TODAY)
    for part in PARTS
    if part != "help" or (commit != COMMITS[0] and clients == RELEASED)
]
LEFT_OUT = {
    "test_generated_requests.py": "generates its requests from today's schema, as today's test does",
    "command_line/test_form_commands.py": "calls the released console inside its own process",
    "powershell/test_listing.py": "compares the source of the module with the released manual",
}
FAILED_CASE = re.compile(r"FAILED (.*?)\n  expected .*?\n  actual   ([^\n]*)", re.DOTALL)


@needs_powershell
@pytest.mark.thorough
@pytest.mark.clients
@pytest.mark.timeout(MAX_SECONDS + 600)
@pytest.mark.parametrize(("commit", "clients", "part"), RUNS)
def test_the_released_tests_pass(commit, clients, part, tmp_path):
    tree = check_out(commit, clients, tmp_path / "released")
    replace_cases_that_block(commit, clients, tree)
    results = run_tests(tree, PARTS[part], *(["--only-with-console"] if clients == RELEASED else []))
    print(f"{commit}, {clients}, {part}: {list(results.values()).count('')} of {len(results)} tests pass")
    found = unexplained(commit, clients, PARTS[part], dict(errors_by_case(results)))
    assert not found, "\n".join(found)


def run_tests(tree, places, *options):
    """Return the error of each test, which is empty if it has passed."""
    plugin = Path(shutil.copy(Path(__file__).with_name("todays_console.py"), tree))
    names = sorted(path.relative_to(tree / TESTS).as_posix() for path in (tree / TESTS).rglob("test_*.py"))
    files = [TESTS + name for name in names if name.startswith(places) and name not in LEFT_OUT]
    results = tree.with_name("results.json")
    command = [
        sys.executable, "-m", "pytest", "-q", "--tb=short", "-m", EVERY_TEST, "--continue-on-collection-errors",
        f"--timeout={MAX_SECONDS}", f"--basetemp={tree.with_name('temporary')}",
        "--override-ini=filterwarnings=",  # today's libraries warn of what that commit uses
        "-p", plugin.stem, f"--console={ROOT}", f"--results={results}", *options, *files,
    ]  # fmt: skip
    variables = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    done = subprocess.run(command, cwd=tree, env=variables, timeout=MAX_SECONDS, check=False)
    assert done.returncode in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED)
    return json.loads(results.read_text(encoding="utf-8"))


def errors_by_case(results):
    """Yield file and case with their error. A PowerShell script that has reached its end counts as its failed cases."""
    for test, error in results.items():
        place, _, name = test.removeprefix(TESTS).partition("::")
        if re.search(r"(?m)^\d+ passed, [1-9]\d* failed$", error):
            yield from (((place, case), actual or "no output") for case, actual in FAILED_CASE.findall(error))
        else:
            yield (place, name), error
