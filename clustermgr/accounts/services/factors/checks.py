"""Checks an entered code, at the sign-in and when an action is confirmed."""

from django.contrib.auth.models import User
from django.http import HttpRequest
from django.utils import timezone
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.services.factors import codes, recovery
from clusters.access import failed_logins, signin, throttle
from clusters.access.throttle import SignInAttempt

# Stored in sessions.
CODE = "code"
RECOVERY_CODE = "recovery code"
PASSKEY = "passkey"


class WrongCode(Exception):
    """The code is wrong, or was used before."""


@sensitive_variables()
def check_code(request: HttpRequest, user: User, code: str) -> str:
    """Return CODE or RECOVERY_CODE. Raises WrongCode, MustWait, UnreadableSecret.

    Wrong codes are counted for the account, so that neither another address nor a new sign-in gives more attempts.
    Confirmations have a counter of their own, so that somebody who knows the password cannot block them.
    """
    now = timezone.now()
    purpose = "confirmation" if request.user.is_authenticated else "sign-in"
    attempt = SignInAttempt(user.username, signin.client_ip(request), f"code for {purpose} of {user.pk}")
    is_recovery = recovery.has_length(code)
    if not is_recovery:
        throttle.count_attempt(attempt, now)
    if not (recovery.use if is_recovery else codes.use)(user, code, now):
        failed_logins.record(attempt, now)
        raise WrongCode
    throttle.forget_failures(attempt)
    return RECOVERY_CODE if is_recovery else CODE
