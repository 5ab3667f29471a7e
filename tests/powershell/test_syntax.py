"""All PowerShell files have a valid syntax. This needs no PowerShell: tree-sitter parses them."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import tree_sitter_powershell
from tree_sitter import Language, Node, Parser

from clustermgr.backends.windows.endpoint.files import Endpoint, write_endpoint
from clustermgr.backends.windows.module_code import SCRIPTS
from tests.support.source_code import ROOT

CLIENT = sorted((ROOT / "clients" / "powershell" / "ClusterConsole").rglob("*.ps*1"))
FILES = sorted([*SCRIPTS.iterdir(), *CLIENT, *Path(__file__).parent.rglob("*.ps1")])
WORD = r"[A-Za-z][\w-]*"
GRAMMAR_GAPS = (
    # The next rule must not take the arguments of an attribute for such a list.
    (r"\[Parameter\([^()\n]*\)\]", lambda found: found[0].replace(", ", ",")),
    # A list of arguments without quotes: -Columns Id, Name
    (rf"(?<=\s){WORD}(,\s+({WORD}|\$\w+))+", lambda found: found[0].replace(",\n", " `\n").replace(",", "")),
    (r"(?<=\d)[KMGT]B\b", lambda found: found[0].lower()),
    # A statement on the same line as param(…)
    (r"\bparam\((?:[^()\n]|\([^()\n]*\))*\)(?= +[^\s}#])", lambda found: found[0] + ";"),
    # A case of `switch` that is a text, on the same line as the case before it
    (r"(?<=switch )(.*)", lambda found: found[0].replace("} '", "}; '")),
    # An argument that calls several methods: -Path $Path.Trim().ToLower()
    (rf"(\s-{WORD} )(\$\w+(\.\w+\([^()\n]*\)){{2,}})", lambda found: f"{found[1]}({found[2]})"),
    (r"(?<!@)\{ \}", lambda _found: "{ 0 }"),
)
"""What PowerShell accepts and the grammar does not, and how it is rewritten. Lines keep their numbers."""


def lines_with_errors(text: str) -> list[int]:
    for pattern, rewrite in GRAMMAR_GAPS:
        text = re.sub(pattern, rewrite, text)
    tree = Parser(Language(tree_sitter_powershell.language())).parse(text.encode())
    return [node.start_point[0] + 1 for node in _errors(tree.root_node)]


def _errors(node: Node) -> Iterator[Node]:
    """Yield the innermost nodes with an error."""
    inner = [error for child in node.children if child.has_error for error in _errors(child)]
    yield from inner or ([node] if node.has_error else [])


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", FILES, ids=lambda path: str(path.relative_to(ROOT)))
def test_file_has_a_valid_syntax(path):
    assert lines_with_errors(path.read_text(encoding="utf-8")) == []


def test_written_endpoint_has_a_valid_syntax(tmp_path):
    write_endpoint(tmp_path, Endpoint(r"CONTOSO\O'Brien's $(team)", r"CONTOSO\Operators", r"CONTOSO\console$"))
    errors = {path.name: lines_with_errors(path.read_text(encoding="utf-8-sig")) for path in tmp_path.rglob("*.ps*")}
    assert len(errors) == 11
    assert not any(errors.values()), errors


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("$rows.Add($row)", "$rows.Add($row"),
        ("function Write-WsfcBegin {", "function Write-WsfcBegin"),
        ("if ($Id) {", "if $Id {"),
        ("'Virtual Machine') {", "'Virtual Machine) {"),
        ("-Columns Time, Node,", "-Columns Time,, Node,"),
    ],
)
def test_an_error_in_the_module_is_found(right, wrong):
    module = (SCRIPTS / "WsfcConsole.psm1").read_text(encoding="utf-8")
    assert lines_with_errors(module.replace(right, wrong, 1))


def test_files_for_windows_are_ascii():
    """Windows PowerShell reads a file without a byte order mark in the code page of the server."""
    assert [path.name for path in (*SCRIPTS.iterdir(), *CLIENT) if not path.read_bytes().isascii()] == []
