"""Refuses plain HTTP from other computers, so that nobody gets used to sending passwords and tokens unencrypted.

The host name decides, not the address of the peer: behind a proxy every peer is local, and in a container none is.
"""

from collections.abc import Callable
from io import BytesIO
from ipaddress import ip_address
from typing import Any

from channels.security.websocket import WebsocketDenier
from django.conf import settings
from django.core.exceptions import DisallowedHost
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.http.request import split_domain_port
from django.template.loader import render_to_string
from django.utils import translation

from clustermgr.server.middleware.api import is_for_api
from clustermgr.walls.middleware import let_display_retry
from clusters.domain.messages import say
from clusters.presenters.words.sentences import sentence
lazy from clusters.api.problems import ApiProblem

Respond = Callable[[HttpRequest], HttpResponseBase]


def refuse_plain_http(respond: Respond) -> Respond:
    """Middleware, before all that read a session or a token."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if not _needs_https(request):
            return respond(request)
        with translation.override(translation.get_language_from_request(request)):
            return _forbidden(request)

    return answer


def _forbidden(request: HttpRequest) -> HttpResponse:
    message = say("https-required")
    if is_for_api(request):
        return ApiProblem(403, message).response()
    response = HttpResponse(render_to_string("403_http.html", {"reason": sentence(message)}), status=403)
    let_display_retry(request, response)  # it returns when the proxy or the setting is corrected
    return response


class NoPlainSockets:
    """Applies the same rule to websockets."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner

    async def __call__(self, scope: Any, receive: Any, send: Any) -> Any:
        """Pass on or deny the websocket. Some proxies report its scheme as wss instead of https."""
        request = ASGIRequest({**scope, "method": "GET"}, BytesIO())
        forwarded = request.headers.get("X-Forwarded-Proto") if settings.BEHIND_HTTPS else None
        is_allowed = "wss" in (scope.get("scheme"), forwarded) or not _needs_https(request)
        return await (self._inner if is_allowed else WebsocketDenier())(scope, receive, send)


def _needs_https(request: HttpRequest) -> bool:
    if settings.ALLOW_HTTP or request.is_secure():
        return False
    try:
        name, _port = split_domain_port(request.get_host())
    except DisallowedHost:
        return False  # it is refused later, with its own reason
    return not _is_loopback(name)


def _is_loopback(name: str) -> bool:
    try:
        return ip_address(name.strip("[]")).is_loopback
    except ValueError:
        return name == "localhost" or name.endswith(".localhost")
