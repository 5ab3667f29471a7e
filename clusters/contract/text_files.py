"""The one reader of text files that people have saved."""

from dataclasses import dataclass

lazy import chardet

UNICODE = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32")
CODE_PAGE = "cp1252"
"""The only one that is tried, because a few words do not tell code pages apart."""
CODE_PAGE_NAME = "Windows-1252"


class NotText(ValueError):
    """The file contains something else than text, first in this line."""

    def __init__(self, line: int) -> None:
        super().__init__(f"line {line} is not text")
        self.line = line


class DamagedText(NotText):
    """The line has a character that does not exist in the encoding of the file."""


@dataclass(frozen=True, slots=True)
class SavedText:
    """A text, with the name of the encoding that was assumed. That is "" for Unicode."""

    text: str
    assumed_encoding: str = ""


def text_of(raw: bytes) -> str:
    """Return the text of a file in Unicode. Raises NotText, for another encoding as DamagedText."""
    return _decoded(raw, encoding_of(raw))


def guess_text(raw: bytes) -> SavedText:
    """Read a file that may be in a code page. Raises NotText.

    The caller must tell the user the assumed encoding, unless letters outside ASCII mean nothing, as in keys.
    """
    encoding = encoding_of(raw, otherwise=CODE_PAGE)
    is_assumed = encoding == CODE_PAGE and not raw.isascii()  # ASCII is the same in UTF-8
    return SavedText(_decoded(raw, encoding), CODE_PAGE_NAME if is_assumed else "")


def encoding_of(raw: bytes, otherwise: str = "utf-8") -> str:
    """Look at all bytes, because the first letter outside ASCII may be the last of the file."""
    found = chardet.detect(
        raw,
        max_bytes=len(raw) or 1,
        include_encodings=(*UNICODE, otherwise),
        no_match_encoding=otherwise,
        compat_names=False,
    )
    return found["encoding"] or otherwise


def _decoded(raw: bytes, encoding: str) -> str:
    """Return the text without byte order marks. Line ends stay as they are."""
    try:
        text = raw.decode(encoding)
    except UnicodeDecodeError as error:
        text = error.object[: error.start].decode(error.encoding)
        if "\0" not in text:
            raise DamagedText(text.count("\n") + 1) from None
    if "\0" in text:
        raise NotText(text.count("\n", 0, text.index("\0")) + 1)
    return text.lstrip("\ufeff").replace("\n\ufeff", "\n")  # files that were joined have several marks
