"""Writes the exports of the manifest and the manual's table from the module's code.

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
`Con`, except `Test-ConScript`. `Get-Help` shows parameters and examples. This page is written from the code.

| command | what it does |
|---|---|
"""
REFUSED = """\
## Commands that refuse

These end a script, as do all other installed commands of `FailoverClusters`, `Hyper-V` and `ClusterAwareUpdating`, and
those of `Storage` for pools:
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
    rows = [f"| `{name}` | {_synopsis(code)} |\n" for name, code in commands().items()]
    names = textwrap.fill(", ".join(f"`{name}`" for name in refused()) + ".", 120, break_on_hyphens=False)
    return f"{INTRODUCTION}{''.join(rows)}\n{REFUSED}\n{names}\n"


def refused() -> list[str]:
    """Return the names of Microsoft's commands that the module lacks."""
    lists = re.findall(r"-split '([^']+)'", (MODULE / "frame/MicrosoftNames.ps1").read_text("ascii"))
    return sorted(set(" ".join(lists).split()) - {name.replace("-Con", "-") for name in commands()})


def _synopsis(code: str) -> str:
    return code.split(".SYNOPSIS")[1].strip().splitlines()[0]


def files() -> dict[Path, str]:
    return {MANIFEST: manifest(), PAGE: page()}
