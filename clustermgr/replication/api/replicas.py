"""The replicas of all clusters, whether they would start, and the machines without one."""

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime
from typing import Annotated, Literal

from django.http import HttpResponse
from ninja import Query
from pydantic import Field

from clustermgr.replication.domain.pairs import Side, is_read
from clustermgr.replication.domain.starts import Takeover, verdict_on
from clustermgr.replication.presenters.filters import CONDITIONS, MAX_FILTER
from clustermgr.replication.presenters.takeovers import answer_on, count_unreplicated, takeovers_about
from clustermgr.replication.services.survey import Replicated, Survey, survey_for
from clusters.api.caller import ApiRequest
from clusters.api.reading.lists import (
    CountedPage,
    Page,
    Paging,
    counted_response,
    list_response,
    page_of,
    refuse_unknown_parameters,
)
from clusters.api.routes import route
from clusters.api.schemas import Output
from clusters.api.verdict_values import VerdictValue, verdict_json
from clusters.domain.items import Role
from clusters.domain.requests.scopes import Scope
from clusters.domain.values.replication import ReplicationState
from clusters.domain.verdicts.verdict import VerdictAnswer
from clusters.presenters.current_state import state_of

TAG = "Replication"
NOT_FOUND = "Null if this side is in no cluster that the caller may read."


class MachineOfCluster(Output):
    cluster: str
    machine: Annotated[str, Field(description="Its id, for actions.")]
    name: str
    stale: Annotated[bool, Field(description="The cluster has not responded lately: this is its last known state.")]


class ReplicationSide(MachineOfCluster):
    state: ReplicationState


class UnreplicatedMachine(MachineOfCluster):
    read: Annotated[bool, Field(description="False: its node has not described it, so it may have a replica.")]


class ReplicatedMachine(Output):
    id: str
    name: str
    primary: Annotated[ReplicationSide | None, Field(description=NOT_FOUND)]
    replica: Annotated[ReplicationSide | None, Field(description=NOT_FOUND)]
    primary_server: str | None
    replica_server: str | None
    extended: bool
    health: Annotated[str, Field(description="The worse of both sides: `normal`, `unknown`, `warning` or `critical`.")]
    interval_s: int | None
    age_s: Annotated[int | None, Field(description="Of the last known copy. Null if none is known.")]
    age_read: Annotated[bool, Field(description="False: the age was not read lately, so a newer copy may exist.")]
    too_old: Annotated[bool | None, Field(description="Null if the age was not read lately.")]
    verdict: Annotated[VerdictValue, Field(description="Whether the replica would start, after those before it.")]
    would_start: Annotated[VerdictAnswer, Field(description="The answer of `verdict`.")]
    start_node: Annotated[str | None, Field(description="The id of the node on which it fits.")]
    start_order: int
    test_machine: Annotated[str | None, Field(description="Its name, during a test failover.")]
    last_test_at: Annotated[datetime | None, Field(description="Only tests through this console count.")]
    last_test_result: str | None


class ReplicationVerdict(Output):
    """Whether the replicas in one cluster would start if another is lost."""

    primary_cluster: Annotated[str | None, Field(description=NOT_FOUND)]
    replica_cluster: Annotated[str | None, Field(description=NOT_FOUND)]
    answer: str
    verdict: VerdictValue
    would_start: int
    would_not_start: int
    unknown: int
    without_replica: Annotated[int | None, Field(description="Machines of the primary cluster; not in the verdict.")]


class ReplicatedMachineList(CountedPage):
    items: list[ReplicatedMachine]


class ReplicationVerdictList(Page):
    items: list[ReplicationVerdict]


class UnreplicatedMachineList(CountedPage):
    items: list[UnreplicatedMachine]


class ClusterFilter(Paging):
    cluster: str = Field("", max_length=100, description="Only those with a side in this cluster.")


class NameFilters(ClusterFilter):
    q: str = Field("", max_length=MAX_FILTER, description="Words in the name, cluster or tags.")


class ReplicaFilters(NameFilters):
    show: Literal["unhealthy", "may-not-start", "untested"] | None = Field(None, description="Only such replicas.")


@route("GET", "replication", Scope.READ, response=ReplicatedMachineList, tag=TAG)
def list_replicas(request: ApiRequest, query: Query[ReplicaFilters]) -> HttpResponse:
    """List the machines of all clusters with their replicas."""
    survey, slug = requested_survey(request, query)
    lines = list(filter(CONDITIONS[query.show or ""], survey.matching(query.q, slug)))
    page, after = sorted_page(lines, query, lambda line: line.pair.id)
    return counted_response([_describe(survey, line) for line in page], after, len(lines))


@route("GET", "replication/verdicts", Scope.READ, response=ReplicationVerdictList, tag=TAG)
def list_replication_verdicts(request: ApiRequest, query: Query[ClusterFilter]) -> HttpResponse:
    """List whether the replicas would start if the cluster of their primaries is lost."""
    survey, slug = requested_survey(request, query)
    page, after = sorted_page(takeovers_about(survey, slug), query, lambda found: f"{found.primary}:{found.replica}")
    return list_response([_verdict(survey, takeover) for takeover in page], after)


@route("GET", "replication/without-replica", Scope.READ, response=UnreplicatedMachineList, tag=TAG)
def list_machines_without_replica(request: ApiRequest, query: Query[NameFilters]) -> HttpResponse:
    """List the machines for which their cluster reports no replica."""
    survey, slug = requested_survey(request, query)
    machines = list(survey.unreplicated(query.q, slug))
    page, after = sorted_page(machines, query, lambda found: f"{found[0].slug}:{found[1].id}")
    items = [
        UnreplicatedMachine(**_machine(survey, cluster.slug, role), read=is_read(state_of(cluster), role))
        for cluster, role in page
    ]
    return counted_response(items, after, len(machines))


def requested_survey(request: ApiRequest, query: ClusterFilter) -> tuple[Survey, str]:
    refuse_unknown_parameters(request, query)
    return survey_for(request.caller.user), query.cluster and request.caller.cluster(query.cluster).slug


def sorted_page[T](rows: Iterable[T], query: Paging, id_of: Callable[[T], str]) -> tuple[Sequence[T], str | None]:
    return page_of(sorted((row for row in rows if id_of(row) > query.after), key=id_of), query.limit, id_of)


def _machine(survey: Survey, slug: str, role: Role) -> MachineOfCluster:
    return {"cluster": slug, "machine": role.id, "name": role.name, "stale": slug not in survey.current}


def _side(survey: Survey, side: Side | None) -> ReplicationSide | None:
    return ReplicationSide(**_machine(survey, side.cluster, side.role), state=side.replication.state) if side else None


def _describe(survey: Survey, line: Replicated) -> ReplicatedMachine:
    pair, freshness = line.pair, line.freshness
    own = pair.sides[-1].replication
    return {
        "id": pair.id,
        "name": pair.name,
        "primary": _side(survey, pair.primary),
        "replica": _side(survey, pair.replica),
        "primary_server": own.primary_server or None,
        "replica_server": own.replica_server or None,
        "extended": pair.is_extended,
        "health": freshness.health,
        "interval_s": freshness.interval_s,
        "age_s": None if freshness.age is None else int(freshness.age.total_seconds()),
        "age_read": freshness.is_read,
        "too_old": freshness.is_too_old if freshness.is_read else None,
        "verdict": verdict_json(line.start.verdict, survey.names[pair.sides[-1].cluster]),
        "would_start": line.start.verdict.answer,
        "start_node": line.start.node or None,
        "start_order": line.place,
        "test_machine": own.test.name if own.test else None,
        "last_test_at": line.last_test.ended_at if line.last_test else None,
        "last_test_result": line.last_test.result if line.last_test else None,
    }


def _verdict(survey: Survey, takeover: Takeover) -> ReplicationVerdict:
    return {
        "primary_cluster": takeover.primary or None,
        "replica_cluster": takeover.replica or None,
        "answer": answer_on(survey, takeover),
        "verdict": verdict_json(verdict_on(takeover), survey.names.get(takeover.replica, {})),
        "would_start": takeover.count(VerdictAnswer.YES),
        "would_not_start": takeover.count(VerdictAnswer.NO),
        "unknown": takeover.count(VerdictAnswer.UNKNOWN),
        "without_replica": count_unreplicated(survey.clusters[takeover.primary]) if takeover.primary else None,
    }
