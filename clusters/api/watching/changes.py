"""The endpoint of the changes of a cluster."""

import re
from typing import Annotated

from django.http import HttpResponse, HttpResponseBase
from django.utils import translation
from ninja import Query
from pydantic import BaseModel, Field

from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.routes import route
from clusters.api.waiting import MAX_WAIT_SECONDS, answer_when
from clusters.api.watching import objects, streams
from clusters.api.watching.updates import ChangesOut, Selection, Update, read_updates, without_changes
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.ledger import positions
from clusters.ledger.positions import LedgerMark
from clusters.live import page_limit

POSITION = re.compile(r'"?([A-Za-z0-9]{1,32}):([0-9]{1,18})"?')  # with quotes in an ETag
RETRY_SECONDS = 15


class ChangesQuery(BaseModel):
    since: str = Field(
        "", description="The `position` of a list or of earlier changes. The header `Last-Event-ID` replaces it."
    )
    kind: list[str] = Field([], description="Only these kinds, such as `vm`, `operation` or `incident`.")
    objects: bool = Field(False, description="Add the changed objects.")
    wait: Annotated[int, Field(ge=0, le=MAX_WAIT_SECONDS, description="Seconds to wait for a change.")] = 0


AS_STREAM = {"responses": {200: {"content": {streams.CONTENT_TYPE: {"schema": {"type": "string"}}}}}}


@route("GET", "clusters/{cluster}/changes", Scope.READ, response=ChangesOut, tag="Changes", extra=AS_STREAM)
def watch_changes(request: ApiRequest, cluster: str, query: Query[ChangesQuery]) -> HttpResponseBase:
    """Show what has changed since a position.

    Without a position, changes count from now on. With `Accept: text/event-stream`, the answer is a stream of the
    server-sent events `position`, `changes` and `reset`. Its last event is `end`, if the token may no longer read.
    """
    found = request.caller.cluster(cluster)
    language = translation.get_language() or "en"
    selection = Selection(_kinds(query.kind), language if query.objects else "")
    since = _given_position(request, query, found.pk) or positions.now([found.pk])[0]
    is_stream = streams.CONTENT_TYPE in request.headers.get("Accept", "").lower()
    if (is_stream or query.wait) and page_limit.is_reached(request.caller.token.owner_id):
        raise ApiProblem(429, say("too-many-streams"), retry_seconds=RETRY_SECONDS)
    if is_stream:
        return streams.stream(request, since, selection)
    poll = _Poll(since, selection)
    return answer_when(request, found.pk, query.wait, read=poll.read, is_ready=_has_news, respond=_json, counts=True)


class _Poll:
    """Moves past the changes that are not selected, so that each is read only once."""

    def __init__(self, since: LedgerMark, selection: Selection) -> None:
        self._last = without_changes(since, selection)
        self._selection = selection

    def read(self) -> Update:
        wish = (self._last.upto, self._selection)
        self._last = read_updates(self._last.upto.cluster, [wish])[wish]
        return self._last


def _has_news(update: Update) -> bool:
    return bool(update.event)


def _json(update: Update) -> HttpResponse:
    return HttpResponse(update.text, "application/json")


def _given_position(request: ApiRequest, query: ChangesQuery, cluster_id: int) -> LedgerMark | None:
    # The header first: a client that reconnects repeats its old URL.
    for field, text in (("Last-Event-ID", request.headers.get("Last-Event-ID", "")), ("since", query.since)):
        if text.strip():
            parts = POSITION.fullmatch(text.strip())
            if parts is None:
                raise ApiProblem(422, say("position-invalid"), field=field)
            return LedgerMark(cluster_id, parts[1], int(parts[2]))
    return None


def _kinds(texts: list[str]) -> frozenset[str]:
    """Return the kinds. The names of their lists are accepted, too, also with commas between them."""
    known = objects.kinds_by_name()
    names = {name for text in texts for name in text.lower().replace(",", " ").split()}
    if not names <= known.keys():
        raise ApiProblem(422, say("kind-of-change-unknown", kinds=", ".join(sorted({*known.values()}))), field="kind")
    return frozenset(known[name] for name in names)
