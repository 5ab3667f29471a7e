"""Test-ConScript judges scripts without a console. The tests themselves are in the script beside this file."""

import re

import pytest

from tests.clients.powershell.programs import FOLDER, environment, needs_powershell, powershell

pytestmark = [pytest.mark.clients, needs_powershell]


@pytest.mark.thorough
def test_scripts_are_judged_without_running_or_connecting(tmp_path):
    output = powershell(FOLDER / "checking.ps1", environment("no-address", "no-token"), str(tmp_path))
    assert re.fullmatch(r"\d\d passed, 0 failed", output.splitlines()[-1])
