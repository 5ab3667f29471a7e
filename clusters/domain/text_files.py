"""Reads text files that were saved on Linux or on Windows."""

import codecs


def text_of(raw: bytes) -> str:
    """Return the text of a file, also in UTF-16, in which PowerShell saves text. Raises UnicodeDecodeError."""
    is_utf16 = raw.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    return raw.decode("utf-16" if is_utf16 else "utf-8-sig")
