"""Makes the two endpoints of a kind of observed objects: its list, and one object."""

from collections.abc import Callable
from functools import partial
from types import GenericAlias, new_class
from typing import Annotated, cast

from django.http import HttpResponse
from ninja import Query

from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading import unchanged
from clusters.api.reading.chosen_fields import ChoosingFields, chosen_fields, text_with
from clusters.api.reading.earlier import LookingBack, requested_moment
from clusters.api.reading.filters import ObjectFilters, matching_ids, query_class
from clusters.api.reading.finding import find
from clusters.api.reading.kinds import ObjectKind, shown_kinds
from clusters.api.reading.lists import (
    Age,
    CountedClusterPage,
    age_of,
    joined_response,
    refuse_unknown_parameters,
)
from clusters.api.reading.moments import LatestMoment
from clusters.api.reading.sorting import Sorting, page_of_ids, sortable_fields
from clusters.api.reading.texts import Texts, texts_of
from clusters.api.reading.unchanged import tag_of, unless_unchanged
from clusters.api.routes import Route, route
from clusters.api.schemas import json_response
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.ledger import mapping

TAG = "Objects"


class ObjectQuery(LookingBack, ChoosingFields, Sorting, ObjectFilters):
    """The parameters of a list, without the filters of its kind."""


def kind_routes() -> list[Route]:
    """Return the endpoints of all kinds."""
    return [make(kind) for kind in shown_kinds().values() for make in (_list_route, _object_route)]


def _list_route(kind: ObjectKind) -> Route:
    def view(request: ApiRequest, cluster: str, query: ObjectQuery) -> HttpResponse:
        refuse_unknown_parameters(request, query)
        return _list(request, cluster, kind, query)

    view.__annotations__["query"] = Annotated[query_class(kind, ObjectQuery), Query(...)]  # type: ignore[type-arg]
    view.__name__ = f"list_{kind.endpoint.replace('-', '_')}"
    view.__doc__ = f"List the {kind.plural}.\n\nThe default order is by id. A filter can be given several times."
    return _route(
        kind.endpoint,
        _answer_class(f"{_stem(kind)}List", CountedClusterPage, items=GenericAlias(list, kind.shape)),
        view,
    )


def _object_route(kind: ObjectKind) -> Route:
    def view(request: ApiRequest, cluster: str, key: str, query: Query[LookingBack]) -> HttpResponse:
        moment, texts = _objects(request, cluster, kind, query)
        item = find(moment.state, kind.item.kind, key)
        fields = texts.described(item.kind, item.id).fields
        return unless_unchanged(request, tag_of(moment), lambda: json_response(cast(Age, {**fields, **age_of(moment)})))

    view.__name__ = f"get_{kind.singular.replace(' ', '_')}"
    view.__doc__ = f"Show one {kind.singular}.\n\nInstead of the id, a name is accepted if it is unique."
    return _route(f"{kind.endpoint}/{{key:key}}", _answer_class(f"One{_stem(kind)}", kind.shape, Age), view)


def _route(path: str, response: type, view: Callable[..., HttpResponse]) -> Route:
    url = f"clusters/{{cluster}}/{path}"
    return route("GET", url, Scope.READ, response=response, tag=TAG, extra=unchanged.IN_SCHEMA)(view)


def _answer_class(name: str, *bases: type, **fields: object) -> type:
    return new_class(name, bases, exec_body=lambda body: body.update(__annotations__=fields, __module__=__name__))


def _stem(kind: ObjectKind) -> str:
    return kind.shape.__name__.removesuffix("Data")


def _objects(request: ApiRequest, slug: str, kind: ObjectKind, query: LookingBack) -> tuple[LatestMoment, Texts]:
    if query.at and not mapping.of(kind.item.kind).has_history:
        raise ApiProblem(422, say("api-kind-without-history"), field="at")
    moment = requested_moment(request.caller.cluster(slug), query)
    # An earlier state must not replace the kept texts of the present.
    return moment, Texts(moment.state) if query.at else texts_of(moment.cluster.pk, moment.state)


def _list(request: ApiRequest, slug: str, kind: ObjectKind, query: ObjectQuery) -> HttpResponse:
    moment, texts = _objects(request, slug, kind, query)
    chosen = chosen_fields(query, kind.shape)
    described = partial(texts.described, kind.item.kind)
    ids = matching_ids(kind, query, texts)
    shape: type = kind.shape
    # Also before a 304, which keeps the `next` of a sorted list valid.
    shown, after = page_of_ids(request, query, sortable_fields(shape), ids, lambda one: described(one).fields)

    def respond() -> HttpResponse:
        items = [text_with(chosen, one.fields) if chosen else one.text for one in map(described, shown)]
        return joined_response(items, CountedClusterPage(next=after, total=len(ids), **age_of(moment)))

    return unless_unchanged(request, tag_of(moment), respond)
