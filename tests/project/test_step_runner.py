"""A step keeps its output and resumes, and never counts a failed or unfinished test as passed."""

import shutil
import subprocess
import sys

import pytest

from tests.support.source_code import ROOT

pytestmark = pytest.mark.slow

TABLE = """
from steps.step import Step
PYTEST = "%s -m pytest -p tests.support.resuming -p tests.support.skips -p tests.support.times -p xdist {options}"
SUITES = {
    "ci": (Step("plain", PYTEST, allows_skips=False), Step("other", "true", is_concurrent=True)),
    "full": (Step("parallel", PYTEST + " -n 1"),),
}
"""
TESTS = """
import os, signal, pytest

def trouble(name, moment):
    if name == "b":
        exec(os.environ.get(moment, ""))

@pytest.fixture(autouse=True)
def fixture(name):
    yield
    trouble(name, "TEARDOWN")

@pytest.mark.parametrize("name", "abc")
def test_it(name):
    with open("ran", "a") as file:
        file.write(name)
    trouble(name, "CALL")
"""
KILL_BOTH = "os.kill(os.getppid(), 9); os._exit(0)"


@pytest.fixture
def run(tmp_path):
    """Return a function that runs steps in a small repository, and returns the exit code, tests and last line."""
    shutil.copytree(ROOT / ".ci/steps", tmp_path / ".ci/steps", ignore=shutil.ignore_patterns("__pycache__"))
    (tmp_path / ".ci/steps/table.py").write_text(TABLE % sys.executable)
    (tmp_path / "test_sample.py").write_text(TESTS)
    (tmp_path / ".gitignore").write_text("ran\nresults\n__pycache__\n")
    for command in ("init", "add .", "-c user.name=test -c user.email=test@example.org commit -m sample"):
        subprocess.run(["git", *command.split()], cwd=tmp_path, check=True, capture_output=True, timeout=60)

    def run(arguments, **variables):
        (tmp_path / "ran").write_text("")
        variables |= {"PYTHONPATH": f"{tmp_path}/.ci:{ROOT}", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
        command = [sys.executable, "-m", "steps", *arguments.split()]
        done = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, timeout=300)
        return done.returncode, (tmp_path / "ran").read_text(), (done.stdout + done.stderr).splitlines()[-1]

    return run


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("step", "trouble", "left"),
    [
        ("ci plain", {"CALL": "assert False"}, "b"),
        ("ci plain", {"TEARDOWN": "assert False"}, "b"),
        ("ci plain", {"TEARDOWN": KILL_BOTH}, "bc"),
        ("ci plain", {"CALL": "os.kill(os.getppid(), signal.SIGTERM); signal.pause()"}, "bc"),
        ("full parallel", {"CALL": "os._exit(1)"}, "b"),
    ],
    ids=["failed", "failed fixture", "killed", "terminated", "crashed worker"],
)
def test_a_step_resumes_with_the_tests_that_have_not_passed(run, step, trouble, left):
    assert run(step, **trouble)[0] != 0
    assert run(step) == (0, left, "3 passed, 0 failed")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("file", ["test_sample.py", "untracked.txt"])
def test_a_change_of_the_checkout_makes_all_tests_run_again(run, tmp_path, file):
    run("ci plain", CALL="assert False")
    (tmp_path / file).write_text(f"{TESTS}\n")
    assert run("ci plain")[1] == "abc"


@pytest.mark.thorough
def test_a_whole_run_and_a_step_that_was_good_begin_again_and_keep_the_output(run, tmp_path):
    assert run("ci", CALL="assert False, 'the cause'") == (1, "abc", "3 passed, 1 failed")
    assert run("ci") == (0, "abc", "4 passed, 0 failed")
    assert run("ci plain") == (0, "abc", "3 passed, 0 failed")
    assert "the cause" in (tmp_path / ".ci/results/ci/plain/output").read_text()


@pytest.mark.thorough
def test_a_failure_outside_the_tests_is_not_resumed_away(run):
    at_exit = "import atexit; atexit.register(os._exit, 1)"
    assert run("ci plain", CALL=at_exit) == run("ci plain", CALL=at_exit) == (1, "abc", "3 passed, 1 failed")


def test_a_skipped_container_is_reported_as_not_run(run):
    skip = "pytest.skip('podman cannot start a container')"
    assert run("ci plain", CALL=skip) == (1, "abc", "2 passed, 0 failed; not run or unfinished: plain")


def test_an_unknown_step_runs_nothing(run):
    assert run("ci plain plian") == (2, "", ".ci/run: error: There is no step 'plian'. Choose from: plain, other")
