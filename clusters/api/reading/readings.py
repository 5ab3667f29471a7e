"""The use of processors, memory, storage and networks: of all nodes or machines now, and of one over time."""

from dataclasses import replace
from datetime import datetime
from typing import Annotated, Literal

from django.http import HttpResponse
from django.utils import timezone
from ninja import Query
from pydantic import BaseModel, Field

from clusters.api.caller import ApiRequest
from clusters.api.reading.chosen_fields import ChoosingFields, chosen_fields, text_with
from clusters.api.reading.fields import Description, Identity
from clusters.api.reading.filters import ObjectFilters, matching_ids, query_class
from clusters.api.reading.finding import Finder
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.lists import Age, CountedClusterPage, age_of, joined_response, refuse_unknown_parameters
from clusters.api.reading.moments import LatestMoment, moment_of
from clusters.api.reading.objects.nodes import NODES
from clusters.api.reading.sorting import Sorting, page_of_ids, sortable_fields
from clusters.api.reading.subjects import find_subject, with_kind
from clusters.api.reading.texts import texts_of
from clusters.api.routes import Route, route
from clusters.api.schemas import Output, json_response
from clusters.contract.backend import Reading
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.requests.scopes import Scope
from clusters.ledger.readings import stored
from clusters.presenters.current_state import load_state_once
from clusters.presenters.details.readings import is_old, is_stopped, measured_item
from clusters.presenters.details.usage import PERIODS

TAG = "Capacity"


class Measures(Output):
    cpu_percent: Annotated[int | None, Field(description="Of its own processors.")]
    memory_mb: Annotated[int | None, Field(description="The memory in use; for a machine, its demand.")]
    read_mb_s: Annotated[float | None, Field(description="From disks. In rates, a megabyte has 1,000,000 bytes.")]
    written_mb_s: float | None
    requests_s: Annotated[float | None, Field(description="Requests to disks per second.")]
    received_mb_s: float | None
    sent_mb_s: float | None


class LatestReading(Identity, Measures):
    """The use of a node or machine. Values are null if they were not measured, or if the machine does not run."""

    cpus: int | None
    memory_total_mb: Annotated[int | None, Field(description="The memory that the node or machine has.")]


class MeasuredAt(Output):
    measured_at: Annotated[
        datetime | None, Field(description="The time of the last readings. If they are old, `stale` is true.")
    ]


class ReadingPage(CountedClusterPage, MeasuredAt):
    """A part of a list of readings."""


class LatestReadingList(ReadingPage):
    items: list[LatestReading]


class StepStart(Output):
    at: Annotated[datetime, Field(description="The beginning of the step, by the console's clock.")]


class MeanReading(StepStart, Measures):
    """The means of one step; null without measurements. The last step has the latest reading instead."""


class ReadingSeries(Identity, MeasuredAt, Age):
    step_s: int
    steps: Annotated[list[MeanReading], Field(description="The oldest first.")]


class ReadingQuery(ChoosingFields, Sorting, ObjectFilters):
    """The parameters of a list of readings, without the filters of its kind."""


class SeriesQuery(BaseModel):
    about: str = Field(max_length=300, description="The node or machine: `node/HV01`, `machine/APP-01`.")
    period: Literal["hour", "day", "week"] = Field("hour", description="In steps of 1, 15 or 120 minutes.")


@route("GET", "clusters/{cluster}/readings", Scope.READ, response=ReadingSeries, tag=TAG)
def get_readings(request: ApiRequest, cluster: str, query: Query[SeriesQuery]) -> HttpResponse:
    """Show the use of a node or machine in the last hour, day or week."""
    refuse_unknown_parameters(request, query)
    moment = moment_of(request.caller.cluster(cluster))
    key = find_subject(Finder(moment.state), with_kind(query.about), (Node.kind, Role.kind))
    span = PERIODS[query.period].span
    found = stored.recent(moment.cluster.pk, key, timezone.now(), span)
    first = found.last - span.step * (span.count - 1)
    series: ReadingSeries = {
        "id": key.id,
        "name": moment.state[key].name,
        "measured_at": found.at,
        **_age(moment, found.at),
        "step_s": int(span.step.total_seconds()),
        "steps": [{"at": first + span.step * place, **_measures(mean)} for place, mean in enumerate(found.means)],
    }
    return json_response(series)


def readings_route(kind: ObjectKind, measured: str) -> Route:
    """Return the list of the latest readings of a kind. They are stored under the kind `measured`."""

    def view(request: ApiRequest, cluster: str, query: ReadingQuery) -> HttpResponse:
        refuse_unknown_parameters(request, query)
        return _list(request, moment_of(load_state_once(request.caller.cluster(cluster))), kind, measured, query)

    view.__annotations__["query"] = Annotated[query_class(kind, ReadingQuery), Query(...)]  # type: ignore[type-arg]
    view.__name__ = f"list_{kind.singular}_readings"
    view.__doc__ = f"List how much the {kind.plural} use of processors, memory, storage and networks."
    url = f"clusters/{{cluster}}/{kind.singular}-readings"
    return route("GET", url, Scope.READ, response=LatestReadingList, tag=TAG)(view)


def _list(
    request: ApiRequest, moment: LatestMoment, kind: ObjectKind, measured: str, query: ReadingQuery
) -> HttpResponse:
    chosen = chosen_fields(query, LatestReading)
    texts = texts_of(moment.cluster.pk, moment.state)
    ids = matching_ids(kind, query, texts)
    at = stored.latest_at(moment.cluster.pk)
    keys = (Key(measured, identity) for identity in ids)
    # The last reading of a stopped role is from before the stop.
    latest = stored.latest(
        moment.cluster.pk, [key for key in keys if not is_stopped(measured_item(moment.cluster, key))]
    )

    def describe(identity: str) -> LatestReading:
        return _describe(
            texts.described(kind.item.kind, identity).fields, latest.get(Key(measured, identity), Reading())
        )

    shown, after = page_of_ids(request, query, sortable_fields(LatestReading), ids, describe)
    page = ReadingPage(next=after, total=len(ids), measured_at=at, **_age(moment, at))
    return joined_response([text_with(chosen, describe(identity)) for identity in shown], page)


def _age(moment: LatestMoment, measured_at: datetime | None) -> Age:
    return age_of(replace(moment, stale=True) if measured_at and is_old(measured_at, timezone.now()) else moment)


def _describe(fields: Description, reading: Reading) -> LatestReading:
    return {
        "id": fields["id"],
        "name": fields["name"],
        "cpus": fields["cpus"],
        "memory_total_mb": fields["memory_mb"],
        **_measures(reading),
    }


def _measures(reading: Reading) -> Measures:
    return {
        "cpu_percent": reading.cpu,
        "memory_mb": reading.memory_mb,
        "read_mb_s": _rounded(reading.read_mb_s),
        "written_mb_s": _rounded(reading.written_mb_s),
        "requests_s": _rounded(reading.requests_s),
        "received_mb_s": _rounded(reading.received_mb_s),
        "sent_mb_s": _rounded(reading.sent_mb_s),
    }


def _rounded(rate: float | None) -> float | None:
    return None if rate is None else round(rate, 3)


NODE_READINGS = readings_route(NODES, Node.kind)
