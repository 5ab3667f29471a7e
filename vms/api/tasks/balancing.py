"""The live migrations that would balance the load of the nodes."""

from typing import Annotated

from django.http import HttpResponse
from django.utils import timezone
from pydantic import Field

from clusters.api.caller import ApiRequest
from clusters.api.routes import route
from clusters.api.schemas import MessageOut, Output, json_response, message_json
from clusters.domain.requests.scopes import Scope
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from vms.presenters.balancing import MAX_MOVES, recommendations


class RecommendedMove(Output):
    machine: str
    source: str
    target: str
    reason: MessageOut


class Balancing(Output):
    moves: Annotated[
        list[RecommendedMove], Field(description="In their order. The action live-migrate carries one out.")
    ]
    has_more: bool
    detail: Annotated[str | None, Field(description="Why no moves can be recommended.")]


@route("GET", "clusters/{cluster}/balancing", Scope.READ, response=Balancing, tag="Capacity")
def get_balancing(request: ApiRequest, cluster: str) -> HttpResponse:
    """Show the live migrations that would balance the load."""
    found = request.caller.cluster(cluster)
    state = state_of(found)
    (moves, detail), names = recommendations(found, state, timezone.now()), names_of(state)
    shown: list[RecommendedMove] = [
        {"machine": one.role, "source": one.source, "target": one.target, "reason": message_json(one.reason, names)}
        for one in moves[:MAX_MOVES]
    ]
    return json_response(Balancing(moves=shown, has_more=len(moves) > MAX_MOVES, detail=detail or None))
