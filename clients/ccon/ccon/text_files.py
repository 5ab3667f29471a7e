"""The one reader of files and of standard input: in UTF-8, UTF-16, UTF-32 or the code page of the computer.

Windows editors begin a file with a byte order mark, and Windows PowerShell writes UTF-16 with `>`.
"""

from __future__ import annotations

import codecs
import re
import sys
from pathlib import Path

from ccon.errors import WrongUse

MARKS = {
    codecs.BOM_UTF32_LE: "utf-32-le",  # first, because it begins like that of UTF-16
    codecs.BOM_UTF32_BE: "utf-32-be",
    codecs.BOM_UTF16_LE: "utf-16-le",
    codecs.BOM_UTF16_BE: "utf-16-be",
}
WITHOUT_MARK = {"utf-16-le": re.compile(rb"([^\0]\0){2}"), "utf-16-be": re.compile(rb"(\0[^\0]){2}")}
STANDARD_INPUT = "Standard input"


def file_text(path: Path) -> str:
    """Return the text of a file. Raises OSError, WrongUse."""
    return text_of(path.read_bytes(), str(path))


def input_text() -> str:
    """Return all of standard input. Raises WrongUse."""
    return text_of(sys.stdin.buffer.read(), STANDARD_INPUT, sys.stdin.encoding)


def input_line() -> str:
    """Return the first line of standard input, without waiting for more. Raises WrongUse."""
    raw = sys.stdin.buffer.readline()
    rest_of_line_end = -len(raw) % len("\n".encode(_encoding_of(raw)))
    return text_of(raw + sys.stdin.buffer.read(rest_of_line_end), STANDARD_INPUT, sys.stdin.encoding)


def text_of(raw: bytes, source: str, own_encoding: str = "utf-8") -> str:
    """Return the text without byte order marks. Raises WrongUse, which names the source.

    Text that is not Unicode is read in `own_encoding` if that is a code page, otherwise in Windows-1252.
    """
    encoding = _encoding_of(raw)
    if encoding == "utf-8" and _is_in_code_page(raw):
        encoding = "cp1252" if codecs.lookup(own_encoding).name.startswith(("utf", "ascii")) else own_encoding
    try:
        text = raw.decode(encoding)
    except UnicodeDecodeError as error:
        text = raw[: error.start].decode(encoding) + "\0"
    if "\0" in text:
        line = text.count("\n", 0, text.index("\0")) + 1
        raise WrongUse(f"{source}: line {line} is not text, or has a damaged character.", "Save it as UTF-8.")
    return text.lstrip("\ufeff").replace("\n\ufeff", "\n")  # files that were joined have several marks


def _encoding_of(raw: bytes) -> str:
    marked = (encoding for mark, encoding in MARKS.items() if raw.startswith(mark))
    unmarked = (encoding for encoding, pattern in WITHOUT_MARK.items() if pattern.match(raw))
    return next(marked, "") or next(unmarked, "utf-8")


def _is_in_code_page(raw: bytes) -> bool:
    """Whether most characters outside ASCII are invalid in UTF-8. With fewer, the text is UTF-8 and damaged."""
    if raw.startswith(codecs.BOM_UTF8):
        return False
    text, valid = raw.decode("utf-8", "replace"), raw.decode("utf-8", "ignore")
    return len(text) - len(valid) > len(valid) - len(valid.encode("ascii", "ignore"))
