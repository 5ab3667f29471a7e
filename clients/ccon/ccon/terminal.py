"""Writes to the terminal. Results go to standard output, everything else to standard error."""

from __future__ import annotations

import io
import json
import re
import sys
import unicodedata
from collections.abc import Mapping
from typing import Any

UNSAFE = frozenset({"Cc", "Cf", "Cs", "Zl", "Zp"})
"""Control characters, changes of the writing direction, halves of characters, and line breaks."""
ADD_ACCEPT = re.compile(r"\badd accept: ([a-z, -]+)\.")
"""The console names the field of its API, and not the option."""


def prepare() -> None:
    """Keep a name that the encoding of the output lacks from ending the program."""
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")


def printable(value: object) -> str:
    """Return text that cannot move the cursor or begin a line: such characters are written like \\x1b."""
    text = str(value)
    if text.isprintable():
        return text
    return "".join(ascii(letter)[1:-1] if unicodedata.category(letter) in UNSAFE else letter for letter in text)


def width(text: str) -> int:
    """Return the number of columns that the text fills."""
    if text.isascii():
        return len(text)
    letters = [letter for letter in text if not unicodedata.combining(letter)]
    return sum(2 if unicodedata.east_asian_width(letter) in "WF" else 1 for letter in letters)


def show(*lines: str) -> None:
    sys.stdout.write("".join(f"{printable(line)}\n" for line in lines))
    sys.stdout.flush()


def show_json(value: Any, *, on_one_line: bool = False) -> None:
    """Print JSON in ASCII, which survives each code page of Windows."""
    sys.stdout.write(json.dumps(value, indent=None if on_one_line else 2) + "\n")
    sys.stdout.flush()


def tell(*lines: str) -> None:
    sys.stderr.write("".join(f"{printable(line)}\n" for line in lines))
    sys.stderr.flush()


def sentence(message: Mapping[str, Any]) -> str:
    """Return a message of the API with its remedy."""
    text = " ".join(str(message[part]) for part in ("detail", "remedy") if message.get(part))
    return ADD_ACCEPT.sub(lambda found: f"add --accept {found[1].replace(' ', '')}.", text)
