"""Caches rendered fragments by their template, value and language.

Rows and tree nodes appear on many pages, and few of them change at a time. Their templates use one immutable value
and nothing else, so the same value always gives the same HTML.
"""

from collections.abc import Hashable

from django.template.loader import render_to_string
from django.utils.safestring import SafeString
from django.utils.translation import get_language

from clusters.live.recent_html import RecentHtml

_FRAGMENTS = RecentHtml[SafeString](characters=4_000_000, length_of=len)


def render_cached(template: str, name: str, value: Hashable) -> SafeString:
    """Render the template in the active language. The template finds the value under `name`."""
    return _FRAGMENTS.get((template, name, value, get_language()), lambda: render_to_string(template, {name: value}))
