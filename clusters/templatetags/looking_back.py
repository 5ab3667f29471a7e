"""Tags for pages of an earlier moment."""

from datetime import datetime

from django import template
from django.template.context import Context

from clusters.domain.keys import Key
from clusters.domain.times.moments import with_moment, write_moment
from clusters.presenters.pages.earlier_moment import Absence, absence

register = template.Library()
register.filter("moment_parameter", write_moment)


@register.filter
def at_moment(url: str, at: datetime) -> str:
    """Return the URL with this moment."""
    return with_moment(url, at)


@register.filter
def in_present(url: str) -> str:
    """Return the URL without a moment."""
    return with_moment(url, None)


@register.simple_tag(takes_context=True)
def why_absent(context: Context) -> Absence | None:
    """Return why the object of the page is missing at its moment."""
    request = context["request"]
    ids = [context["selected"]] if context.get("selected") else request.GET.getlist("sel")
    kind = request.GET.get("kind") or context.get("selects") or context.get("kind")
    return absence(context["cluster"], context["moment"], Key(kind, ids[0])) if kind and len(ids) == 1 else None
