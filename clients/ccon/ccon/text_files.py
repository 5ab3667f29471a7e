"""The one reader of files and of standard input: in UTF-8, UTF-16 or UTF-32.

Windows editors begin a file with a byte order mark, and Windows PowerShell writes UTF-16 with `>`.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path

from ccon.errors import WrongUse

STANDARD_INPUT = "Standard input"
CHARACTER_BYTES = {"utf-16": 2, "utf-32": 4}


def file_text(path: Path) -> str:
    """Return the text of a file. Raises OSError, WrongUse."""
    return text_of(path.read_bytes(), str(path))


def input_text() -> str:
    """Return all of standard input. Raises WrongUse."""
    return text_of(sys.stdin.buffer.read(), STANDARD_INPUT)


def input_line() -> str:
    """Return the first line of standard input, without waiting for more. Raises WrongUse."""
    raw = sys.stdin.buffer.readline()
    rest_of_line_end = -len(raw) % CHARACTER_BYTES.get(json.detect_encoding(raw)[:6], 1)
    return text_of(raw + sys.stdin.buffer.read(rest_of_line_end), STANDARD_INPUT)


def text_of(raw: bytes, source: str) -> str:
    """Return the text without byte order marks. Raises WrongUse, which names the source."""
    try:
        text = raw.decode(json.detect_encoding(raw))
    except UnicodeDecodeError as error:
        text = error.object[: error.start].decode(error.encoding) + "\0"
    if "\0" in text:
        line = text.count("\n", 0, text.index("\0")) + 1
        raise WrongUse(f"{source}: line {line} is not text in UTF-8 or UTF-16.", "Save or send it as UTF-8.")
    return text.lstrip("\ufeff").replace("\n\ufeff", "\n")  # files that were joined have several marks
