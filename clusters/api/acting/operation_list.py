"""Lists the operations of a cluster."""

from collections.abc import Iterator
from datetime import UTC, datetime

from django.db.models import Q, QuerySet
from django.http import HttpResponse
from ninja import Query
from pydantic import Field

from clusters.api.acting.bodies import MAX_NAME
from clusters.api.acting.operation_values import OperationValue, action_name, operations_json
from clusters.api.acting.operations import TAG
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.lists import (
    MAX_LIMIT,
    ClusterPage,
    Paging,
    cluster_list_response,
    page_of,
    refuse_unknown_parameters,
)
from clusters.api.reading.moments import LatestMoment, moment_of
from clusters.api.routes import route
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.limits import name_of
from clusters.domain.messages import say
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.scopes import Scope
from clusters.models import Operation

EARLIEST = datetime(1970, 1, 1, tzinfo=UTC)
LATEST = datetime(9000, 1, 1, tzinfo=UTC)


class OperationFilters(Paging):
    status: Status | None = None
    open: bool | None = Field(None, description="Whether they are still in progress.")
    action: str = Field("", max_length=MAX_NAME, description="The name of an action or of a command.")
    kind: str = Field("", max_length=MAX_NAME, description="The kind of the object. `vm` means `role`.")
    object: str = Field("", max_length=MAX_NAME, description="The id of the object, or its name at that time.")
    owner: str = Field("", max_length=MAX_NAME, description="The account that requested them.")
    token: str = Field("", max_length=MAX_NAME, description="The name of the token.")
    batch: str = Field("", max_length=MAX_NAME)
    q: str = Field("", max_length=MAX_NAME, description="A part of the object's name, of the reason or of the account.")
    since: datetime | None = Field(None, description="Requested at this time or later. Without a zone, it is UTC.")


class OperationList(ClusterPage):
    items: list[OperationValue]


@route("GET", "clusters/{cluster}/operations", Scope.READ, response=OperationList, tag=TAG)
def list_operations(request: ApiRequest, cluster: str, query: Query[OperationFilters]) -> HttpResponse:
    """List the operations, the newest first."""
    moment = moment_of(request.caller.cluster(cluster))
    refuse_unknown_parameters(request, query)
    rows, after = page_of(_matching(moment, query), query.limit, lambda operation: operation.key)
    return cluster_list_response(moment, operations_json(rows, moment.state), after)


def _matching(moment: LatestMoment, query: OperationFilters) -> Iterator[Operation]:
    """Yield the operations. Only the command is stored, so the database cannot tell actions apart that share one."""
    rows = moment.cluster.operations.filter(_conditions(query)).order_by("-pk")
    wanted = query.action.strip().lower()
    if wanted:
        rows = rows.filter(action=name_of(ACTIONS[wanted].command) if wanted in ACTIONS else wanted)
    part = list(_after(moment, rows, query.after)[: query.limit + 1])
    while part:
        yield from (row for row in part if wanted not in ACTIONS or action_name(row, moment.state) == wanted)
        part = list(rows.filter(pk__lt=part[-1].pk)[:MAX_LIMIT])


def _after(moment: LatestMoment, rows: QuerySet[Operation], key: str) -> QuerySet[Operation]:
    if not key:
        return rows
    last = moment.cluster.operations.filter(key=key).values_list("pk", flat=True).first()
    if last is None:
        raise ApiProblem(422, say("operation-not-found", id=key[:100]), field="after")
    return rows.filter(pk__lt=last)


def _conditions(query: OperationFilters) -> Q:
    kind = query.kind.strip().lower()
    name = query.object.strip()
    text = query.q.strip()
    values = {
        "status": query.status,
        "subject_kind": "role" if kind == "vm" else kind,
        "requested_by_name__iexact": query.owner.strip(),
        "token_name__iexact": query.token.strip(),
        "batch": query.batch.strip(),
        "requested_at__gte": query.since and _within_range(query.since),
    }
    conditions = Q(**{field: value for field, value in values.items() if value})
    if query.open is not None:
        conditions &= Q(status__in=list(OPEN if query.open else set(Status) - OPEN))
    if name:
        conditions &= Q(subject=query.object) | Q(subject_name__iexact=name)
    if text:
        conditions &= Q(subject_name__icontains=text) | Q(reason__icontains=text) | Q(requested_by_name__icontains=text)
    return conditions


def _within_range(time: datetime) -> datetime:
    """Return the time with a zone. One in the first or last year may not exist in UTC."""
    return min(max(time if time.tzinfo else time.replace(tzinfo=UTC), EARLIEST), LATEST)
