"""Checks each request and websocket against the name that the proxy passes.

The API, `/health/` and static files are answered before this, because they know no sessions.
"""

import logging
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qs, urlsplit

from django.contrib.auth import SESSION_KEY, logout
from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse

from clustermgr.accounts.domain.proxy_sign_in import Flaw, ProxyPerson
from clustermgr.accounts.services.proxy import accounts, headers
from clusters.access.signin import METHOD, SignInMethod

log = logging.getLogger(__name__)

Respond = Callable[[HttpRequest], HttpResponseBase]


def follow_proxy(respond: Respond) -> Respond:
    """Middleware: refuse requests from the proxy without a name, end sessions of others, and sign the person in."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        named = headers.named_in_request(request)
        if isinstance(named, Flaw):
            return _without_name(request, named, respond)
        if not headers.fits(request.session, named):
            _end_session(request)
        return respond(request) if named is None else _for_person(request, named, respond)

    return answer


def _without_name(request: HttpRequest, flaw: Flaw, respond: Respond) -> HttpResponseBase:
    """Answer only screens and Prometheus, which have keys of their own. A session does not count."""
    request.user = AnonymousUser()
    if request.path_info == "/metrics" or request.path_info.startswith("/wall/"):
        return respond(request)
    log.warning("A request from the proxy was refused: %s.", flaw)
    return render(request, "accounts/proxy/unnamed.html", status=403)


def _for_person(request: HttpRequest, person: ProxyPerson, respond: Respond) -> HttpResponseBase:
    is_signed_in = request.user.is_authenticated
    is_of_proxy = is_signed_in and request.session.get(METHOD) == SignInMethod.PROXY
    if is_of_proxy and not accounts.follow_changes(request, person):
        _end_session(request)
        return accounts.refusal(request, person)
    response = respond(request)
    if request.user.is_authenticated:
        request.session.setdefault(headers.NAME, person.name)
    elif is_of_proxy and request.resolver_match and request.resolver_match.url_name == "logout":
        return redirect("proxy-signed-out")
    elif not is_signed_in and (next_url := _page_that_needs_sign_in(request, response)):
        return accounts.sign_in(request, person, next_url)
    return response


def _page_that_needs_sign_in(request: HttpRequest, response: HttpResponseBase) -> str:
    """Return the page from which the response sends the browser to the sign-in page, or ""."""
    target = urlsplit(response.get("Location") or "")
    if request.method != "GET" or target.path != reverse("login"):
        return ""
    return parse_qs(target.query).get("next", [""])[0]


def _end_session(request: HttpRequest) -> None:
    if SESSION_KEY in request.session:
        logout(request)
    else:  # a sign-in that waits for its second factor
        request.session.flush()


class SocketsOfProxy:
    """Treats a websocket as signed out if its session does not fit the request. Screens need no session."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner

    async def __call__(self, scope: Any, receive: Any, send: Any) -> Any:
        # Finding the user has loaded the session, so this runs no query.
        if scope["user"].is_authenticated and not headers.fits(scope["session"], headers.named_in_scope(scope)):
            scope = {**scope, "user": AnonymousUser()}
        return await self._inner(scope, receive, send)
