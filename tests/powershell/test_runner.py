"""The module, the endpoint and the scripts for Windows nodes work in a real PowerShell."""

import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = [
    pytest.mark.powershell,
    pytest.mark.skipif(not shutil.which("pwsh"), reason="PowerShell 7 (pwsh) is not on PATH; see .ci/powershell"),
]
FOLDER = Path(__file__).parent


def powershell(script: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = ["pwsh", "-NoProfile", "-NonInteractive", "-File", str(FOLDER / script), *arguments]
    return subprocess.run(command, capture_output=True, text=True, timeout=850, check=False)


def test_all_tests_of_the_runner_pass():
    result = powershell("run.ps1", "-Python", sys.executable)
    assert result.returncode == 0, result.stdout + result.stderr
    assert re.fullmatch(r"\d{3,} passed, 0 failed", result.stdout.splitlines()[-1])


def test_what_windows_powershell_lacks_is_found(tmp_path):
    script = tmp_path / "new.ps1"
    script.write_text("$a = $null ?? 1\nConvertFrom-Json '{}' -AsHashtable\n")
    result = powershell("check51.ps1", str(script))
    assert result.stdout.splitlines() == [
        "new.ps1:1: ?? is new",
        "new.ps1:2: ConvertFrom-Json -AsHashtable",
        "2 findings",
    ]
    assert result.returncode == 1
