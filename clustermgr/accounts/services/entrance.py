"""Finishes every sign-in, in whichever way the person was identified. allauth then asks for the second factor."""

from allauth.account.utils import perform_login
from django.conf import settings
from django.contrib.auth import SESSION_KEY, logout
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.http import url_has_allowed_host_and_scheme

from clusters.access import signin
from clusters.access.passwords import SESSION_BACKEND
from clusters.access.signin import SignInWay
from clusters.audit.refusals import record_refused_sign_in


def sign_in(
    request: HttpRequest, user: User, way: SignInWay, has_second_factor: bool = False, next_url: str = ""
) -> HttpResponse:
    """Return the redirect to `next_url`, to the second factor, or for a refused account to the sign-in page.

    Write into the session only after this call, because it ends the session of a user who is signed in.
    """
    if request.user.is_authenticated:
        logout(request)
    elif SESSION_KEY in request.session:  # of a disabled or deleted user: Django would empty it during the sign-in
        request.session.flush()
    if not signin.may_sign_in(user, way):
        record_refused_sign_in(user.username, f"the account is closed to the way {way}")
        return redirect(f"{reverse('login')}?closed=1")
    request.session.cycle_key()
    request.session[signin.WAY] = way.value
    request.session[signin.FACTOR] = way.value if has_second_factor else ""
    vars(user)["backend"] = SESSION_BACKEND
    response: HttpResponse = perform_login(request, user, redirect_url=own_path(next_url))
    return response


def remember_earlier_proof(request: HttpRequest, at: int | None) -> None:
    """Call this after a sign-in in which the person may have entered nothing. `at` is when they last did, if known."""
    now = int(timezone.now().timestamp())
    oldest = now - 2 * settings.PROOF_MINUTES * 60  # still too old on a computer whose clock is behind
    request.session[signin.PROVED_AT] = min(max(at or 0, oldest), now)


def own_path(url: str) -> str:
    """Return the address if it is a path of the console, else that of the start page."""
    return url if url.startswith("/") and url_has_allowed_host_and_scheme(url, allowed_hosts=None) else "/"
