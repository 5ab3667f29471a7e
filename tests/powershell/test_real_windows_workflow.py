"""The parts of the workflow for a hosted Windows runner that can be checked without Windows."""

import json
import os
import re
import shlex
import subprocess
import sys
from io import StringIO

import pytest
import yaml
from django.core.management import call_command

from tests.backends.windows.lab_fixture import winlab  # noqa: F401 (a fixture)
from tests.clients.powershell.programs import needs_powershell
from tests.powershell import test_runner
from tests.support.source_code import ROOT
from tests.winlab.lab import USER, Lab

JOBS = yaml.safe_load((ROOT / ".github/workflows/real-windows.yml").read_text(encoding="utf-8"))["jobs"]
STEPS = JOBS["windows"]["steps"]
POWERSHELL_STEPS = [step["run"] for step in STEPS if "run" in step and "bash" not in step.get("shell", "")]
SECONDS = 850
ONE_NODE = """
cluster nodes=1
csv vol1 on=N1
role Pinger on=N1 type=generic-application
vm Machine on=N1
"""

pytestmark = [pytest.mark.powershell, needs_powershell]


def test_no_failure_skips_a_later_step():
    first = next(number for number, step in enumerate(STEPS) if step.get("name") == "Install Failover Clustering")
    assert {step.get("if") for step in STEPS[first + 1 :]} == {"${{ !cancelled() }}", "${{ always() }}"}


def test_windows_powershell_accepts_the_steps(tmp_path):
    (tmp_path / "steps.ps1").write_text("\n".join(POWERSHELL_STEPS), encoding="ascii")
    result = test_runner.powershell("check51.ps1", str(tmp_path / "steps.ps1"))
    assert (result.returncode, result.stdout.split()) == (0, ["0", "findings"])


def test_the_steps_run_against_stand_ins_with_microsofts_parameters(tmp_path):
    for number, script in enumerate(POWERSHELL_STEPS):
        (tmp_path / f"{number:02}.ps1").write_text(script)
    (tmp_path / "piped-group.ps1").write_text("New-LocalGroup -Name Others | Add-LocalGroupMember -Member somebody")
    result = test_runner.powershell("workflow_steps.ps1", str(tmp_path))
    assert result.stdout.splitlines() == [
        "trial-admin is in Administrators",
        "trial-operator is in ConsoleOperators",
        "piped-group failed: AmbiguousParameterSet,Add-LocalGroupMember",
    ], result.stderr
    reports = {path.stem: path.read_text() for path in (tmp_path / "reports").iterdir()}
    assert all("Machine is on RUNNER already." in reports[f"migration-{way}"] for way in ("local", "remote"))
    assert re.search(r"Pinger +9999 +==\s+Pool +Unknown +=>", reports["groups"])
    assert reports["events-of-trials"] == reports["events-after-crash"] == "<Event/>\n"


@pytest.fixture
def run(tmp_path):
    """Run a script of the workflow, with the two commands that it installs."""
    for name, module in {"clustermgr": "clustermgr.command", "ccon": "ccon"}.items():
        program = tmp_path / name
        program.write_text(f'#!/bin/sh\nPYTHONPATH={ROOT}:{ROOT}/clients/ccon exec {sys.executable} -m {module} "$@"\n')
        program.chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}

    def script(name, *arguments):
        command = [ROOT / ".ci/real-windows" / name, *arguments]
        return subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=SECONDS)

    return script


def test_the_step_that_writes_the_endpoint_names_only_groups_that_exist(tmp_path, monkeypatch):
    scripts = "\n".join(step.get("run", "") for step in STEPS)
    _program, *arguments = shlex.split(re.search(r"clustermgr writeendpoint .+", scripts)[0])
    monkeypatch.chdir(tmp_path)
    call_command(*arguments, stdout=StringIO())
    assert (tmp_path / "var/endpoint/install.ps1").is_file()
    groups = [word.removeprefix(".\\") for word in arguments if word.startswith(".\\")]
    assert groups == re.findall(r"New-LocalGroup -Name (\w+)", scripts)


@pytest.mark.thorough
@pytest.mark.parametrize("endpoint", [[], ["--endpoint"]], ids=["direct", "endpoint"])
def test_the_scripts_for_linux_work_with_a_lab_of_one_node(winlab, run, tmp_path, endpoint):  # noqa: F811
    lab = winlab(Lab.scenario(ONE_NODE))
    lab.follow_real_time()
    (tmp_path / "password").write_text(lab.password, newline="\r\n")
    account = "--user", USER, "--password-file", "password"

    tried = run(
        "try-console", "reports/trial", "Pinger", "--node", f"N1={lab.nodes['N1'].address}", *account, *endpoint
    )
    assert tried.returncode == 0, tried.stdout + tried.stderr
    assert (tmp_path / "reports/trial/screen.png").read_bytes().startswith(b"\x89PNG")
    reports = {path.name: path.read_text(errors="replace") for path in (tmp_path / "reports/trial").iterdir()}
    assert {"stop-cluster.txt", "start-cluster.txt"} <= reports.keys()
    assert "Machine" in json.dumps(json.loads(reports["machines.txt"]))
    assert "Passed       Delivery of notifications" in reports["self-test.txt"]
    assert not [name for name, text in reports.items() if lab.password in text]

    assert run("open-recordings", "reports").returncode == 0
    (tmp_path / "reports/broken.json").write_text("{")
    opened = run("open-recordings", "reports")
    assert (opened.returncode, "was added" in opened.stdout) == (1, True)
