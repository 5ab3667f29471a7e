"""Shows operations, and waits for their end."""

from collections.abc import Sequence
from typing import Annotated, Literal

from django.http import HttpResponse, HttpResponseBase
from ninja import Query
from pydantic import BaseModel, Field

from clusters.api.acting.bodies import MAX_OBJECTS, Name
from clusters.api.acting.operation_values import OperationValue, operation_json, operations_json
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.routes import route
from clusters.api.schemas import Input, Output, json_response
from clusters.api.waiting import MAX_WAIT_SECONDS, answer_when
from clusters.domain.messages import say
from clusters.domain.operations import OPEN
from clusters.domain.requests.scopes import Scope
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation

TAG = "Operations"
Seconds = Annotated[int, Field(ge=0, le=MAX_WAIT_SECONDS, description="Seconds to wait for the end, at most.")]


class OperationQuery(BaseModel):
    wait: Seconds = 0


class OperationsToWaitFor(Input):
    ids: list[Name] = Field(min_length=1, max_length=MAX_OBJECTS)
    wait: Seconds = MAX_WAIT_SECONDS
    until: Literal["all", "any"] = Field("all", description="Whether all must have ended, or one is enough.")


class AwaitedOperations(Output):
    items: Annotated[list[OperationValue], Field(description="In the order of the request.")]
    ended: Annotated[bool, Field(description="All of them have ended.")]


def find_operations(cluster: Cluster, keys: Sequence[str]) -> list[Operation]:
    """Return the operations in this order. Raises ApiProblem if one does not exist."""
    found = {operation.key: operation for operation in cluster.operations.filter(key__in=keys)}
    if missing := [key for key in keys if key not in found]:
        raise ApiProblem(404, say("operation-not-found", id=missing[0][:100]))
    return [found[key] for key in keys]


def operation_response(operation: Operation, status: int = 200) -> HttpResponse:
    """Return the answer with one operation."""
    return json_response(operation_json(operation, snapshots.current(operation.cluster_id).state), status)


@route("GET", "clusters/{cluster}/operations/{operation}", Scope.READ, response=OperationValue, tag=TAG)
def get_operation(request: ApiRequest, cluster: str, operation: str, query: Query[OperationQuery]) -> HttpResponseBase:
    """Show an operation, or wait for its end.

    When the time is up, the answer has its present state, and the operation continues.
    """
    found = request.caller.cluster(cluster)
    return answer_when(
        request,
        found.pk,
        query.wait,
        read=lambda: find_operations(found, [operation])[0],
        is_ready=lambda row: row.status not in OPEN,
        respond=operation_response,
    )


@route("POST", "clusters/{cluster}/operations/wait", Scope.READ, response=AwaitedOperations, tag=TAG)
def wait_for_operations(request: ApiRequest, cluster: str, body: OperationsToWaitFor) -> HttpResponseBase:
    """Wait for many operations.

    This changes nothing. It is a POST because the ids do not fit into a URL.
    """
    found = request.caller.cluster(cluster)
    keys = list(dict.fromkeys(body.ids))
    find_operations(found, keys)
    still_open = found.operations.filter(key__in=keys, status__in=list(OPEN))

    def respond(_count: int) -> HttpResponse:
        items = operations_json(found.operations.filter(key__in=keys), snapshots.current(found.pk).state)
        places = {key: place for place, key in enumerate(keys)}
        items.sort(key=lambda item: places[item["id"]])
        return json_response(AwaitedOperations(items=items, ended=all(item["ended"] for item in items)))

    most_open = 0 if body.until == "all" else len(keys) - 1
    return answer_when(
        request, found.pk, body.wait, read=still_open.count, is_ready=lambda count: count <= most_open, respond=respond
    )
