"""Tells the audit log where requests and websockets come from, and records those that are refused."""

import json
import logging
from collections.abc import Callable, Mapping
from contextlib import suppress
from http import HTTPStatus
from io import BytesIO
from typing import Any
from urllib.parse import parse_qs, urlsplit

from channels.db import database_sync_to_async
from django.core.handlers.asgi import ASGIRequest
from django.db import Error
from django.http import HttpRequest, HttpResponse, HttpResponseBase

from clusters.access import permissions
from clusters.access.signin import address_of
from clusters.audit import origin, refusals
from clusters.audit.origin import Origin, Person
from clusters.audit.recording import Detail, record
from clusters.domain.audit_events import AuditEvent, Way
from clusters.live.consumers import FORBIDDEN
from clusters.models import Cluster

MAX_OBJECTS = 20
PROBLEM = "application/problem+json"

log = logging.getLogger(__name__)


def record_requests(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: give entries the way and the address. Refusals are stored last, outside all transactions."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        way = Way.TOKEN if request.path_info.startswith("/api/") else Way.PAGE
        source = Origin(way, address_of(request), lambda: _user_of(request), refusals=[])
        with origin.coming_from(source):
            response = respond(request)
            if not source.refusals and response.status_code >= HTTPStatus.UNAUTHORIZED:
                try:
                    _note_refusal(request, response, way)
                except Error as error:
                    log.error("A refusal could not be stored in the audit log: %s", error)
            refusals.store(source.refusals or ())
        return response

    return answer


def _user_of(request: HttpRequest) -> Person:
    """Return the owner of the token, or who has signed in: also while that person views the pages as another."""
    known = vars(request)
    person: Person = known.get("token_user") or known.get("viewer") or known.get("user")
    return person


def _note_refusal(request: HttpRequest, response: HttpResponseBase, way: Way) -> None:
    status, found = response.status_code, request.resolver_match.kwargs if request.resolver_match else {}
    # For pages, 401 only says that the session has ended.
    if status not in (403, 404) and not (way is Way.TOKEN and status in (401, 429)):
        return
    user, slug = _user_of(request), found.get("cluster" if way is Way.TOKEN else "slug")
    has_cluster = user and user.is_authenticated and slug and "/clusters/" in request.path_info
    cluster = Cluster.objects.filter(slug=slug).first() if has_cluster else None
    details: dict[str, Detail] = {"status": status}
    if status == HTTPStatus.NOT_FOUND:  # also the answer for a cluster that the user may not see
        if not user or not cluster or permissions.audience(user).may_read(cluster.pk):
            return
        details["reason"] = "no-access"
    elif isinstance(response, HttpResponse) and response.get("Content-Type") == PROBLEM:
        details["reason"] = json.loads(response.content)["code"]
    if cluster and (keys := vars(request).get("_post", {}) and request.POST.getlist("key")):
        details["objects"] = keys[:MAX_OBJECTS]
    record(AuditEvent.ACCESS_REFUSED, user, f"{request.method} {request.path}", cluster, **details)


class RecordedSockets:
    """Records websockets that are refused when they open. `has_user` says whether the session has been read before."""

    def __init__(self, inner: Any, *, has_user: bool) -> None:
        self._inner, self._has_user = inner, has_user

    async def __call__(self, scope: Any, receive: Any, send: Any) -> Any:
        """Serve the websocket. With a user, it is refused by a close code; before, by not being accepted."""
        address = address_of(ASGIRequest({**scope, "method": "GET"}, BytesIO()))
        expected = "websocket.send" if self._has_user else "websocket.accept"
        is_admitted = False

        async def watch(message: Mapping[str, Any]) -> None:
            nonlocal is_admitted
            is_admitted = is_admitted or message["type"] == expected
            is_refusal = message.get("code") == FORBIDDEN or not self._has_user
            if message["type"] == "websocket.close" and not is_admitted and is_refusal:
                await _record_socket(scope, "no-access" if self._has_user else "foreign-page")
            await send(message)

        with origin.coming_from(Origin(Way.PAGE, address, lambda: scope.get("user"))):
            return await self._inner(scope, receive, watch)


def _record_socket_now(scope: Mapping[str, Any], reason: str) -> None:
    query = {name: values[0] for name, values in parse_qs(scope["query_string"].decode("ascii", "replace")).items()}
    details = {name: query[name][:200] for name in ("cluster", "role") if name in query}  # never its ticket
    with suppress(ValueError):
        details |= {"page": urlsplit(query["page"]).path[:200]} if "page" in query else {}
    asked = [f"{name}: {value}" for name, value in details.items()]
    record(AuditEvent.ACCESS_REFUSED, scope.get("user"), f"websocket {scope['path']}", reason=reason, objects=asked)


_record_socket = database_sync_to_async(_record_socket_now, thread_sensitive=False)
