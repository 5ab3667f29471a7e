"""The names of groups and accounts, as people type them."""

import re

from clusters.contract.backend import Refused
from clusters.domain.messages import say

PART = r'[^"/\\\[\]:;|=,+*?<>]{1,256}'  # Windows allows none of these characters in names
NAME = re.compile(rf"({PART})[\\/]+({PART})")


def parse_group(text: str) -> str:
    r"""Return the name in the form DOMAIN\name. Raises Refused."""
    found = NAME.fullmatch(text.strip())
    parts = [part.strip() for part in found.groups()] if found else [""]
    if not all(part and part.isprintable() for part in parts):
        raise Refused(say("endpoint-name-invalid", name=text))
    return "\\".join(parts)


def parse_service_account(text: str) -> str:
    """Return the name of a group managed service account without its "$", which PowerShell appends. Raises Refused."""
    return parse_group(text.strip().removesuffix("$"))
