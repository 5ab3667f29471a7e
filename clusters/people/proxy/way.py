"""The proxy as a way to sign in: its button, and how its people confirm dangerous actions."""

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.access import signin
from clusters.people.proxy.headers import proxy_settings
from clusters.people.ways import Button, CompanyWay, Confirmation


def _confirmation_error(request: HttpRequest) -> str:
    """Ask for the user name. This prevents slips only: the console cannot make the proxy ask for a password."""
    if request.POST.get("own_name", "").strip().casefold() != request.user.get_username().casefold():
        return _("Type your user name to confirm this action.")
    signin.remember_confirmation(request)
    return ""


WAY = CompanyWay(
    lambda: bool(proxy_settings().networks),
    lambda: [Button(_("your company account"), reverse("proxy-sign-in"))],
    Confirmation("registration/confirm/proxy.html", _confirmation_error),
)
