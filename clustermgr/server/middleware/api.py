"""Passes requests to the API before sessions are read, because the API must not know them."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase


def serve_api(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: answer all requests below /api/."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if not request.path_info.startswith("/api/"):
            return respond(request)
        from clustermgr.server.api import dispatch  # takes a second, which a console without programs saves

        return dispatch.answer(request)

    return answer
