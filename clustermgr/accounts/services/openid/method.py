"""OpenID providers on the sign-in page, and in forms that ask people to confirm that it is them."""

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.sso_methods import Button, Confirmation, SsoMethod
from clusters.access import signin


def _is_configured() -> bool:
    return OpenIdProvider.objects.filter(is_enabled=True).exists()


def _buttons() -> list[Button]:
    providers = OpenIdProvider.objects.filter(is_enabled=True).order_by("name", "pk")
    return [Button(provider.name, reverse("openid-sign-in", args=[provider.pk])) for provider in providers]


def _error(request: HttpRequest) -> str:
    return _("Confirm that it is you first.") if signin.is_password_entry_old(request) else ""


METHOD = SsoMethod(_is_configured, _buttons, Confirmation("accounts/openid/confirm_field.html", _error))
