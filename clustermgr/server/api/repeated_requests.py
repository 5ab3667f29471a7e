"""Makes each endpoint that creates something honour `Idempotency-Key`, by storing its answer.

Endpoints that create operations find these again instead (`clusters.api.acting.idempotency`).
"""

import hmac
import json
import re
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from functools import partial, wraps
from http import HTTPStatus
from typing import Any

from django.http import Http404, HttpResponse, HttpResponseBase
from django.utils import timezone

from clustermgr.approvals.api import describe_approval
from clusters.access.permissions import Denied
from clusters.api.acting.idempotency import HEADER, PARAMETER, digest, key_of
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.routes import Route
from clusters.domain.messages import say
from clusters.domain.requests.approvals import Outcome
from clusters.models import StoredAnswer
from clusters.operations.approvals import AwaitsApproval
from clusters.operations.services import Refused

KEPT = timedelta(hours=24)
MAX_DURATION = timedelta(minutes=5)  # a request that has no answer by then was interrupted
RETRY_SECONDS = 2
CREATED = frozenset({HTTPStatus.CREATED, HTTPStatus.ACCEPTED})
SECRET_FIELD = re.compile(r"(\w+_)?(secret|password)")
DESCRIPTION = (
    "If the same token repeats the request with the same key within 24 hours, nothing is created: it gets the first "
    "answer again, with the header `Idempotent-Replayed`. If that answer had a secret, it gets 409 and the `id`."
)


def creating_once(route: Route) -> Route:
    """Return the route, with stored answers if it can answer 201 or 202 and does not read the key itself."""
    parameters = route.extra.get("parameters", [])
    if CREATED.isdisjoint(route.responses) or PARAMETER in parameters:
        return route

    @wraps(route.view)
    def view(request: ApiRequest, **arguments: Any) -> HttpResponseBase:
        create = partial(route.view, request, **arguments)
        key = "" if arguments.get("check") else key_of(request)
        return _answer(request, key, create) if key else create()

    described = [*parameters, PARAMETER | {"description": DESCRIPTION}]
    return replace(route, view=view, extra={**route.extra, "parameters": described})


def _answer(request: ApiRequest, key: str, create: Callable[[], HttpResponseBase]) -> HttpResponseBase:
    now = timezone.now()
    StoredAnswer.objects.filter(requested_at__lt=now - KEPT).delete()
    signature = _signature(request)
    stored, is_new = StoredAnswer.objects.get_or_create(
        key=digest([request.caller.user.pk, request.method, request.path, key]),
        defaults={"signature": signature, "requested_at": now},
    )
    if is_new:
        return _create(stored, create)
    if stored.signature != signature:
        raise ApiProblem(422, say("key-used"), field=HEADER)
    if stored.approval is None:
        return _repeat(stored)
    approval = describe_approval(stored.approval)
    if approval["status"] is Outcome.WAITING:
        raise AwaitsApproval(stored.approval)
    if approval["status"] in (Outcome.APPROVED, Outcome.SKIPPED):
        raise ApiProblem(409, say("key-already-approved", id=approval["id"]), approval=approval)
    stored.delete()
    return _answer(request, key, create)


def _signature(request: ApiRequest) -> str:
    """Return a digest of the body that needs the token, so that the database reveals no password in a body."""
    try:
        body = digest(json.loads(request.body)).encode()
    except ValueError:
        body = request.body
    return hmac.new(request.headers["Authorization"].split()[-1].encode(), body, "sha256").hexdigest()


def _create(stored: StoredAnswer, create: Callable[[], HttpResponseBase]) -> HttpResponseBase:
    """Carry out the request, and store how it has ended. A refusal leaves the key free."""
    row = StoredAnswer.objects.filter(pk=stored.pk)
    try:
        response = create()
    except ApiProblem, Denied, Refused, Http404:
        row.delete()
        raise
    except AwaitsApproval as waiting:
        row.update(approval=waiting.approval)
        raise
    except Exception:
        row.update(status=HTTPStatus.INTERNAL_SERVER_ERROR)
        raise
    assert isinstance(response, HttpResponse)
    fields = json.loads(response.content or "{}")
    had_secret = _has_secret(fields) or "no-store" in response.get("Cache-Control", "")
    content = json.dumps({"id": fields.get("id")}) if had_secret else response.content.decode()
    row.update(status=response.status_code, content=content, had_secret=had_secret)
    return response


def _repeat(stored: StoredAnswer) -> HttpResponse:
    """Return the first answer. Raises ApiProblem if it is not stored."""
    if stored.status is None and timezone.now() - stored.requested_at < MAX_DURATION:
        raise ApiProblem(503, say("key-in-progress"), retry_seconds=RETRY_SECONDS)
    if stored.status in (None, HTTPStatus.INTERNAL_SERVER_ERROR):
        raise ApiProblem(409, say("key-result-unknown"))
    if stored.had_secret:
        raise ApiProblem(409, say("key-secret-not-kept"), id=json.loads(stored.content)["id"])
    return HttpResponse(stored.content, "application/json", stored.status, headers={"Idempotent-Replayed": "true"})


def _has_secret(value: object) -> bool:
    if isinstance(value, dict):
        texts = (name for name, field in value.items() if field and isinstance(field, str))
        return any(map(SECRET_FIELD.fullmatch, texts)) or _has_secret(list(value.values()))
    return isinstance(value, list) and any(map(_has_secret, value))
