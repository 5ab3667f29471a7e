"""The one reader of text files that people have saved: in UTF-8, UTF-16, UTF-32 or Windows-1252.

Windows editors begin a file with a byte order mark, and Windows PowerShell writes UTF-16 with `>`.
"""

import codecs
import re

MARKS = {
    codecs.BOM_UTF32_LE: "utf-32-le",  # first, because it begins like that of UTF-16
    codecs.BOM_UTF32_BE: "utf-32-be",
    codecs.BOM_UTF16_LE: "utf-16-le",
    codecs.BOM_UTF16_BE: "utf-16-be",
}
WITHOUT_MARK = {"utf-16-le": re.compile(rb"([^\0]\0){2}"), "utf-16-be": re.compile(rb"(\0[^\0]){2}")}
BEGINNING_BYTES = 4
"""So many bytes are enough for `encoding_of`."""


class NotText(ValueError):
    """The file contains something else than text, first in this line."""

    def __init__(self, line: int) -> None:
        super().__init__(f"line {line} is not text")
        self.line = line


class DamagedText(NotText):
    """The line has a character that does not exist in the encoding of the file."""


def text_of(raw: bytes) -> str:
    """Return the text without byte order marks. Line ends stay as they are. Raises NotText."""
    encoding = encoding_of(raw)
    if encoding == "utf-8" and _is_windows_1252(raw):
        encoding = "cp1252"
    try:
        text = raw.decode(encoding)
    except UnicodeDecodeError as error:
        text = raw[: error.start].decode(encoding)
        if "\0" not in text:
            raise DamagedText(text.count("\n") + 1) from None
    if "\0" in text:
        raise NotText(text.count("\n", 0, text.index("\0")) + 1)
    return text.lstrip("\ufeff").replace("\n\ufeff", "\n")  # files that were joined have several marks


def encoding_of(beginning: bytes) -> str:
    """Return the encoding for a file that is too large for the memory. Windows-1252 counts as UTF-8."""
    marked = (encoding for mark, encoding in MARKS.items() if beginning.startswith(mark))
    unmarked = (encoding for encoding, pattern in WITHOUT_MARK.items() if pattern.match(beginning))
    return next(marked, "") or next(unmarked, "utf-8")


def _is_windows_1252(raw: bytes) -> bool:
    """Whether most characters outside ASCII are invalid in UTF-8. With fewer, the file is UTF-8 and damaged."""
    if raw.isascii() or raw.startswith(codecs.BOM_UTF8):
        return False
    text = raw.decode("utf-8", "replace")
    valid = raw.decode("utf-8", "ignore")
    return len(text) - len(valid) > len(valid) - len(valid.encode("ascii", "ignore"))
