"""The inventory for Ansible: all machines in one answer, without a query for any of them."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from json.encoder import encode_basestring_ascii as quoted

from django.http import HttpResponse
from ninja import Query
from pydantic import BaseModel, Field

from clusters.access import selectors
from clusters.api.caller import ApiRequest
from clusters.api.reading import unchanged
from clusters.api.reading.filters import Values
from clusters.api.reading.lists import refuse_unknown_parameters
from clusters.api.reading.moments import LatestMoment, moments_of
from clusters.api.reading.texts import texts_of
from clusters.api.reading.unchanged import digest, tag_of, unless_unchanged
from clusters.api.routes import route
from clusters.api.schemas import Output, json_text
from clusters.domain.requests.scopes import Scope
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_states_once
from vms.api.reading.hosts import (
    ClusterVariables,
    Host,
    HostVariables,
    MachineVariables,
    ReachableMachineVariables,
    as_host,
    group_name,
    unique_names,
)


class InventoryGroup(Output):
    hosts: list[str]


class InventoryMeta(Output):
    """The value of `_meta`."""

    hostvars: dict[str, ReachableMachineVariables | MachineVariables | HostVariables]


class InventoryQuery(BaseModel):
    cluster: Values = Field([], description="The ids of the clusters. Without any: all readable ones but copies.")
    nodes: bool = Field(False, description="Also list the nodes, in the groups `cluster_nodes` and `nodes_CLUSTER`.")


@dataclass(frozen=True, slots=True)
class Inventory:
    """The hosts with their cluster and their unique names, and the names of the hosts in each group."""

    hosts: list[tuple[str, Host]]
    names: list[str]
    groups: dict[str, list[str]]


ANSWER = dict[str, InventoryGroup | InventoryMeta]


@route("GET", "inventory", Scope.READ, response=ANSWER, tag="Objects", extra=unchanged.IN_SCHEMA)
def get_inventory(request: ApiRequest, query: Query[InventoryQuery]) -> HttpResponse:
    """Return the machines as an inventory for Ansible.

    The groups are `machines`, `cluster_ID`, `node_NAME`, `power_STATE` and `tag_TAG`. The machines of a cluster that
    has not responded lately are in no group of a node or power state.
    """
    refuse_unknown_parameters(request, query)
    readable = selectors.clusters(request.caller.audience).order_by("slug")
    found = load_states_once(readable.filter(slug__in=query.cluster) if query.cluster else readable)
    if unknown := set(query.cluster) - {cluster.slug for cluster in found}:
        raise request.caller.unknown_cluster(min(unknown))
    # A copy has the names of real machines, which would get other names here.
    moments = moments_of(found if query.cluster else all_clusters(found))
    tag = digest(" ".join(f"{moment.cluster.slug} {tag_of(moment)}" for moment in moments))
    return unless_unchanged(request, tag, lambda: _response(moments, inventory_of(moments, query.nodes)))


def inventory_of(moments: Sequence[LatestMoment], with_nodes: bool) -> Inventory:
    """Return the hosts of these clusters."""
    hosts: list[tuple[str, Host]] = []
    places: defaultdict[str, list[int]] = defaultdict(list, machines=[])
    for moment in moments:
        slug = moment.cluster.slug
        texts = texts_of(moment.cluster.pk, moment.state)
        for kind in ("vm", "node") if with_nodes else ("vm",):
            own = places[_own_group(kind, slug)]
            for identity in texts.ids(kind):
                host = texts.described(kind, identity).derived(as_host)
                own.append(len(hosts))
                groups = host.groups if moment.stale else (*host.groups, *host.state_groups)
                for group in groups:
                    places[group].append(len(hosts))
                hosts.append((slug, host))
    names = unique_names(hosts, places)
    return Inventory(hosts, names, {group: [names[place] for place in found] for group, found in places.items()})


def _own_group(kind: str, slug: str) -> str:
    """Return the group with all machines, or all nodes, of a cluster."""
    if kind == "node":
        return group_name("nodes", slug)
    return "cluster_nodes_" if slug == "nodes" else group_name("cluster", slug)


def _response(moments: Sequence[LatestMoment], inventory: Inventory) -> HttpResponse:
    endings = {
        moment.cluster.slug: json_text(
            ClusterVariables(console_cluster=moment.cluster.slug, console_stale=moment.stale)
        )[1:]
        for moment in moments
    }
    named = zip(inventory.names, inventory.hosts, strict=True)
    variables = ",".join([f"{quoted(name)}:{{{host.text},{endings[slug]}" for name, (slug, host) in named])
    groups = json_text({group: InventoryGroup(hosts=names) for group, names in inventory.groups.items()})
    return HttpResponse(f'{{"_meta":{{"hostvars":{{{variables}}}}},{groups[1:]}', "application/json")
