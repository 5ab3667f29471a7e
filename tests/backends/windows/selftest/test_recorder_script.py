"""The text of Export-ClusterRecording.ps1. tests/powershell/test_recorder.py runs it."""

import re

from clustermgr.backends.windows.recorder.module_parts import COMMENT, NAME
from clustermgr.backends.windows.recorder.script import script_text
from tests.support.source_code import ROOT

HARMLESS_VERBS = "Get Find Write ConvertTo ConvertFrom Format Hide Where ForEach Sort Wait Receive".split()
HARMLESS = """Add-Inversion Import-Module Initialize-Address Invoke-Command Invoke-Read New-Module Remove-Job
    Set-StrictMode Start-Job Start-Visit Stop-WsfcCall Test-Path Debug-StorageSubSystem Measure-VMReplication""".split()


def code():
    """Return the script without its help, comments and texts."""
    return re.sub(r"'[^'\n]*'", "", COMMENT.sub("", script_text().partition("#>")[2]))


def test_the_published_script_is_current():
    is_current = (ROOT / "clients/powershell/Export-ClusterRecording.ps1").read_text(encoding="ascii") == script_text()
    assert is_current, "run `make recorder`"


def test_the_script_has_no_command_that_changes_a_node():
    commands = set(re.findall(r"\b[A-Z][A-Za-z]+-[A-Z]\w+", code()))
    assert {name for name in commands if name.partition("-")[0] not in HARMLESS_VERBS} == set(HARMLESS)
    assert re.findall(r"(?:File|Directory)\]::(?!Exists|Read)(\w+)|SetValue", code()) == ["Open"]


def test_the_script_has_all_that_it_uses_of_the_module():
    assert set(NAME.findall(code())) == set(re.findall(rf"(?m)^(?:function )?({NAME.pattern})", code()))
