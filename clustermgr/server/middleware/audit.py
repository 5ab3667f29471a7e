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
from django.http import HttpRequest, HttpResponse, HttpResponseBase

from clustermgr.server.middleware.api import is_for_api
from clusters.access import permissions
from clusters.access.signin import client_ip
from clusters.audit import origin, refusals
from clusters.audit.origin import Origin, Person
from clusters.audit.recording import Detail, record, record_refused_change
from clusters.domain.audit.events import AuditEvent, Way
from clusters.ledger.database.faults import ERRORS
from clusters.live.consumers import FORBIDDEN
from clusters.models import Cluster

MAX_OBJECTS = 20
REFUSING = frozenset({400, 404, 409, 410, 412, 413, 415, 422})
PROBLEM = "application/problem+json"

log = logging.getLogger(__name__)


def record_requests(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: give entries the way and the address. Refusals are stored last, outside all transactions."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        way = Way.TOKEN if is_for_api(request) else Way.PAGE
        source = Origin(way, client_ip(request), lambda: _user_of(request), refusals=[], reasons=[])
        with origin.coming_from(source):
            response = respond(request)
            if not source.refusals:
                try:
                    _note_refusal(request, response, source)
                except ERRORS as error:
                    # As text, so that the log does not merge this loss with the other messages about the outage.
                    log.error("A refusal could not be stored in the audit log: %s", str(error))
            refusals.store(source.refusals or ())
        return response

    return answer


def _user_of(request: HttpRequest) -> Person:
    """Return the owner of the token, or who has signed in: also while that person views the pages as another."""
    known = vars(request)
    person: Person = known.get("token_user") or known.get("viewer") or known.get("user")
    return person


def _note_refusal(request: HttpRequest, response: HttpResponseBase, source: Origin) -> None:
    """Record refused access, and every change that a known person has requested in vain."""
    status = response.status_code
    user = _user_of(request)
    is_api = source.way is Way.TOKEN
    # For pages, 401 only says that the session has ended.
    is_denied = status == HTTPStatus.FORBIDDEN or (is_api and status in (401, 429))
    is_in_vain = _is_change(request) and bool(source.reasons or _is_refusal(response))
    if not (is_denied or is_in_vain or status == HTTPStatus.NOT_FOUND):
        return
    is_known = bool(user and user.is_authenticated)
    argument = "cluster" if is_api else "slug"
    slug = request.resolver_match.kwargs.get(argument) if request.resolver_match else None
    has_cluster = is_known and slug and "/clusters/" in request.path_info
    cluster = Cluster.objects.filter(slug=slug).first() if has_cluster else None
    subject = f"{request.method} {request.path}"
    details = _details(request, response, has_objects=bool(cluster))
    # 404 is also the answer for a cluster that the user may not see.
    if status == HTTPStatus.NOT_FOUND and user and cluster and not permissions.audience(user).may_read(cluster.pk):
        is_denied = True
        details["reason"] = "no-access"
    if is_denied:
        if source.reasons:
            details.setdefault("reason", source.reasons[-1].message.code)
        record(AuditEvent.ACCESS_REFUSED, user, subject, cluster, **details)
    elif is_in_vain and is_known:
        details.setdefault("reason", "not-found" if status == HTTPStatus.NOT_FOUND else "not-accepted")
        record_refused_change(subject, cluster, source.reasons or (), **details)


def _is_change(request: HttpRequest) -> bool:
    """Return whether the request asks an existing address to change something."""
    only_checks = vars(request).get("only_checks", False)
    return request.method not in refusals.READING and request.resolver_match is not None and not only_checks


def _is_refusal(response: HttpResponseBase) -> bool:
    """Return whether the answer refuses the request. Django's own forms do that with the status 200."""
    shown = getattr(response, "context_data", None) or {}
    has_errors = any(shown.get(name) for name in ("errors", "protected")) or getattr(shown.get("form"), "errors", None)
    return bool(has_errors) or response.status_code in REFUSING


def _details(request: HttpRequest, response: HttpResponseBase, *, has_objects: bool) -> dict[str, Detail]:
    details: dict[str, Detail] = {"status": response.status_code}
    objects = request.POST.getlist("key") if has_objects and vars(request).get("_post") else []
    if isinstance(response, HttpResponse) and response.get("Content-Type") == PROBLEM:
        problem = json.loads(response.content)
        details["reason"] = problem["code"]
        objects = [str(refused["object"]) for refused in problem.get("refused", ())]
    return details | ({"objects": objects[:MAX_OBJECTS]} if objects else {})


class RecordedSockets:
    """Records websockets that are refused when they open. `has_user` says whether the session has been read before."""

    def __init__(self, inner: Any, *, has_user: bool) -> None:
        self._inner = inner
        self._has_user = has_user

    async def __call__(self, scope: Any, receive: Any, send: Any) -> Any:
        """Serve the websocket. With a user, it is refused by a close code; before, by not being accepted."""
        address = client_ip(ASGIRequest({**scope, "method": "GET"}, BytesIO()))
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
