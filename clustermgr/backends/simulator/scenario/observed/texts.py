"""Writes any text as one word of a line. Characters that a word cannot contain are written as in a URL: %0A."""

import re
from urllib.parse import unquote

NONE = "none"
UNKNOWN = "unknown"
ALL = "all"
UNCHECKED = "?"
"""Precedes the id of an object that the set-up does not contain."""

RESERVED = frozenset({NONE, UNKNOWN, ALL})
SIMPLE = re.compile(r"[\w@+./-]+")
WITHOUT_QUOTES = re.compile(r"[\w@+./%:,;?*=-]+")
LIKE_ESCAPE = re.compile(r"%(?=[0-9A-Fa-f]{2})")


def escaped(text: str, separators: str = "") -> str:
    """Return the text without line breaks, invisible characters and these separators. The empty text is "none"."""
    if not text:
        return NONE
    if text.lower() in RESERVED:
        return _code(text[0]) + text[1:]
    if SIMPLE.fullmatch(text):
        return text
    # Double quotes cannot contain the other two.
    special = separators + "'" if '"' in text or "\\" in text else separators
    if "%" in text:
        text = LIKE_ESCAPE.sub("%25", text)
    if not text.isprintable() or any(sign in text for sign in special):
        text = "".join([_code(sign) if sign in special or not sign.isprintable() else sign for sign in text])
    if text[0] in (" ", UNCHECKED):
        text = _code(text[0]) + text[1:]
    return text[:-1] + _code(" ") if text[-1] == " " else text


def unescaped(word: str) -> str:
    """Return the text that `escaped` wrote. Databases cannot store the character 0, so it is replaced."""
    if word.lower() == NONE:
        return ""
    return unquote(word).replace("\0", "\ufffd") if "%" in word else word


def quoted(word: str) -> str:
    """Return an escaped text with the quotes that it needs."""
    if WITHOUT_QUOTES.fullmatch(word):
        return word
    return f'"{word}"' if "'" in word else f"'{word}'"


def _code(sign: str) -> str:
    return "".join(f"%{byte:02X}" for byte in sign.encode(errors="replace"))
