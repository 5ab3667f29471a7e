"""Compares the groups of a company's sign-in service, and chooses user names for its people."""

import re
import unicodedata
from collections.abc import Iterator
from itertools import count

DIRECTORY_PREFIX = "directory-"
MAX_NAME_LENGTH = 140  # leaves room for a number
GUID = re.compile(r"\{?([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\}?", re.IGNORECASE)
NAME_PART = re.compile(r"(?:\\.|[^,\\])+")
ESCAPED = re.compile(rb"\\([0-9a-fA-F]{2}|.)")


def comparable_group(source: str, identifier: str) -> str:
    """Return the form in which two spellings of one group are equal.

    Only directories ignore case: at an OpenID provider, "Admins" and "admins" can be two groups.
    """
    identifier = identifier.strip()
    if guid := GUID.fullmatch(identifier):
        return guid[1].lower()
    if source.startswith(DIRECTORY_PREFIX):
        return ",".join(_comparable_part(part) for part in NAME_PART.findall(identifier))
    return identifier


def _comparable_part(part: str) -> str:
    """Return one part of a distinguished name. Servers write a comma in a value as `\\,` or as `\\2C`."""
    attribute, equals, value = part.partition("=")
    escaped = _unescaped(value).replace("\\", "\\\\").replace(",", "\\,")
    return f"{attribute.strip()}{equals}{escaped}".lower()


def first_value(distinguished_name: str) -> str:
    """Return "Operators" for "CN=Operators,DC=example,DC=org"."""
    return _unescaped(NAME_PART.findall(distinguished_name)[0].partition("=")[2])


def _unescaped(value: str) -> str:
    plain = ESCAPED.sub(
        lambda match: bytes.fromhex(match[1].decode()) if match[1][1:] else match[1], value.strip().encode()
    )
    return plain.decode(errors="replace")


def user_names(wanted: str) -> Iterator[str]:
    """Return user names to try in turn: "anna", "anna-2" and so on."""
    plain = unicodedata.normalize("NFKC", wanted).strip()
    name = re.sub(r"[^\w.@+-]+", "-", plain).strip("-")[:MAX_NAME_LENGTH] or "user"
    yield name
    yield from (f"{name}-{number}" for number in count(2))
