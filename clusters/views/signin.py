"""The sign-in page, which limits attempts to guess passwords, and the page to change a password.

A browser that has signed in gets a cookie for a year. Attempts elsewhere with the same user name do not lock it out.
"""

import logging
from typing import Any
from uuid import uuid4

from django.conf import settings
from django.contrib.auth.forms import AuthenticationForm, PasswordChangeForm
from django.contrib.auth.models import User
from django.contrib.auth.password_validation import password_validators_help_texts
from django.contrib.auth.views import LoginView, PasswordChangeDoneView, PasswordChangeView, redirect_to_login
from django.core.exceptions import ValidationError
from django.core.signing import BadSignature
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils import timezone
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext
from django.views.decorators.http import require_safe

from clusters.access import failed_logins, programs, signin, throttle, token_lists, tokens
from clusters.access.throttle import Attempt, MustWait
from clusters.models import ApiToken
from clusters.people import ways
from clusters.views.frame import Crumb, render_denial, themes

log = logging.getLogger(__name__)

BROWSER_COOKIE = "known"
BROWSER_COOKIE_SECONDS = 365 * 24 * 3600
WAIT = "wait"
MAX_NAME_LENGTH = 150  # the longest name that an account can have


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


def password_error(request: HttpRequest) -> str:
    """Check the password of the request, and return what is wrong with it, or ""."""
    if other := ways.confirmation_of(signin.way_of(request)):
        return other.error(request)
    if not (password := request.POST.get("password", "")):
        return _("Enter your password again to confirm this action.")
    try:
        signin.check_password(request, password)
    except signin.WrongPassword:
        return _("The password is wrong.")
    except MustWait as wait:
        return wait_message(wait.seconds)
    return ""


class SignInForm(AuthenticationForm):
    """Name and password. After too many attempts, the form says how long to wait and ignores the password."""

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
        attempt = Attempt(name, signin.address_of(self.request), browser_id(self.request, name))
        try:
            throttle.count_attempt(attempt, timezone.now())
        except MustWait as wait:
            failed_logins.record(attempt, timezone.now())
            log.warning(
                "too many wrong passwords from %s: the next attempt is possible in %s s", attempt.address, wait.seconds
            )
            raise ValidationError(wait_message(wait.seconds), code=WAIT, params={"seconds": wait.seconds}) from wait
        try:
            cleaned: dict[str, Any] = super().clean()
        except ValidationError:
            failed_logins.record(attempt, timezone.now())
            raise
        throttle.forget_failures(attempt)
        return cleaned

    def confirm_login_allowed(self, user: User) -> None:
        """Refuse programs, also if an administrator has given them a password. Raises ValidationError."""
        super().confirm_login_allowed(user)
        if programs.is_program(user):
            raise self.get_invalid_login_error()


class SignIn(LoginView):
    """The sign-in page. Each sign-in also deletes expired sessions."""

    authentication_form = SignInForm

    def form_valid(self, form: AuthenticationForm) -> HttpResponse:
        """Sign in, and set the cookie of this browser."""
        response = super().form_valid(form)
        self.request.session.clear_expired()
        name = form.get_user().get_username()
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


class CheckedPasswordForm(PasswordChangeForm):
    """Changes a password. Attempts with the old one are limited, too, in case somebody else uses an open browser."""

    def __init__(self, *args: Any, request: HttpRequest, **options: Any) -> None:
        super().__init__(*args, **options)
        self._request = request

    def clean_old_password(self) -> str:
        """Raises ValidationError."""
        old = str(self.cleaned_data["old_password"])
        try:
            signin.check_password(self._request, old)
        except signin.WrongPassword as wrong:
            raise ValidationError(self.error_messages["password_incorrect"], code="password_incorrect") from wrong
        except MustWait as wait:
            raise ValidationError(wait_message(wait.seconds), code=WAIT) from wait
        return old


class ChangePassword(PasswordChangeView):
    """The page where users change their own password."""

    form_class = CheckedPasswordForm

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
    return {"crumbs": (Crumb(_("Clusters"), reverse("start")), own, Crumb(title)), "themes": themes()}


@require_safe
def admin_login(request: HttpRequest) -> HttpResponse | HttpResponseRedirect:
    """Redirect from the administration to the sign-in page, or say why a signed-in user has no access."""
    if not request.user.is_authenticated:
        return redirect_to_login(request.GET.get("next") or reverse("admin:index"))
    title = _("You do not have access to the administration pages")
    return render_denial(request, title, _("Ask an administrator of the console to give you the staff status."))


def browser_id(request: HttpRequest, name: str) -> str:
    """Return the id of a browser that has signed in with this name before, else ""."""
    try:
        cookie = request.get_signed_cookie(BROWSER_COOKIE, salt=BROWSER_COOKIE, max_age=BROWSER_COOKIE_SECONDS) or ""
    except (KeyError, BadSignature):
        return ""
    owner, _separator, browser = cookie.partition(":")
    return browser if owner == _digest(name) else ""


def _digest(name: str) -> str:
    return salted_hmac(BROWSER_COOKIE, name, algorithm="sha256").hexdigest()[:32]
