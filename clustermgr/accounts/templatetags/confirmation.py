"""The parts of pages in which people prove who they are. The service `confirmation` checks what they enter."""

from typing import Any

from django import template
from django.utils import timezone

from clustermgr.accounts.domain.factor_rule import Deadline
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services import sso_methods
from clustermgr.accounts.services.factors import checks, passkeys, requirement, stored
from clustermgr.accounts.services.openid import sign_in_time
from clusters.access import signin

register = template.Library()


@register.inclusion_tag("accounts/confirm/fields.html", takes_context=True)
def confirm_identity(context: template.Context) -> dict[str, Any]:
    """Ask in the way in which the person signed in. People with a password can always use that instead."""
    request = context["request"]
    factor = request.session.get(signin.FACTOR)
    kinds = stored.kinds_of(request.user)
    if other := sso_methods.confirmation_of(signin.method_of(request)):
        own = {"has_app": stored.APP in kinds, "has_passkey": stored.PASSKEY in kinds}
        return {"request": request, "template": other.template, **own}
    if factor == checks.PASSKEY and stored.PASSKEY in kinds:
        name = "passkey"
    else:
        name = "code" if factor == checks.CODE and stored.APP in kinds else "password"
    return {"request": request, "template": f"accounts/confirm/{name}.html"}


@register.simple_tag(takes_context=True)
def provider_without_time(context: template.Context) -> OpenIdProvider | None:
    """Return the provider of this session if it cannot confirm that it is the person."""
    return sign_in_time.provider_without_time(context["request"])


@register.simple_tag(takes_context=True)
def opened_by_address(context: template.Context) -> bool:
    """Return whether passkeys cannot work, because the browser uses an IP address."""
    return passkeys.is_opened_by_address(context["request"])


@register.simple_tag(takes_context=True)
def factor_deadline(context: template.Context) -> Deadline | None:
    """Return until when the user must set up a second factor."""
    request = context["request"]
    return requirement.deadline(request.user, request.session, timezone.now())
