"""Checks passwords, and counts the wrong ones. Local accounts come before the directory."""

from django.contrib.auth import HASH_SESSION_KEY, authenticate
from django.contrib.auth.models import User
from django.core.exceptions import ValidationError
from django.http import HttpRequest
from django.utils import timezone
from django.views.decorators.debug import sensitive_variables

from clusters.access import company_accounts, failed_logins, signin, throttle
from clusters.access.company_accounts import SourceUnavailable
from clusters.access.signin import SignInMethod
from clusters.access.throttle import MustWait, SignInAttempt

SESSION_BACKEND = "django.contrib.auth.backends.ModelBackend"  # checks local passwords, and reads users of sessions


class WrongPassword(Exception):
    """Name and password do not belong to an account that may sign in with them."""


@sensitive_variables()
def identify(request: HttpRequest, attempt: SignInAttempt, password: str) -> tuple[User, SignInMethod]:
    """Return the user with this name and password.

    Raises WrongPassword, MustWait, SourceUnavailable, and ValidationError if a directory refuses a right password.
    """
    try:
        throttle.count_attempt(attempt, timezone.now())
        found = _authenticate(request, attempt, password)
    except MustWait, WrongPassword:
        failed_logins.record(attempt, timezone.now())
        raise
    throttle.forget_failures(attempt)
    return found


@sensitive_variables()
def confirm(request: HttpRequest, password: str) -> None:
    """Check the password of the signed-in user and remember the time. Raises as `identify`.

    Attempts are counted for this session only, so that somebody who guesses elsewhere does not block the user.
    """
    attempt = SignInAttempt(
        request.user.get_username(), signin.client_ip(request), f"session {request.session.session_key}"
    )
    user, _method = identify(request, attempt, password)
    if user != request.user:
        raise WrongPassword
    # Django replaces a hash that has too few iterations. That must not end the session that has just proved itself.
    request.session[HASH_SESSION_KEY] = user.get_session_auth_hash()
    signin.remember_confirmation(request)


@sensitive_variables()
def _authenticate(request: HttpRequest, attempt: SignInAttempt, password: str) -> tuple[User, SignInMethod]:
    try:
        user = authenticate(request, username=attempt.name, password=password)
    except SourceUnavailable:
        # A local password was checked and was wrong: otherwise it could be guessed without limit meanwhile.
        named = User.objects.filter(username=attempt.name).first()
        if named and company_accounts.is_local(named):
            failed_logins.record(attempt, timezone.now())
        else:
            throttle.take_back(attempt)
        raise
    except ValidationError:
        throttle.take_back(attempt)
        raise
    method = SignInMethod.PASSWORD if getattr(user, "backend", "") == SESSION_BACKEND else SignInMethod.DIRECTORY
    if not isinstance(user, User) or not signin.may_sign_in(user, method):
        raise WrongPassword
    return user, method
