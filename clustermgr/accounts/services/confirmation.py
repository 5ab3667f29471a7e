"""Checks what people enter to confirm that it is them. The tag `confirm_identity` shows the fields."""

from django.contrib.auth.models import User
from django.core.exceptions import ValidationError
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.services import sso_methods
from clustermgr.accounts.services.factors import checks
from clusters.access import passwords, signin
from clusters.access.company_accounts import SourceUnavailable
from clusters.access.throttle import MustWait
from clusters.audit.refusals import record_refused_sign_in
from clusters.credentials.keyring import UnreadableSecret


@sensitive_variables()
def confirmation_error(request: HttpRequest) -> str:
    """Check the password, the code or the other confirmation of the request, and return what is wrong, or ""."""
    assert isinstance(request.user, User)
    if code := request.POST.get("confirmation_code", "").strip():
        factor, error = check_code(request, request.user, code)
        if factor:
            signin.remember_confirmation(request, factor)
        return error
    if other := sso_methods.confirmation_of(signin.method_of(request)):
        return other.error(request)
    if not (password := request.POST.get("password", "")):
        has_choice = bool(request.session.get(signin.FACTOR))
        return (
            _("Confirm that it is you first.") if has_choice else _("Enter your password again to confirm this action.")
        )
    try:
        passwords.confirm(request, password)
    except passwords.WrongPassword:
        return _("The password is wrong.")
    except MustWait as wait:
        return wait_message(wait.seconds)
    except SourceUnavailable as unavailable:
        return str(unavailable)
    except ValidationError as refusal:
        return refusal.messages[0]
    return ""


@sensitive_variables()
def check_code(request: HttpRequest, user: User, code: str) -> tuple[str, str]:
    """Return the kind of the code if it is right, else "" and what is wrong."""
    if not code.strip():
        return "", _("Enter the code")
    try:
        return checks.check_code(request, user, code), ""
    except checks.WrongCode:
        record_refused_sign_in(user.username, "wrong code")
        return "", _("The code is wrong, or it was used before.")
    except MustWait as wait:
        record_refused_sign_in(user.username, "too many wrong codes")
        text = ngettext(
            "Too many wrong codes. Try again in %(count)s second, or use a recovery code.",
            "Too many wrong codes. Try again in %(count)s seconds, or use a recovery code.",
            wait.seconds,
        )
        return "", text % {"count": wait.seconds}
    except UnreadableSecret:
        return "", _("The console cannot check codes, because its encryption key is missing. Use a recovery code.")


def wait_message(seconds: int) -> str:
    """Return the message that says when the next attempt is possible."""
    if seconds < 120:
        text = ngettext(
            "Too many wrong passwords. Try again in %(count)s second.",
            "Too many wrong passwords. Try again in %(count)s seconds.",
            seconds,
        )
        return text % {"count": seconds}
    return _("Too many wrong passwords. Try again in %(count)s minutes.") % {"count": -(-seconds // 60)}
