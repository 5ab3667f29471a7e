"""Takes from the module only what some functions need, so that the script contains no code that changes anything."""

import re
from collections.abc import Iterable

STATEMENT = re.compile(r"^[^\s#}].*\n(?:\n*[ })].*\n)*", re.MULTILINE)
"""A line that begins in the first column, with its indented lines and its closing bracket."""
NAME = re.compile(r"\w+-Wsfc\w+|\$script:\w+")
DEFINITION = re.compile(rf"(?:function )?({NAME.pattern})")
COMMENT = re.compile(r"(?:^| )# .*", re.MULTILINE)


def needed_code(module: str, functions: Iterable[str]) -> str:
    """Return the settings of the module, these functions, and the functions and variables that they use."""
    statements = [(_defined_by(text), text) for text in STATEMENT.findall(module) if not text.startswith("Export-")]
    needed = set[str]()
    found = {"", *functions}
    while found - needed:
        needed |= found
        code = "".join(text for name, text in statements if name in needed)
        found = set(NAME.findall(COMMENT.sub("", code)))
    return "\n".join(text for name, text in statements if name in needed)


def _defined_by(statement: str) -> str:
    found = DEFINITION.match(statement)
    return found[1] if found else ""
