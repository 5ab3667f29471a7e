"""Which addresses of a cluster have a past, and how the links of a page keep its moment."""

import re
from datetime import datetime
from html import escape, unescape
from urllib.parse import urlsplit

from django.urls import Resolver404, resolve

from clusters.domain.times.moments import PARAMETER, with_moment, write_moment

LISTS = frozenset({"roles", "nodes", "storage", "networks", "events", "operations"})
PAGES = LISTS | {"cluster", "role", "node", "configuration", "quorum", "dependencies", "incident", "pools"}
PARTS = frozenset(
    {"branch", "selection", "menu", "menu-root", "node-matches", "list-sheet", "move-sheet", "pools-sheet"}
)
READINGS = frozenset(
    {"readings", "usage", "node-roles", "processors", "balancing", "overview-processors", "overview-load"}
)
"""Their `at` says which readings a page has, so the moment has another name."""
OF_READINGS = "moment"
OWN_MOMENT = ("copy", "compare", "timebar", "look-back")
"""The beginnings of the names of views that read the moment themselves."""

# Templates escape quotation marks in all other texts, so this finds only attributes.
# The address is searched for first, because a pattern with a fixed beginning is ten times as fast.
_ADDRESS = re.compile(r'="((?:/clusters/|\?)[^"]*)"')
_ATTRIBUTES = frozenset(
    "href action hx-get hx-post data-href data-acts data-sub data-branch data-readings data-then".split()
)
_HAS_MOMENT = re.compile(rf"[?;&]{PARAMETER}=")


def name_of(address: str) -> str:
    """Return the name of the view of an address, or ""."""
    try:
        return resolve(urlsplit(address).path).url_name or ""
    except (Resolver404, ValueError):
        return ""


def is_earlier_page(address: str) -> bool:
    """Return whether the address is that of a page of an earlier moment."""
    return bool(_HAS_MOMENT.search(address)) and name_of(address) in PAGES


def keep_moment(html: str, at: datetime, path: str) -> str:
    """Return the page at `path` with the moment in all addresses of clusters that have none.

    An address that directly follows the attribute `data-present` stays in the present.
    """
    parts = _ADDRESS.split(html)  # text and addresses in turn
    for place in range(1, len(parts), 2):
        words = parts[place - 1].rsplit(maxsplit=2)
        address = parts[place]
        if words and words[-1] in _ATTRIBUTES and words[-2:-1] != ["data-present"]:
            address = _with_moment(at, path, words[-1], address)
        parts[place] = f'="{address}"'
    return "".join(parts)


def _with_moment(at: datetime, path: str, attribute: str, address: str) -> str:
    # The filter of a list adds the moment from its form.
    is_filter = attribute == "hx-get" and address == path and name_of(path) in LISTS
    if is_filter or _HAS_MOMENT.search(address) or address.startswith("/clusters/add/"):
        return address
    if attribute == "data-readings":
        return f"{address}{'&amp;' if '?' in address else '?'}{OF_READINGS}={write_moment(at)}"
    return escape(with_moment(unescape(address), at))
