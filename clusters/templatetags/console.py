"""Template tags for icons, states and times.

They are tags instead of includes, because a list of 200 rows uses a thousand of them. `format_html` escapes every
argument, because names of objects are among them.
"""

import re
from collections.abc import Hashable, Iterable, Sequence
from datetime import datetime
from typing import Any

from django import template
from django.http import HttpRequest
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from clusters.live.fragment_cache import render_cached
from clusters.presenters.moment_urls import record_url
from clusters.presenters.pages.lasting_pages import LASTING, lasting_paths
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.states import StateMark

register = template.Library()

_AGES = ("age", "brief", "wall-age", "left")

MAX_UNBROKEN = 24  # letters: more would not fit on a phone
_ICON = '<svg class="icon" aria-hidden="true"><use href="#i-{}"/></svg>'
_SHAPE = '<svg class="shape" aria-hidden="true"><use href="#s-{}"/></svg>'


@register.simple_tag
def icon(name: str) -> SafeString:
    """Draw an icon of the sprite. It is decorative, so use it beside a text or with an aria-label."""
    return format_html(_ICON, name)


@register.simple_tag
def shape(name: str) -> SafeString:
    """Draw the shape of a state."""
    return format_html(_SHAPE, name)


@register.simple_tag
def state(mark: StateMark, solid: str = "") -> SafeString:
    """Draw a state: shape, text and colour."""
    classes = f"state tone-{mark.tone} {solid}".strip()
    return format_html(
        '<span class="{}">' + _SHAPE + '<span class="word">{}</span></span>', classes, mark.shape, mark.word
    )


@register.simple_tag
def moment(at: datetime | None, show: str = "clock") -> SafeString:
    """Draw a time. The browser shows it in the time zone of the user, or as an age.

    "clock" and "both" contain the day if it is not today, "day" only the day, "date" the day with the year.
    "wall", "wall-age", "day" and "date" are times of the console. All others are those of the cluster, such as
    "cluster-date", and are marked while the clocks differ.
    """
    if at is None:
        return format_html("{}", _("never"))
    # An age needs the browser's clock: a date in its place would read "checked 2026-01-05 12:00:00 ago".
    text = "…" if show in _AGES else f"{at:%Y-%m-%d %H:%M:%S}"
    return format_html('<time datetime="{}" data-show="{}">{}</time>', at.isoformat(), show, text)


@register.simple_tag
def moment_link(slug: str, at: datetime, show: str = "clock", in_grid: bool = False) -> SafeString:
    """Draw a time that leads to this moment of the cluster; without a slug, only the time.

    A grid has one tab stop. Its users find the same link in the details of the row.
    """
    if not slug:
        return moment(at, show)
    link = '<a class="to-moment" href="{}" tabindex="-1">{}</a>' if in_grid else '<a class="to-moment" href="{}">{}</a>'
    return format_html(link, record_url(slug, at, show == "wall"), moment(at, show))


@register.simple_tag
def moment_url(slug: str, at: datetime) -> str:
    """Return the URL of this time of the cluster."""
    return record_url(slug, at)


@register.simple_tag
def lasting_pages(request: HttpRequest) -> str:
    """Name the pages that share the frame, if this is one of them."""
    if request.resolver_match is None or request.resolver_match.view_name not in LASTING:
        return ""
    return format_html('<meta name="lasting-pages" content="{}">', " ".join(lasting_paths()))


@register.simple_tag
def include_cached(path: str, name: str, value: Hashable) -> SafeString:
    """Render another template that depends only on this value. It is cached, so it is faster than an include."""
    return render_cached(path, name, value)


register.filter(shown_zone)


@register.filter
def words(text: str) -> list[str]:
    """Return the words of a text."""
    return text.split()


@register.filter
def unbroken(text: str) -> SafeString:
    """Keep the short parts of an enumeration on one line each, such as "CSV-PROD-02" and "System 80 GB"."""
    parts = re.split(r"(?<=,) ", str(text))
    part_template = '<span class="unbroken">{}</span>' if len(parts) > 1 else "{}"
    templates = (part_template if len(part) <= MAX_UNBROKEN else "{}" for part in parts)
    return format_html(" ".join(templates), *parts)


@register.filter
def initials(name: str) -> str:
    """Return at most two initials of a name."""
    parts = [part for part in name.replace(".", " ").replace("_", " ").split() if part]
    return "".join(part[0] for part in parts[:2]).upper() or "?"


@register.filter
def yesno_is(value: object, wanted: object) -> str:
    """Return "true" or "false" for ARIA attributes."""
    return "true" if value == wanted else "false"


@register.filter
def contains(values: Iterable[object], wanted: object) -> bool:
    """Return whether the value is among the values."""
    return wanted in values


@register.filter
def above(crumbs: Sequence[Any]) -> Any:
    """Return the nearest parent page; None if there is none."""
    return next((crumb for crumb in reversed(crumbs[:-1]) if crumb.href), None)


@register.filter
def nth(values: Sequence[object], place: int) -> object:
    """Return the value at this position; "" if there is none."""
    return values[place] if place < len(values) else ""


@register.filter
def half(number: int) -> int:
    """Return half of a whole number."""
    return number // 2
