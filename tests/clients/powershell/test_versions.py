"""The lines of the page Tokens install the module of version 1.2.0 beside the present one, and a script chooses."""

import shutil

import pytest

from clusters.presenters.downloads import module
from clusters.presenters.downloads.install_lines import install_steps
from tests.clients.powershell.programs import environment, needs_powershell, powershell
from tests.support.source_code import ROOT

pytestmark = [pytest.mark.clients, needs_powershell]

SCRIPT = """
$ErrorActionPreference = 'Stop'
Set-Location $PSScriptRoot
$env:PSModulePath = "$PSScriptRoot/modules$([IO.Path]::PathSeparator)$env:PSModulePath"
{modules}
{module}
(Get-ChildItem modules/ClusterConsole -Name | Sort-Object) -join ' '
foreach ($first in '', 'Import-Module ClusterConsole -RequiredVersion 0.1.0',
    'Import-Module ./modules/ClusterConsole/ClusterConsole.psd1',
    'Import-Module ClusterConsole -MinimumVersion 1.4.0') {{
    $session = [powershell]::Create().AddScript("Set-Location '$PSScriptRoot'; $first
        (Connect-ClusterConsole).Account; (Get-Module ClusterConsole).Version
        (Get-Command Connect-ClusterConsole).Parameters.ContainsKey('AllowOldData')")
    "$($session.Invoke()) $($session.Streams.Error)".Trim()
}}
"""


@pytest.mark.thorough
def test_an_upgrade_keeps_the_former_module_and_the_newest_is_the_default(served, tmp_path):
    shutil.copytree(ROOT / module.FORMER_SOURCE, tmp_path / "modules/ClusterConsole")  # as version 1.2.0 installed it
    lines = {step.id: step.powershell for step in install_steps(served.url)}
    (tmp_path / "install.ps1").write_text(SCRIPT.format_map(lines), encoding="utf-8")
    variables = environment(served.url, served.token, PSModulePath=str(tmp_path / "modules"))
    assert powershell(tmp_path / "install.ps1", variables).splitlines() == [
        f"0.1.0 {module.number()} ClusterConsole.psd1",
        f"admin {module.number()} True",
        "admin 0.1.0 False",
        f"admin {module.number()} True",
        f"admin {module.number()} True",
    ]
