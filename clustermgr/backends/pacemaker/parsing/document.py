"""Parses the XML of Pacemaker's programs, and the numbers and times in it. The XML is untrusted and may come from other
versions.

Document type declarations are refused, so entities are never expanded. Missing or invalid attributes are None, which
means unknown.
"""

import re
from collections.abc import Iterator
from datetime import UTC, datetime
from xml.etree import ElementTree  # entities cannot occur: see _DECLARATION

from clusters.domain.messages import Message, say
from clusters.domain.text.original_texts import with_original
from clusters.domain.values.scores import INFINITY

Element = ElementTree.Element

_DECLARATION = re.compile(r"<!\s*(DOCTYPE|ENTITY)", re.IGNORECASE)
# crm_mon writes "Z" on a host in UTC, on others a space and an offset. New versions add fractions of a second.
_TIME = re.compile(r"([0-9]{4}-[0-9]{2}-[0-9]{2})[ T]([0-9:]{8}(?:\.[0-9]+)?) ?(Z|[+-][0-9]{2}:?[0-9]{2})")
# Up to version 2.1.4, Pacemaker writes each byte of a non-ASCII character as a negative octal number.
_ESCAPED_BYTES = re.compile(r"(?:\\37777777[67][0-7]{2})+")
MAX_DEPTH = 64  # a CIB is about ten levels deep
MAX_ID_LENGTH = 255  # longest id that can be stored


class UnreadableOutput(Exception):
    """The output of a program does not have the expected format."""

    def __init__(self, reason: str) -> None:
        self.message: Message = with_original(say("answer-unreadable", reason=reason), reason)
        super().__init__(reason)


def parse_xml(text: str, *roots: str) -> Element:
    """Return the root element, which must have one of these tags. Raises UnreadableOutput."""
    if _DECLARATION.search(text):
        raise UnreadableOutput("document type declaration")
    try:
        root_element = ElementTree.fromstring(decode_names(text.strip()))  # noqa: S314 nothing declares an entity, see above
    except (ElementTree.ParseError, ValueError) as error:
        raise UnreadableOutput(str(error)) from error
    if root_element.tag not in roots:
        raise UnreadableOutput(f"no <{roots[0]}>")
    if _deeper_than(root_element, MAX_DEPTH):
        raise UnreadableOutput("nested too deeply")
    return root_element


def decode_names(text: str) -> str:
    """Return the XML with the characters that old versions write as numbers."""
    return _ESCAPED_BYTES.sub(_decode_bytes, text) if "\\" in text else text


def _decode_bytes(escaped: re.Match[str]) -> str:
    codes = (int(part, 8) & 0xFF for part in escaped[0].split("\\")[1:])
    return bytes(codes).decode(errors="replace")


def _deeper_than(root_element: Element, limit: int) -> bool:
    """Return whether elements are nested more deeply than the limit, which would cause a RecursionError later."""
    level = [root_element]
    for _ in range(limit):
        level = [child for element in level for child in element]
        if not level:
            return False
    return True


def bool_attribute(element: Element, name: str) -> bool | None:
    """Return a boolean attribute, or None."""
    text = (element.get(name) or "").strip().lower()
    return parse_bool(text)


def parse_bool(text: str) -> bool | None:
    """Return the value of a boolean setting, in any spelling that Pacemaker accepts, or None."""
    value = text.lower()
    if value in ("true", "on", "yes", "y", "1"):
        return True
    return False if value in ("false", "off", "no", "n", "0") else None


def parse_number(text: str | None) -> int | None:
    """Return a whole number, or None. INFINITY is a million."""
    value = (text or "").strip().upper()
    if value in ("INFINITY", "+INFINITY"):
        return INFINITY
    if value == "-INFINITY":
        return -INFINITY
    return int(value) if re.fullmatch(r"[+-]?[0-9]{1,15}", value) else None


def parse_seconds(text: str | None) -> int | None:
    """Return an interval such as "10s", "2min" or "10" in seconds, or None. "PT1H" is not supported."""
    found = re.fullmatch(r"\s*([0-9]{1,9})\s*(ms|msec|s|sec|m|min|h|hr)?\s*", text or "", re.IGNORECASE)
    if not found:
        return None
    factor = {"ms": 0.001, "msec": 0.001, "m": 60, "min": 60, "h": 3600, "hr": 3600}.get((found[2] or "").lower(), 1)
    return int(int(found[1]) * factor)


def parse_time(text: str | None) -> datetime | None:
    """Return a time from crm_mon in UTC. None without a time zone, because that of the node is unknown."""
    found = _TIME.fullmatch((text or "").strip())
    try:
        return datetime.fromisoformat(found.expand(r"\1T\2\3")).astimezone(UTC) if found else None
    except ValueError, OverflowError:
        return None


def format_time(at: datetime) -> str:
    """Return a time in a format that all versions of Pacemaker read."""
    return f"{at.astimezone(UTC):%Y-%m-%d %H:%M:%S}Z"


def parse_epoch(text: str | None) -> datetime | None:
    """Return a time from the CIB, in seconds since 1970."""
    count = parse_number(text)
    return datetime.fromtimestamp(count, UTC) if count is not None and 0 < count < 1 << 33 else None


def children_with_id(parent: Element, tag: str, attribute: str = "id") -> Iterator[Element]:
    """Return the child elements with an id that can be stored."""
    for element in parent.findall(tag):
        if 0 < len(element.get(attribute) or "") <= MAX_ID_LENGTH:
            yield element
