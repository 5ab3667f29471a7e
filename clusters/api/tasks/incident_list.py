"""Lists the incidents of one cluster, or of all."""

from collections.abc import Sequence
from typing import Literal

from django.db.models import QuerySet
from django.http import HttpResponse
from ninja import Query
from pydantic import Field

from clusters.api.caller import ApiRequest
from clusters.api.reading.fields import Description
from clusters.api.reading.lists import Counted, CountedClusterPage, counted_cluster_response, refuse_unknown_parameters
from clusters.api.reading.moments import moment_of
from clusters.api.reading.several_clusters import (
    ChoosingClusters,
    Moments,
    PageOfClusters,
    chosen_clusters,
    stale_clusters,
)
from clusters.api.reading.sorting import Sorting, page_of_ids
from clusters.api.routes import route
from clusters.api.schemas import json_response
from clusters.api.tasks.incident_values import Incident, describe_incidents
from clusters.api.tasks.incidents import TAG
from clusters.api.tasks.stored_rows import last_begun_first
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.requests.scopes import Scope
from clusters.models import Incident as Row
from clusters.presenters.incidents.listing import matching_words
from clusters.presenters.words.names import names_of

SORTABLE = ("id", "cluster", "rule", "level", "kind", "name", "began_at", "ended_at", "times", "acknowledged_at")


class IncidentFilters(Sorting):
    state: Literal["open", "ended"] | None = None
    acknowledged: bool | None = None
    q: str = Field("", max_length=100, description="Words in the name of the object, of a role, or in the note.")


class AllIncidentFilters(ChoosingClusters, IncidentFilters):
    """The parameters of the list across clusters."""


class IncidentList(CountedClusterPage):
    items: list[Incident]


class AllIncidentList(PageOfClusters, Counted):
    items: list[Incident]


@route("GET", "clusters/{cluster}/incidents", Scope.READ, response=IncidentList, tag=TAG)
def list_incidents(request: ApiRequest, cluster: str, query: Query[IncidentFilters]) -> HttpResponse:
    """List the incidents, newest first. One whose problem has returned counts from that time."""
    refuse_unknown_parameters(request, query)
    moment = moment_of(request.caller.cluster(cluster))
    return counted_cluster_response(moment, *_page(request, {moment.cluster.pk: moment}, query))


@route("GET", "incidents", Scope.READ, response=AllIncidentList, tag=TAG)
def list_all_incidents(request: ApiRequest, query: Query[AllIncidentFilters]) -> HttpResponse:
    """List the incidents of all clusters, newest first."""
    refuse_unknown_parameters(request, query)
    moments = chosen_clusters(request.caller, query)
    items, after, total = _page(request, moments, query)
    return json_response(AllIncidentList(items=items, next=after, total=total, stale_clusters=stale_clusters(moments)))


def _page(request: ApiRequest, moments: Moments, query: IncidentFilters) -> tuple[list[Incident], str | None, int]:
    readable = Row.objects.filter(cluster__in=list(moments))
    rows = readable.filter(matching_words(query.q))
    if query.state:
        rows = rows.filter(ended_at__isnull=query.state == "open")
    if query.acknowledged is not None:
        rows = rows.filter(acknowledged_at__isnull=not query.acknowledged)
    page, after = _sorted(request, rows, query) if query.sort else last_begun_first(rows, readable, query)
    names = {number: names_of(moments[number].state) for number in {row.cluster_id for row in page}}
    items = describe_incidents([(moments[row.cluster_id].cluster, row, names[row.cluster_id]) for row in page])
    return items, after, rows.count()


def _sorted(request: ApiRequest, rows: QuerySet[Row], query: Sorting) -> tuple[Sequence[Row], str | None]:
    """Sort by the columns, because describing every incident would take too long."""
    columns = rows.order_by("pk").values(*SORTABLE, "highest_level", "cluster__slug")
    values = {str(row["id"]): _as_shown(row) for row in columns}
    ids, after = page_of_ids(request, query, SORTABLE, list(values), values.__getitem__)
    found = {str(row.pk): row for row in rows.filter(pk__in=ids)}
    return [found[identity] for identity in ids if identity in found], after


def _as_shown(columns: Description) -> Description:
    level = IncidentLevel(columns["highest_level" if columns["ended_at"] else "level"])
    return {**columns, "cluster": columns["cluster__slug"], "level": level.name}
