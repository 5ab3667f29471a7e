"""The ways in which editors and shells save one text."""

import codecs

UNICODE = {
    "UTF-8": lambda text: text.encode(),
    "UTF-8 with mark": lambda text: _windows(text).encode("utf-8-sig"),
    "UTF-16": lambda text: codecs.BOM_UTF16_LE + _windows(text).encode("utf-16-le"),
    "UTF-16 big-endian": lambda text: codecs.BOM_UTF16_BE + text.encode("utf-16-be"),
    "UTF-16 without mark": lambda text: _windows(text).encode("utf-16-le"),
    "UTF-32": lambda text: codecs.BOM_UTF32_LE + _windows(text).encode("utf-32-le"),
}
SAVED = UNICODE | {"Windows-1252": lambda text: _windows(text).encode("cp1252")}


def _windows(text):
    return text.replace("\n", "\r\n")
