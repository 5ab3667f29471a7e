"""The envelope of a list: one page of objects, where the next one begins, and how old the data is."""

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime
from typing import Annotated, Literal

from django.http import HttpRequest, HttpResponse
from pydantic import BaseModel, Field

from clusters.api.problems import ApiProblem
from clusters.api.reading.moments import LatestMoment
from clusters.api.schemas import Output, json_text
from clusters.domain.messages import say
from clusters.domain.values.legible import legible

MAX_LIMIT = 1000


class Paging(BaseModel):
    """The parameters of every list."""

    limit: int = Field(100, ge=1, le=MAX_LIMIT, description="The most objects in this answer.")
    after: str = Field("", description="`next` of the previous answer.")


class RecordPaging(Paging):
    """The parameters of a list that grows without a limit."""

    order: Literal["newest", "oldest"] = Field("newest", description="Which end of the list comes first.")
    count: bool = Field(False, description="Also give `total`. For a long list, this takes time.")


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


class Counted(Output):
    total: Annotated[int, Field(description="How many match the filters now, in all parts together.")]


class CountedOnRequest(Output):
    total: Annotated[int | None, Field(description="With `count`: how many match the filters, in all parts together.")]


class CountedPage(Page, Counted):
    """A part of a list, with the length of the whole."""


class CountedClusterPage(ClusterPage, Counted):
    """A part of a list of one cluster, with the length of the whole."""


def age_of(moment: LatestMoment) -> Age:
    return {"position": moment.position, "observed_at": moment.observed_at, "stale": moment.stale}


def page_of[T](rows: Iterable[T], limit: int, id_of: Callable[[T], object]) -> tuple[Sequence[T], str | None]:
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


def counted_response(values: Iterable[Output], after: str | None, total: int) -> HttpResponse:
    """Return a `CountedPage`."""
    return joined_response(map(json_text, values), CountedPage(next=after, total=total))


def counted_cluster_response(
    moment: LatestMoment, values: Iterable[Output], after: str | None, total: int
) -> HttpResponse:
    """Return a `CountedClusterPage`."""
    return joined_response(map(json_text, values), CountedClusterPage(next=after, total=total, **age_of(moment)))


def joined_response(texts: Iterable[str], fields: Page) -> HttpResponse:
    """Return a list whose objects are JSON already."""
    return HttpResponse(f'{{"items":[{",".join(texts)}],{json_text(fields)[1:]}', "application/json")


def refuse_unknown_parameters(request: HttpRequest, query: BaseModel) -> None:
    """Raise ApiProblem for a parameter that the list does not have. Otherwise, a mistyped filter would select all."""
    known = type(query).model_fields
    if (unknown := next((name for name in request.GET if name not in known), None)) is not None:
        name = legible(unknown[:100])
        raise ApiProblem(422, say("unknown-filter", name=name, known=", ".join(known)), field=name)
