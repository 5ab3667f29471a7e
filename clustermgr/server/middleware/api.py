"""Passes requests to the API before sessions are read, because the API must not know them."""

import re
from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

lazy from clustermgr.server.api import dispatch

OWN_TOKEN = re.compile(r"bearer\s*(ccon_|$)", re.IGNORECASE)
"""Also an empty one, from a variable that is not set. A proxy may add other tokens to the requests of browsers."""


def is_for_api(request: HttpRequest) -> bool:
    """Return whether the request is below /api/, or asks for a download with a token."""
    if request.path_info.startswith("/downloads/"):
        return OWN_TOKEN.match(request.headers.get("Authorization", "")) is not None
    return request.path_info.startswith("/api/")


def serve_api(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: answer all requests for the API."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if not is_for_api(request):
            return respond(request)
        return dispatch.answer(request)

    return answer
