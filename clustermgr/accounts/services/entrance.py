"""Finishes every sign-in, in whichever way the person was identified. allauth then asks for the second factor."""

from django.conf import settings
from django.contrib.auth import SESSION_KEY, login, logout
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.http import url_has_allowed_host_and_scheme

from clustermgr.accounts.services.account_adapter import welcome
from clustermgr.accounts.services.factors import stage, stored
from clusters.access import signin
from clusters.access.passwords import SESSION_BACKEND
from clusters.access.signin import SignInMethod
from clusters.audit.refusals import record_refused_sign_in


def sign_in(
    request: HttpRequest, user: User, method: SignInMethod, has_second_factor: bool = False, next_url: str = ""
) -> HttpResponse:
    """Return the redirect to `next_url`, to the second factor, or for a refused account to the sign-in page.

    Write into the session only after this call, because it ends the session of a user who is signed in.
    """
    if request.user.is_authenticated:
        logout(request)
    elif SESSION_KEY in request.session:  # of a disabled or deleted user: Django would empty it during the sign-in
        request.session.flush()
    if not signin.may_sign_in(user, method):
        record_refused_sign_in(user.username, f"the account is closed to the way {method}")
        return redirect(f"{reverse('login')}?closed=1")
    needs_factor = stored.must_be_asked(user, has_second_factor)
    if needs_factor and stage.allauth_difference():
        return _refuse_without_factor(user)
    request.session.cycle_key()
    request.session[signin.METHOD] = method.value
    request.session[signin.FACTOR] = method.value if has_second_factor else ""
    vars(user)["backend"] = SESSION_BACKEND
    if stage.allauth_difference():
        login(request, user)
        return redirect(welcome(request, user, own_path(next_url)))
    response = stage.begin(request, user, own_path(next_url))
    if needs_factor and SESSION_KEY in request.session:  # no check at the start can foresee every change of allauth
        logout(request)
        return _refuse_without_factor(user)
    return response


def _refuse_without_factor(user: User) -> HttpResponse:
    record_refused_sign_in(user.username, "the installed django-allauth cannot ask for the second factor")
    return redirect(f"{reverse('login')}?no_factor=1")


def remember_earlier_proof(request: HttpRequest, at: int | None) -> None:
    """Call this after a sign-in in which the person may have entered nothing. `at` is when they last did, if known."""
    now = int(timezone.now().timestamp())
    oldest = now - 2 * settings.PROOF_MINUTES * 60  # still too old on a computer whose clock is behind
    request.session[signin.PROVED_AT] = min(max(at or 0, oldest), now)


def own_path(url: str) -> str:
    """Return the address if it is a path of the console, else that of the start page."""
    return url if url.startswith("/") and url_has_allowed_host_and_scheme(url, allowed_hosts=None) else "/"
