"""The sign-in page, which limits attempts to guess passwords, and the page to change a password.

A browser that has signed in gets a cookie for a year. Attempts elsewhere with the same user name do not lock it out.
"""

import logging
from typing import Any
from uuid import uuid4

from django.conf import settings
from django.contrib.auth.forms import AuthenticationForm, PasswordChangeForm
from django.contrib.auth.password_validation import password_validators_help_texts
from django.contrib.auth.views import LoginView, PasswordChangeDoneView, PasswordChangeView, redirect_to_login
from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.core.signing import BadSignature
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.urls import reverse
from django.utils import timezone
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.http import require_safe

from clustermgr.accounts.domain.directories import DirectoryKind
from clustermgr.accounts.services import entrance, sso_methods
from clustermgr.accounts.services.confirmation import wait_message
from clustermgr.accounts.services.directory import configuration
from clustermgr.accounts.services.directory.backend import record_unidentified
from clustermgr.accounts.services.factors import passkeys
from clusters.access import company_accounts, passwords, signin, token_lists, tokens
from clusters.access.company_accounts import SourceUnavailable
from clusters.access.signin import SignInMethod
from clusters.access.throttle import MustWait, SignInAttempt
from clusters.models import ApiToken
from clusters.views.content_policy import allow_also
from clusters.views.frame import Crumb, render_denial, themes

log = logging.getLogger(__name__)

BROWSER_COOKIE = "known"
BROWSER_COOKIE_SECONDS = 365 * 24 * 3600
WAIT = "wait"
UNAVAILABLE = "unavailable"
MAX_NAME_LENGTH = 150  # the longest name that an account can have


class SignInForm(AuthenticationForm):
    """Name and password. After too many attempts, the form says how long to wait and ignores the password."""

    way: SignInMethod
    # The same text for both, so that it does not reveal which accounts are disabled.
    error_messages = dict.fromkeys(
        ("invalid_login", "inactive"), lazy("Wrong user name or password, or this account is disabled.")
    )

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        # The page repeats the name, and rendering a very long one would take seconds.
        if self.is_bound and len(name := self.data.get("username", "")) > MAX_NAME_LENGTH:
            self.data = {"username": name[:MAX_NAME_LENGTH], "password": self.data.get("password", "")}

    def clean(self) -> dict[str, Any]:
        """Raises ValidationError."""
        name = self.cleaned_data.get("username", "")
        if not name or not self.cleaned_data.get("password") or self.request is None:
            raise self.get_invalid_login_error()
        attempt = SignInAttempt(name, signin.client_ip(self.request), browser_id(self.request, name))
        try:
            self.user_cache, self.way = passwords.identify(self.request, attempt, self.cleaned_data["password"])
        except passwords.WrongPassword as wrong:
            raise self.get_invalid_login_error() from wrong
        except SourceUnavailable as unavailable:
            raise ValidationError(str(unavailable), code=UNAVAILABLE) from unavailable
        except MustWait as wait:
            record_unidentified(name, "too many wrong passwords")
            log.warning(
                "too many wrong passwords from %s: the next attempt is possible in %s s", attempt.address, wait.seconds
            )
            raise ValidationError(wait_message(wait.seconds), code=WAIT, params={"seconds": wait.seconds}) from wait
        return self.cleaned_data


class SignIn(LoginView):
    """The sign-in page: company accounts first, then passkeys, then name and password."""

    authentication_form = SignInForm

    def render_to_response(self, context: dict[str, Any], **options: Any) -> HttpResponse:
        """Add the other ways. Browsers follow the redirect to a provider only if this page allows it."""
        company = sso_methods.configured()
        buttons = [button for method in company.values() for button in method.buttons()]
        context |= {
            "buttons": buttons,
            "has_directory": SignInMethod.DIRECTORY in company,
            "names_restrictions": _names_restrictions(context["form"]),
            "offers_passkey": passkeys.any_for_sign_in(),
            "asks_password": not buttons or context["form"].is_bound or "local" in self.request.GET,
        }
        origins = sorted({origin for button in buttons for origin in button.origins})
        return allow_also(super().render_to_response(context, **options), "form-action", *origins)

    def form_valid(self, form: AuthenticationForm) -> HttpResponse:
        """Sign in or ask for the second factor, and set the cookie of this browser."""
        assert isinstance(form, SignInForm)
        response = entrance.sign_in(self.request, form.get_user(), form.way, next_url=self.get_redirect_url())
        name = form.cleaned_data["username"]
        response.set_signed_cookie(
            BROWSER_COOKIE,
            # A digest, because cookies are readable in the browser, and an id of this browser.
            f"{_digest(name)}:{uuid4().hex}",
            salt=BROWSER_COOKIE,
            max_age=BROWSER_COOKIE_SECONDS,
            path=reverse("login"),
            secure=bool(settings.SESSION_COOKIE_SECURE),
            httponly=True,
            samesite="Lax",
        )
        return response

    def form_invalid(self, form: AuthenticationForm) -> HttpResponse:
        """Show the form again. The status and header tell programs how long to wait."""
        response = super().form_invalid(form)
        for error in form.non_field_errors().as_data():
            if error.code == WAIT and error.params:
                response.status_code, response["Retry-After"] = 429, str(error.params["seconds"])
        return response


def _names_restrictions(form: AuthenticationForm) -> bool:
    """Whether to say what else a domain refuses. Every refused name gets this hint, so it reveals no account."""
    directory = configuration.current() if form.has_error(NON_FIELD_ERRORS, "invalid_login") else None
    return directory is not None and directory.kind == DirectoryKind.ACTIVE_DIRECTORY


class CheckedPasswordForm(PasswordChangeForm):
    """Changes a password. Attempts with the old one are limited, too, in case somebody else uses an open browser."""

    def __init__(self, *args: Any, request: HttpRequest, **options: Any) -> None:
        super().__init__(*args, **options)
        self._request = request

    def clean_old_password(self) -> str:
        """Raises ValidationError."""
        old = str(self.cleaned_data["old_password"])
        try:
            passwords.confirm(self._request, old)
        except passwords.WrongPassword as wrong:
            raise ValidationError(self.error_messages["password_incorrect"], code="password_incorrect") from wrong
        except MustWait as wait:
            raise ValidationError(wait_message(wait.seconds), code=WAIT) from wait
        except SourceUnavailable as unavailable:  # asked only after the local password was wrong
            raise ValidationError(self.error_messages["password_incorrect"], code="password_incorrect") from unavailable
        return old


class ChangePassword(PasswordChangeView):
    """The page where users change their own password."""

    form_class = CheckedPasswordForm

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Refuse company accounts, which have no password here."""
        if company_accounts.is_local(request.user):
            return super().dispatch(request, *args, **kwargs)
        text = _("You sign in with single sign-on. Change your password where your company manages it.")
        return render_denial(request, _("Your account has no password in the console"), text, status=404)

    def get_form_kwargs(self) -> dict[str, Any]:
        """Pass the request to the form, which counts the attempts."""
        return {**super().get_form_kwargs(), "request": self.request}

    def get_context_data(self, **context: Any) -> dict[str, Any]:
        """Show the rules for passwords, and the number of tokens."""
        own = {"rules": password_validators_help_texts(), "token_count": _tokens_of(self.request).count()}
        return {**super().get_context_data(**context), **_page_context(_("Change password")), **own}

    def form_valid(self, form: PasswordChangeForm) -> HttpResponse:
        """End the user's tokens only on request, because a routine change must not stop scripts."""
        for token in _tokens_of(self.request) if "end_tokens" in self.request.POST else ():
            tokens.end(token, timezone.now())
        return super().form_valid(form)


class PasswordChanged(PasswordChangeDoneView):
    """The page after the password was changed."""

    def get_context_data(self, **context: Any) -> dict[str, Any]:
        """Add what all pages need, and the number of tokens that still work."""
        count = _tokens_of(self.request).count()
        return {**super().get_context_data(**context), **_page_context(_("Password changed")), "token_count": count}


def _tokens_of(request: HttpRequest) -> QuerySet[ApiToken]:
    return token_lists.valid(timezone.now()).filter(owner=request.user.pk)


def _page_context(title: str) -> dict[str, Any]:
    own = Crumb(_("My sessions"), reverse("sessions"))
    return {"crumbs": (own, Crumb(title)), "themes": themes()}


@require_safe
def admin_login(request: HttpRequest) -> HttpResponse | HttpResponseRedirect:
    """Redirect from the administration to the sign-in page, or say why a signed-in user has no access."""
    if not request.user.is_authenticated:
        return redirect_to_login(request.GET.get("next") or reverse("admin:index"))
    title = _("You do not have access to the Django admin")
    text = _("Ask an administrator of the console to give you the staff status. Bulk edits need no further right.")
    return render_denial(request, title, text)


def browser_id(request: HttpRequest, name: str) -> str:
    """Return the id of a browser that has signed in with this name before, else ""."""
    try:
        cookie = request.get_signed_cookie(BROWSER_COOKIE, salt=BROWSER_COOKIE, max_age=BROWSER_COOKIE_SECONDS) or ""
    except KeyError, BadSignature:
        return ""
    owner, _separator, browser = cookie.partition(":")
    return browser if owner == _digest(name) else ""


def _digest(name: str) -> str:
    return salted_hmac(BROWSER_COOKIE, name, algorithm="sha256").hexdigest()[:32]
