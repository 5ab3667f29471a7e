"""Decodes scenario files as editors save them: UTF-8, or UTF-16 with a byte order mark."""

import codecs

from clusters.backends.simulator.scenario.language import ScenarioError

MAX_BYTES = 32 * 1024**2
"""The copy of a Windows cluster with 8,000 machines needs up to half of this."""


def decoded(raw: bytes) -> str:
    """Return the text. Raises ScenarioError if the file is too large or its encoding unknown."""
    if len(raw) > MAX_BYTES:
        raise ScenarioError(1, f"a scenario has {MAX_BYTES // 1024**2} MB at most")
    name = "utf-16" if raw.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8-sig"
    try:
        text = raw.decode(name)
    except UnicodeDecodeError as error:
        number = raw.count(b"\n", 0, error.start) + 1
        raise ScenarioError(number, "a letter is not in UTF-8; save the file in the encoding UTF-8") from error
    if "\0" in text:
        number = text.count("\n", 0, text.index("\0")) + 1
        raise ScenarioError(number, "this is not text; save the file in the encoding UTF-8")
    return text
