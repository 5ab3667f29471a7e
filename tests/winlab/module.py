"""What the lab takes from the text of the module WsfcConsole, so that it follows changes there."""

import re
from pathlib import Path

TEXT = (Path(__file__).parents[2] / "clustermgr/backends/windows/powershell/WsfcConsole.psm1").read_text("utf-8-sig")


def version_of(text: str) -> int:
    found = re.search(r"^\$script:Version = (\d+)", text, re.MULTILINE)
    return int(found[1]) if found else 0


def functions_of(text: str) -> list[str]:
    """Return the names of the exported functions."""
    return re.findall(r"\w+-Wsfc\w+", text.partition("Export-ModuleMember")[2])


VERSION, FUNCTIONS = version_of(TEXT), frozenset(functions_of(TEXT))
CHANGEABLE = frozenset(re.findall(r"'(\w+)'", TEXT.partition("$script:Changeable = @{")[2].partition("Node = ")[0]))
"""The properties of the cluster that `Set-WsfcProperty` changes."""
