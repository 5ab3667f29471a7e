"""Makes the two addresses of a kind of observed objects: its list, and one object."""

from bisect import bisect_right
from collections.abc import Callable
from types import GenericAlias, new_class
from typing import Annotated, cast

from django.http import HttpResponse
from ninja import Query

from clusters.api.caller import ApiRequest
from clusters.api.reading import unchanged
from clusters.api.reading.filters import Searching, query_class, tests_of
from clusters.api.reading.finding import find
from clusters.api.reading.kinds import ObjectKind, shown_kinds
from clusters.api.reading.lists import Age, ClusterPage, age_of, joined_response, page_of, refuse_unknown_parameters
from clusters.api.reading.moments import LatestMoment, moment_of
from clusters.api.reading.texts import texts_of
from clusters.api.reading.unchanged import tag_of, unless_unchanged
from clusters.api.routes import Route, route
from clusters.api.schemas import json_response
from clusters.domain.requests.scopes import Scope

TAG = "Objects"


def kind_routes() -> list[Route]:
    """Return the addresses of all kinds."""
    return [make(kind) for kind in shown_kinds().values() for make in (_list_route, _object_route)]


def _list_route(kind: ObjectKind) -> Route:
    def view(request: ApiRequest, cluster: str, query: Searching) -> HttpResponse:
        moment = moment_of(request.caller.cluster(cluster))
        refuse_unknown_parameters(request, query)
        return _list(request, moment, kind, query)

    view.__annotations__["query"] = Annotated[query_class(kind), Query(...)]  # type: ignore[type-arg]
    view.__name__ = f"list_{kind.address.replace('-', '_')}"
    view.__doc__ = f"List the {kind.plural}.\n\nThe list is ordered by id. A filter can be given several times."
    return _route(
        kind.address, _answer_class(f"{_stem(kind)}List", ClusterPage, items=GenericAlias(list, kind.shape)), view
    )


def _object_route(kind: ObjectKind) -> Route:
    def view(request: ApiRequest, cluster: str, key: str) -> HttpResponse:
        moment = moment_of(request.caller.cluster(cluster))
        item = find(moment.state, kind.item.kind, key)
        fields = texts_of(moment.cluster.pk, moment.state).described(item.kind, item.id).fields
        return unless_unchanged(request, tag_of(moment), lambda: json_response(cast(Age, {**fields, **age_of(moment)})))

    view.__name__ = f"get_{kind.singular.replace(' ', '_')}"
    view.__doc__ = f"Show one {kind.singular}.\n\nInstead of the id, a name is accepted if it is unique."
    return _route(f"{kind.address}/{{key:key}}", _answer_class(f"One{_stem(kind)}", kind.shape, Age), view)


def _route(path: str, response: type, view: Callable[..., HttpResponse]) -> Route:
    address = f"clusters/{{cluster}}/{path}"
    return route("GET", address, Scope.READ, response=response, tag=TAG, extra=unchanged.IN_SCHEMA)(view)


def _answer_class(name: str, *bases: type, **fields: object) -> type:
    return new_class(name, bases, exec_body=lambda body: body.update(__annotations__=fields, __module__=__name__))


def _stem(kind: ObjectKind) -> str:
    return kind.shape.__name__.removesuffix("Data")


def _list(request: ApiRequest, moment: LatestMoment, kind: ObjectKind, query: Searching) -> HttpResponse:
    tests = tests_of(kind, query, moment.state)

    def respond() -> HttpResponse:
        texts = texts_of(moment.cluster.pk, moment.state)
        name = kind.item.kind
        ids = texts.ids(name)
        # By comparison, not by place: the last object of the previous part may be gone.
        objects = (texts.described(name, identity) for identity in ids[bisect_right(ids, query.after) :])
        matching = (one for one in objects if all(test(one.fields) for test in tests)) if tests else objects
        found, after = page_of(matching, query.limit, lambda one: one.item.id)
        return joined_response([one.text for one in found], ClusterPage(next=after, **age_of(moment)))

    return unless_unchanged(request, tag_of(moment), respond)
