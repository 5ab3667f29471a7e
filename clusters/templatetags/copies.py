"""The band at the top of each page of a copy."""

from typing import Any

from django import template

from clusters.access import permissions
from clusters.presenters.pages.copy_origin import origin_of

register = template.Library()


@register.inclusion_tag("rehearsals/copies/band.html", takes_context=True)
def copy_band(context: template.Context) -> dict[str, Any]:
    """Say which cluster was copied, and when."""
    cluster = context["cluster"]
    user = context["user"]
    origin = origin_of(cluster, permissions.audience(user))
    return {"cluster": cluster, "origin": origin, "may_delete": permissions.may_configure(user)}
