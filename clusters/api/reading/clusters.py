"""The clusters, with their state, their quorum, and the age of their data."""

from datetime import UTC, datetime
from typing import Annotated, Literal

from django.http import HttpResponse
from ninja import Query
from pydantic import Field

from clusters.access import selectors
from clusters.access.permissions import NOBODY, Audience
from clusters.api.caller import ApiRequest
from clusters.api.reading import unchanged
from clusters.api.reading.chosen_fields import ChoosingFields, chosen_fields, text_with
from clusters.api.reading.earlier import LookingBack, requested_moment
from clusters.api.reading.filters import ObjectFilters, Values, name_test, require_known, words_in
from clusters.api.reading.lists import (
    Age,
    CountedPage,
    age_of,
    joined_response,
    refuse_unknown_parameters,
)
from clusters.api.reading.moments import LatestMoment, moment_of, moments_of
from clusters.api.reading.properties import property_values
from clusters.api.reading.sorting import Sorting, page_of_ids, sortable_fields
from clusters.api.reading.unchanged import digest, unless_unchanged
from clusters.api.routes import route
from clusters.api.schemas import MessageOut, Output, json_response, json_text, message_json
from clusters.domain import codec
from clusters.domain.messages import Message
from clusters.domain.requests.scopes import Scope
from clusters.domain.states import QuorumModel
from clusters.models import Cluster
from clusters.presenters.current_state import load_state_once, load_states_once
from clusters.presenters.lists.role_counts import role_counts
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.pages.copy_origin import origin_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.searching import has, words_of

ClusterState = Literal["ok", "warning", "critical", "unknown"]
STATES: tuple[ClusterState, ...] = ("ok", "ok", "warning", "unknown", "critical")
"""By severity."""
UNKNOWN = STATES.index("unknown")
ClusterLevel = Literal["ok", "planned", "warning", "unknown", "critical"]
LEVELS: tuple[ClusterLevel, ...] = ("ok", "planned", "warning", "unknown", "critical")
"""By severity."""


class QuorumData(Output):
    model: QuorumModel
    dynamic: bool
    forced: bool
    votes: int
    votes_needed: int
    votes_present: int
    survives: Annotated[int, Field(description="How many nodes may fail at the same time without loss of quorum.")]


class CopyData(Output):
    original: Annotated[
        str | None, Field(description="The id of the original, if it exists and the token may read it.")
    ]
    original_name: Annotated[
        str | None, Field(description="Null if it is unknown, or hidden because the names were replaced.")
    ]
    taken_at: datetime
    names_replaced: bool


class ClusterData(Age):
    """A cluster. Actions on it name the object `self`."""

    id: Annotated[str, Field(description="The part of its URL.")]
    name: str
    description: str
    backend: Annotated[str, Field(description="simulator, pacemaker or windows.")]
    copy_of: Annotated[
        CopyData | None, Field(description="Null unless the cluster is a copy, whose failures are rehearsed.")
    ]
    version: str | None
    state: Annotated[ClusterState, Field(description="The same as `level`, but `ok` during planned work.")]
    level: Annotated[
        ClusterLevel, Field(description="That of its worst problem, as pages show it. Planned work is no problem.")
    ]
    has_quorum: Annotated[
        bool | None, Field(description="Null while this is unknown, as when the cluster does not respond.")
    ]
    quorum: Annotated[QuorumData | None, Field(description="Null while `has_quorum` is.")]
    current_host: Annotated[str | None, Field(description="The id of the node with the core cluster group.")]
    current_host_name: str | None
    node_count: int | None
    role_count: Annotated[int | None, Field(description="Without the groups that the cluster uses itself.")]
    failing_since: Annotated[datetime | None, Field(description="Since when the cluster does not respond.")]
    failure: Annotated[MessageOut | None, Field(description="Why the cluster does not respond.")]
    empty_sites: Annotated[list[str], Field(description="The names of the sites without nodes.")]
    remarks: list[MessageOut]
    address: Annotated[str | None, Field(description="The IP address of the cluster itself.")]
    properties: Annotated[dict[str, int | str], Field(description="Those that the cluster reports, by name.")]


class ClusterList(CountedPage):
    items: list[ClusterData]


class ClusterQuery(ChoosingFields, Sorting, ObjectFilters):
    state: Values = Field([], description="Only clusters with this `state`.")
    level: Values = Field([], description="Only clusters with this `level`.")


@route("GET", "clusters", Scope.READ, response=ClusterList, tag="Objects", extra=unchanged.IN_SCHEMA)
def list_clusters(request: ApiRequest, query: Query[ClusterQuery]) -> HttpResponse:
    """List the clusters that this token may read.

    The default order is by id.
    """
    refuse_unknown_parameters(request, query)
    states = words_in(query.state or STATES)
    levels = words_in(query.level or LEVELS)
    words = words_of(query.q)
    require_known("state", states, set(STATES))
    require_known("level", levels, set(LEVELS))
    clusters = sorted(load_states_once(selectors.clusters(request.caller.audience)), key=lambda cluster: cluster.slug)
    chosen = chosen_fields(query, ClusterData)
    has_name = name_test(query.name or ["*"])
    described = filter(has_name, (_describe(moment, request.caller.audience) for moment in moments_of(clusters)))
    wanted = (one for one in described if one["state"] in states and one["level"] in levels)
    matching = {one["id"]: one for one in wanted if has(_searched(one), words)}
    ids, after = page_of_ids(request, query, sortable_fields(ClusterData), list(matching), matching.__getitem__)
    found = [matching[slug] for slug in ids]
    page = CountedPage(next=after, total=len(matching))
    items = (text_with(chosen, one) for one in found)
    return unless_unchanged(request, _tag(page, *found), lambda: joined_response(items, page))


@route("GET", "clusters/{cluster}", Scope.READ, response=ClusterData, tag="Objects", extra=unchanged.IN_SCHEMA)
def get_cluster(request: ApiRequest, cluster: str, query: Query[LookingBack]) -> HttpResponse:
    """Show one cluster."""
    moment = requested_moment(load_state_once(request.caller.cluster(cluster)), query)
    found = _describe(moment, request.caller.audience)
    return unless_unchanged(request, _tag(None, found), lambda: json_response(found))


def describe_cluster(cluster: Cluster, audience: Audience = NOBODY) -> ClusterData:
    """Describe the cluster. The audience decides what is said about the original of a copy."""
    return _describe(moment_of(cluster), audience)


def _describe(moment: LatestMoment, audience: Audience) -> ClusterData:
    cluster = moment.cluster
    source = moment.source
    info = moment.state.cluster
    summary = summarize(cluster)
    names = names_of(moment.state)
    quorum = _quorum(moment, summary)
    severity = max(summary.severity, UNKNOWN if moment.stale and not summary.is_shut_down else 0)
    return {
        "id": cluster.slug,
        "name": cluster.name,
        "description": summary.description,
        "backend": cluster.backend,
        "copy_of": _copy_of(cluster, audience),
        "version": summary.profile or None,
        "state": STATES[severity],
        "level": LEVELS[severity],
        "has_quorum": info.has_quorum if quorum else None,
        "quorum": quorum,
        "current_host": info.current_host or None,
        "current_host_name": names.get(info.current_host),
        "node_count": None if summary.never_responded else len(summary.nodes),
        "role_count": None if summary.never_responded else role_counts(cluster).listed,
        "failing_since": source.failing_since if source else None,
        "failure": message_json(codec.decode_as(Message, source.error), names) if source and source.error else None,
        "empty_sites": list(info.empty_sites),
        "remarks": [message_json(message, names) for message in (info.hint, *info.remarks) if message],
        "address": info.address or None,
        "properties": property_values(info),
        **age_of(moment),
    }


def _copy_of(cluster: Cluster, audience: Audience) -> CopyData | None:
    origin = origin_of(cluster, audience)
    if origin is None:
        return None
    return {
        "original": origin.slug or None,
        "original_name": origin.name or None,
        "taken_at": origin.taken_at.astimezone(UTC),
        "names_replaced": origin.names_replaced,
    }


def _quorum(moment: LatestMoment, summary: ClusterSummary) -> QuorumData | None:
    """Return the votes, if they are current. They also are while only nodes without quorum respond."""
    info = moment.state.cluster
    is_lost = summary.contact.without_quorum and info.has_quorum is False
    if info.has_quorum is None or (moment.stale and not is_lost):
        return None
    return {
        "model": info.quorum_model,
        "dynamic": info.dynamic_quorum,
        "forced": info.forced,
        "votes": info.votes,
        "votes_needed": info.votes_needed,
        "votes_present": info.votes_present,
        "survives": info.survives,
    }


def _searched(cluster: ClusterData) -> str:
    return "\n".join((cluster["id"], cluster["name"], cluster["description"], cluster["state"])).casefold()


def _tag(page: CountedPage | None, *clusters: ClusterData) -> str:
    """Return a tag of the content, because a cluster's name changes without a new position."""
    return digest(json_text([page, *(cluster | {"observed_at": None} for cluster in clusters)]))
