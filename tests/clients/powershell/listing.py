"""Writes the exports of the manifest and the manual's list from the module's code.

Run it after adding a command: make generate
"""

import re
import textwrap
from pathlib import Path

from tests.support.source_code import ROOT

MODULE = ROOT / "clients/powershell/ClusterConsole"
MANIFEST = MODULE / "ClusterConsole.psd1"
PAGE = ROOT / "docs/reference/cmdlets.md"
COMMAND = re.compile(r"^function (\w+-Con[A-Z]\w*|Connect-ClusterConsole) \{(.*?)^\}", re.MULTILINE | re.DOTALL)
INTRODUCTION = """\
# PowerShell commands

The commands of the [module](../programs/powershell.md). With `-ReplaceFailoverClusters`, each also has its name without
`Con`, except `Test-ConScript`. `Get-Help` says what a command does, and where it differs from Microsoft's. This page is
written from the code.

"""
SUBJECTS = {
    "Virtual machines": "VM|VHD|VirtualMachine",
    "Placement": "Affinity|Set(Dependency)?$|FaultDomain|OwnerNode",
    "Nodes": "Node",
    "Storage": "Disk|Volume|Storage",
    "Roles and resources": "Group|Role|Resource|Parameter",
    "Networks": "Network",
    "Clusters and the console": "",
}
"""A command belongs to the first subject whose pattern its name matches."""
REFUSED = """\
## Commands that refuse

All other commands of `FailoverClusters`, `Hyper-V` and `ClusterAwareUpdating` end a script, and so do those of
`Storage` for pools. `Test-ConScript` finds them beforehand.
"""


def commands() -> dict[str, str]:
    """Return the code of each command, sorted by noun and verb."""
    found = [one for path in (MODULE / "commands").rglob("*.ps1") for one in COMMAND.findall(path.read_text("ascii"))]
    return dict(sorted(found, key=lambda one: one[0].split("-")[::-1]))


def manifest() -> str:
    names = "".join(f"        '{name}'\n" for name in commands())
    exports = f"FunctionsToExport = @(\n{names}    )\n    "
    return re.sub(r"FunctionsToExport.*(?=CmdletsToExport)", exports, MANIFEST.read_text("ascii"), flags=re.DOTALL)


def page() -> str:
    subjects = {subject: [] for subject in SUBJECTS}
    for name in commands():
        subject = next(subject for subject, noun in SUBJECTS.items() if re.search(noun, name))
        subjects[subject].append(name)
    lines = "".join(_list_of(names, f"- **{subject}:** ", "  ") for subject, names in subjects.items())
    return f"{INTRODUCTION}{lines}\n{REFUSED}"


def _list_of(names, start="", indent=""):
    text = start + ", ".join(f"`{name}`" for name in names) + "."
    return textwrap.fill(text, 120, subsequent_indent=indent, break_on_hyphens=False) + "\n"


def refused() -> list[str]:
    """Return the names of Microsoft's commands that the module lacks."""
    lists = re.findall(r"-split '([^']+)'", (MODULE / "frame/MicrosoftNames.ps1").read_text("ascii"))
    return sorted(set(" ".join(lists).split()) - {name.replace("-Con", "-") for name in commands()})


def files() -> dict[Path, str]:
    return {MANIFEST: manifest(), PAGE: page()}
