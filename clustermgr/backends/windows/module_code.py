"""The texts of the module WsfcConsole: what every session has, and the extra code that few sessions need."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path

SCRIPTS = Path(__file__).parent / "powershell"
EXTRA_CODE: Mapping[str, str] = {
    "Get-WsfcClusterLog": "Reports.ps1",
    "Test-WsfcCluster": "Reports.ps1",
    "Get-WsfcScreen": "Screens.ps1",
    "Send-WsfcInput": "Screens.ps1",
}
"""By function of the module: the file that it needs."""


@cache
def module_text(file: str = "WsfcConsole.psm1") -> str:
    return (SCRIPTS / file).read_text(encoding="ascii")
