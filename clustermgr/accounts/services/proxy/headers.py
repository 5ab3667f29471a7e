"""Finds whom the proxy names in a request or a websocket, and whether a session belongs to this person."""

import logging
from collections.abc import Mapping
from typing import Any

from django.conf import settings
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest

from clustermgr.accounts.domain.proxy_sign_in import Flaw, Headers, ProxyPerson, ProxySettings, read_person
from clusters.access.signin import METHOD, SignInMethod

log = logging.getLogger(__name__)

NAME = "proxy_name"  # in sessions: the name with which they were first used through the proxy

Named = ProxyPerson | Flaw | None
"""None for requests that do not come from the proxy."""


def proxy_settings() -> ProxySettings:
    proxy: ProxySettings = settings.SIGN_IN_PROXY
    return proxy


def named_in_request(request: HttpRequest) -> Named:
    """Return whom the proxy names."""
    # Not `request.headers`, in which repeated headers are joined, and "_" is the same as "-".
    if scope := getattr(request, "scope", None):
        return named_in_scope(scope)
    sent = ((name.encode(), value.encode("latin1", "replace")) for name, value in request.headers.items())
    return _named(request.META.get("REMOTE_ADDR", ""), sent)


def named_in_scope(scope: Mapping[str, Any]) -> Named:
    """Do the same for the scope of ASGI."""
    return _named(scope["client"][0] if scope.get("client") else "", scope["headers"])


def fits(session: SessionBase, named: Named) -> bool:
    """Return whether the session may be used for this request. One that the proxy began needs the proxy."""
    is_of_proxy = session.get(METHOD) == SignInMethod.PROXY
    if not isinstance(named, ProxyPerson):
        return named is None and not is_of_proxy
    return bool(session.get(NAME, None if is_of_proxy else named.name) == named.name)


def _named(peer: str, headers: Headers) -> Named:
    proxy = proxy_settings()
    if not proxy.networks:
        return None
    # Other servers can be set to take the address from X-Forwarded-For, as `daphne --proxy-headers` does.
    if not settings.PEER_ADDRESS_IS_REAL:
        log.error("Sign-in by a proxy is off, because the console was not started with its command serve or run.")
        return None
    return read_person(proxy, headers) if proxy.is_proxy(peer) else None
