"""The envelope of a list: one page of objects, where the next one begins, and how old the data is."""

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime
from typing import Annotated, TypeVar

from django.http import HttpRequest, HttpResponse
from pydantic import BaseModel, Field

from clusters.api.problems import ApiProblem
from clusters.api.reading.moments import LatestMoment
from clusters.api.schemas import Output, json_text
from clusters.domain.messages import say
from clusters.domain.values.legible import legible

T = TypeVar("T")

MAX_LIMIT = 1000


class Paging(BaseModel):
    """The parameters of every list."""

    limit: int = Field(100, ge=1, le=MAX_LIMIT, description="The most objects in this answer.")
    after: str = Field("", description="`next` of the previous answer.")


class Page(Output):
    """A part of a list. Each list adds `items`."""

    next: Annotated[
        str | None, Field(description="The value of `after` for the next part. Null at the end of the list.")
    ]


class Age(Output):
    position: Annotated[
        str, Field(description="`epoch:number` of the cluster's last change. Changes are watched from here.")
    ]
    observed_at: Annotated[datetime | None, Field(description="When the cluster last responded. Null if it never has.")]
    stale: Annotated[bool, Field(description="The cluster has not responded lately: this is its last known state.")]


class ClusterPage(Page, Age):
    """A part of a list of one cluster."""


def age_of(moment: LatestMoment) -> Age:
    return {"position": moment.position, "observed_at": moment.observed_at, "stale": moment.stale}


def page_of(rows: Iterable[T], limit: int, id_of: Callable[[T], object]) -> tuple[Sequence[T], str | None]:
    """Return the first rows, and the id of the last of them if there are more. At most `limit + 1` rows are read."""
    found: list[T] = []
    for row in rows:
        if len(found) == limit:
            return found, str(id_of(found[-1]))
        found.append(row)
    return found, None


def list_response(values: Iterable[Output], after: str | None) -> HttpResponse:
    """Return a `Page`."""
    return joined_response(map(json_text, values), {"next": after})


def cluster_list_response(moment: LatestMoment, values: Iterable[Output], after: str | None) -> HttpResponse:
    """Return a `ClusterPage`."""
    return joined_response(map(json_text, values), ClusterPage(next=after, **age_of(moment)))


def joined_response(texts: Iterable[str], fields: Page) -> HttpResponse:
    """Return a list whose objects are JSON already."""
    return HttpResponse(f'{{"items":[{",".join(texts)}],{json_text(fields)[1:]}', "application/json")


def refuse_unknown_parameters(request: HttpRequest, query: BaseModel) -> None:
    """Raise ApiProblem for a parameter that the list does not have. Otherwise, a mistyped filter would select all."""
    known = type(query).model_fields
    if (unknown := next((name for name in request.GET if name not in known), None)) is not None:
        name = legible(unknown[:100])
        raise ApiProblem(422, say("unknown-filter", name=name, known=", ".join(known)), field=name)
