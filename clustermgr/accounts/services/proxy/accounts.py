"""Signs in the person whom the proxy names, and keeps the account as the proxy describes it."""

import json
from hashlib import sha256

from django.contrib.auth import SESSION_KEY
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from clustermgr.accounts.domain.proxy_sign_in import ProxyPerson
from clustermgr.accounts.services import entrance
from clustermgr.accounts.services.factors import stored
from clustermgr.accounts.services.proxy.headers import NAME, proxy_settings
from clusters.access import company_accounts, signin
from clusters.access.signin import SignInMethod
from clusters.audit.refusals import record_refused_sign_in

SOURCE = "proxy"
DETAILS = "proxy_details"  # in sessions: a digest of the mail address and the groups that were last applied


def sign_in(request: HttpRequest, person: ProxyPerson, next_url: str) -> HttpResponse:
    """Return the redirect to `next_url` or to the second factor, or the page that says why the person is refused."""
    user = _admitted(person)
    if user is None:
        return refusal(request, person)
    response = entrance.sign_in(request, user, SignInMethod.PROXY, proxy_settings().has_second_factor, next_url)
    request.session.update({NAME: person.name, DETAILS: _digest(person)})
    if SESSION_KEY in request.session and stored.factors_of(user).exists():
        entrance.remember_earlier_proof(request, None)  # otherwise, signing out and in again would replace the factor
    request.session.clear_expired()
    return response


def follow_changes(request: HttpRequest, person: ProxyPerson) -> bool:
    """Apply changed groups to the signed-in person. Return whether the person still has access."""
    if request.session.get(DETAILS) == _digest(person):
        return True
    user = _admitted(person)
    if user is None or user.pk != request.user.pk:
        return False
    request.user = user
    request.session[DETAILS] = _digest(person)
    return True


def refusal(request: HttpRequest, person: ProxyPerson) -> HttpResponse:
    """Return the page for a person without access. It does not say whether the account is disabled."""
    return render(request, "accounts/proxy/refused.html", {"person": person}, status=403)


def _admitted(person: ProxyPerson) -> User | None:
    try:
        user = company_accounts.admit(SOURCE, person.name, person.name, person.email, person.groups, timezone.now())
    except company_accounts.NoMappedGroup:
        record_refused_sign_in(person.name, "none of the groups from the proxy is mapped")
        return None
    if not signin.may_sign_in(user, SignInMethod.PROXY):
        record_refused_sign_in(user.username, "the account is disabled")
        return None
    return user


def _digest(person: ProxyPerson) -> str:
    return sha256(json.dumps([person.email, person.groups]).encode()).hexdigest()
