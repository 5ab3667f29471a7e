"""`make winlab`, and the lines that control it."""

import json
import subprocess
import sys

import pytest

from clustermgr.backends.windows.options import parse_options
from tests.support.source_code import ROOT
from tests.winlab.control import Control
from tests.winlab.lab import Lab


@pytest.mark.thorough
def test_the_program_prints_its_options_obeys_lines_and_ends_with_its_input():
    command = [sys.executable, "-X", "importtime", "-m", "tests.winlab", "--json", "--clusters=2", "--version=2012 r2"]
    lines = "use lab02\nfail power N2\nfail nothing\nstatus\n"
    result = subprocess.run(command, cwd=ROOT, input=lines, capture_output=True, text=True, timeout=600, check=True)
    first, *answers, status, last = result.stdout.splitlines()
    clusters = json.loads(first)
    assert [cluster["name"] for cluster in clusters] == ["LAB01", "LAB02"]
    assert len({node["host"] for cluster in clusters for node in cluster["options"]["nodes"].values()}) == 6
    assert (answers[-1].partition(":")[0], json.loads(status)["N2"]["answers"], last) == ("error", False, "ok")
    imported = {line.rpartition("|")[2].strip() for line in result.stderr.splitlines()}
    assert imported & {"django", "pytest", "psrpcore"} == {"psrpcore"}


def test_the_console_accepts_the_options(winlab):
    lab = winlab()
    assert [address.host for address in parse_options(lab.options()).nodes] == [n.address for n in lab.nodes.values()]


@pytest.mark.parametrize(
    ("line", "name", "value"),
    [
        ("fault n2 is_silent", "is_silent", True),
        ("fault * warns=False", "warns", False),
        ("fault N2 delay_s=1.5", "delay_s", 1.5),
        ("fault N2 denied=logs,hyperv", "denied", ("logs", "hyperv")),
        ("fault N2 endpoints=", "endpoints", ()),
        ("fault N2 powershell=4.0", "has_old_powershell", True),
    ],
)
def test_a_line_sets_a_fault(line, name, value):
    lab = Lab.sized()
    Control([lab]).carry_out(line)
    assert getattr(lab.nodes["N2"], name) == value


@pytest.mark.parametrize(
    ("line", "problem"),
    [
        ("fault N9 is_silent", "no node N9"),
        ("fault N1 slow", "no fault slow"),
        ("flood x", "help"),
        ("fault N1 denied=log", "no value log"),
        ("fault N1 delay_s=x", "no fault"),
        ("use X", "LAB"),
    ],
)
def test_a_wrong_line_names_its_problem(line, problem):
    with pytest.raises(ValueError, match=problem):
        Control([Lab.sized()]).carry_out(line)
