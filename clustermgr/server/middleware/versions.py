"""Answers requests that involve another version: of the database, of a static file, or of an open page."""

import mimetypes
import re
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qs

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseNotFound
from django.template.loader import render_to_string
from django.utils import translation
from django.utils.translation import gettext as _

from clustermgr.server.error_pages import RETRY_SECONDS
from clustermgr.server.middleware.api import is_for_api
from clustermgr.server.upgrades import shared_files, watch
from clustermgr.server.upgrades.version import own_version
from clusters.domain.messages import say
lazy from clusters.api.problems import ApiProblem

HASHED_NAME = re.compile(r"[\w./@-]+\.[0-9a-f]{12}(\.\w+)?")
FOR_EVER = "max-age=315360000, public, immutable"
OTHER_VERSION = 4409  # the close code that live.js knows

Respond = Callable[[HttpRequest], HttpResponseBase]


def serve_shared_files(respond: Respond) -> Respond:
    """Middleware, after WhiteNoise: serve the static files that only processes of another version have."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        name = request.path_info.removeprefix(settings.STATIC_URL)
        if name == request.path_info or request.method not in ("GET", "HEAD") or not HASHED_NAME.fullmatch(name):
            return respond(request)
        if (body := shared_files.find(name)) is None:
            return HttpResponseNotFound(headers={"Cache-Control": "no-store"})
        kind = mimetypes.guess_type(name)[0] or "application/octet-stream"
        kind += "; charset=utf-8" if kind.startswith("text/") else ""
        return HttpResponse(body, kind, headers={"Cache-Control": FOR_EVER})

    return answer


def refuse_other_format(respond: Respond) -> Respond:
    """Middleware: carry out no request while the database has another stored format than this version."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if not watch.mismatch():
            return respond(request)
        with translation.override(translation.get_language_from_request(request)):
            return _unavailable(request)

    return answer


def _unavailable(request: HttpRequest) -> HttpResponse:
    reason = (
        _("The database was upgraded for a newer version. An administrator has to replace this process of the console.")
        if watch.mismatch().unknown
        else _("The database is older than this version. An administrator has to run “manage.py migrate”.")
    )
    if is_for_api(request):
        return ApiProblem(503, say("api-unavailable", text=reason), retry_seconds=RETRY_SECONDS).response()
    page = render_to_string("503.html", {"reason": reason})
    return HttpResponse(page, status=503, headers={"Retry-After": str(RETRY_SECONDS)})


class SameVersionOnly:
    """Closes the websocket of a page that another version has rendered, because the updates would not fit into it."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Pass on or close the websocket. One that names no version is passed on."""
        versions = parse_qs(scope["query_string"].decode("ascii", "replace")).get("version")
        if not watch.mismatch() and versions in (None, [own_version()]):
            await self._inner(scope, receive, send)
            return
        await receive()  # websocket.connect
        if not watch.mismatch():
            await send({"type": "websocket.accept"})  # browsers learn the code only after this
        await send({"type": "websocket.close", "code": OTHER_VERSION})
