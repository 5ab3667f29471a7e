"""Which URLs of a cluster have a past, and how the links of a page keep its moment."""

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
# The URL is searched for first, because a pattern with a fixed beginning is ten times as fast.
_URL = re.compile(r'="((?:/clusters/|\?)[^"]*)"')
_ATTRIBUTES = frozenset(
    "href action hx-get hx-post data-href data-acts data-sub data-branch data-readings data-then".split()
)
_HAS_MOMENT = re.compile(rf"[?;&]{PARAMETER}=")


def name_of(url: str) -> str:
    """Return the name of the view of a URL, or ""."""
    try:
        return resolve(urlsplit(url).path).url_name or ""
    except Resolver404, ValueError:
        return ""


def is_earlier_page(url: str) -> bool:
    """Return whether the URL is that of a page of an earlier moment."""
    return bool(_HAS_MOMENT.search(url)) and name_of(url) in PAGES


def keep_moment(html: str, at: datetime, path: str) -> str:
    """Return the page at `path` with the moment in all URLs of clusters that have none.

    A URL that directly follows the attribute `data-present` stays in the present.
    """
    parts = _URL.split(html)  # text and URLs in turn
    for place in range(1, len(parts), 2):
        words = parts[place - 1].rsplit(maxsplit=2)
        url = parts[place]
        if words and words[-1] in _ATTRIBUTES and words[-2:-1] != ["data-present"]:
            url = _with_moment(at, path, words[-1], url)
        parts[place] = f'="{url}"'
    return "".join(parts)


def _with_moment(at: datetime, path: str, attribute: str, url: str) -> str:
    # The filter of a list adds the moment from its form.
    is_filter = attribute == "hx-get" and url == path and name_of(path) in LISTS
    if is_filter or _HAS_MOMENT.search(url) or url.startswith("/clusters/add/"):
        return url
    if attribute == "data-readings":
        return f"{url}{'&amp;' if '?' in url else '?'}{OF_READINGS}={write_moment(at)}"
    return escape(with_moment(unescape(url), at))
