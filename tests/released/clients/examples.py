"""Finds the examples in the manual and in the help of a released commit."""

import re
from pathlib import Path
from textwrap import dedent

import yaml

BLOCK = re.compile(r"(?ms)^```(\w*)\n(.*?)^```$|(?<=\n\n)((?: {4}[^\n]*\n)+)")
HELP = re.compile(r"(?s)function ([\w-]+) \{\s*<#(.*?)#>")
HELP_EXAMPLE = re.compile(r"(?s)\.EXAMPLE\n(.*?)\n\s*(?=\n|\.[A-Z]+\b|\Z)")


def pages(tree: Path, *names: str) -> str:
    """Return the text of those of these pages that the commit has, wherever they are in its manual."""
    return "\n\n".join(path.read_text(encoding="utf-8") for name in names for path in tree.glob(f"docs/**/{name}.md"))


def shell_lines(text: str, program: str) -> list[str]:
    """Return the calls of a program in blocks and in the cells of tables, in their order."""
    found = []
    for line in re.sub(r"\\\n\s*", "", text).splitlines():
        found += re.findall(r"`([^`]+)`", line.replace("\\|", "|")) if line.startswith("|") else [line.strip()]
    return list(dict.fromkeys(line for line in found if re.match(rf"{program}(-\w+)? ", line)))


def powershell_statements(text: str) -> list[str]:
    """Return the lines of the blocks. A block with a loop stays whole."""
    blocks = [code for language, code, _ in BLOCK.findall(text) if language == "powershell"]
    return [part for code in blocks for part in ([code.strip()] if "{\n" in code else code.splitlines())]


def powershell_help(tree: Path) -> list[str]:
    """Return the examples of Get-Help in the order of their commands, which is the order in which they work."""
    source = "".join(path.read_text(encoding="ascii") for path in tree.glob("clients/powershell/*/commands/**/*.ps1"))
    helps = sorted(HELP.findall(source), key=lambda found: found[0].casefold())
    return [dedent(code) for _name, text in helps for code in HELP_EXAMPLE.findall(text)]


def yaml_block(text: str, word: str) -> object:
    """Return the only block that has this word at the start of a line."""
    blocks = (dedent(fenced or indented) for _language, fenced, indented in BLOCK.findall(text))
    (block,) = (code for code in blocks if re.search(rf"(?m)^{word}", code))
    return yaml.safe_load(block)


def ansible_help(tree: Path, plugins: str) -> list:
    """Return the examples of ansible-doc, for each file that fits the pattern."""
    sources = (path.read_text(encoding="utf-8") for path in sorted(tree.glob(f"clients/ansible/plugins/{plugins}")))
    return [yaml.safe_load(re.search(r'(?s)EXAMPLES = """(.*?)"""', source)[1]) for source in sources]
