"""The part of a form in which people confirm that it is them. `clusters.views.signin.password_error` checks it."""

from typing import Any

from django import template

from clusters.access import signin
from clusters.people import ways

register = template.Library()


@register.inclusion_tag("registration/confirm/fields.html", takes_context=True)
def confirm_identity(context: template.Context) -> dict[str, Any]:
    """Ask in the way in which the person signed in."""
    request = context["request"]
    other = ways.confirmation_of(signin.way_of(request))
    return {"request": request, "template": other.template if other else "registration/confirm/password.html"}
