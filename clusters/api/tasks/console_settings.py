"""What the endpoints for settings of the console share. All need the scope `admin`, and so a token for all clusters."""

from collections.abc import Iterable
from typing import Annotated, Any

from pydantic import Field

from clusters.api.problems import ApiProblem
from clusters.api.schemas import Input, Output
from clusters.domain.messages import say
from clusters.domain.values.legible import legible
from clusters.models import Cluster

ALL = "*"
ONE_OR_ALL = "The id of a cluster, or `*` for all clusters, also future ones."
ALL_CLUSTERS = "All clusters, also future ones, without copies."
MAX_CLUSTERS = 1000


class SelectedClusters(Output):
    all_clusters: Annotated[bool, Field(description=ALL_CLUSTERS)]
    clusters: Annotated[list[str], Field(description="Their ids. Empty with `all_clusters`.")]


class ClusterSelection(Input):
    all_clusters: bool | None = Field(None, description=f"{ALL_CLUSTERS} The default, unless you give `clusters`.")
    # Null is refused: an empty variable of a script must not select all clusters.
    clusters: list[str] = Field(default_factory=list, max_length=MAX_CLUSTERS, description="Only these, by their ids.")

    def selection(self, had_all: bool, stored: Iterable[Cluster]) -> dict[str, Any]:
        """Return both values for a form. The stored selection stays if neither is given. Raises ApiProblem."""
        if self.all_clusters and self.clusters:
            raise ApiProblem(422, say("fields-exclude", field="clusters", other="all_clusters"), field="clusters")
        is_listed = "clusters" in self.model_fields_set
        has_all = (had_all and not is_listed) if self.all_clusters is None else self.all_clusters
        is_replaced = not has_all and (is_listed or had_all)
        chosen = [_cluster(slug, "clusters") for slug in self.clusters] if is_replaced else stored
        return {"all_clusters": has_all, "clusters": [cluster.pk for cluster in chosen]}


def selected_clusters(has_all: bool, stored: Iterable[Cluster]) -> SelectedClusters:
    return {"all_clusters": has_all, "clusters": [] if has_all else sorted(cluster.slug for cluster in stored)}


def one_or_all(text: str) -> Cluster | None:
    """Return the cluster with this id, or None for all clusters. Raises ApiProblem."""
    return None if text == ALL else _cluster(text, "cluster")


def _cluster(slug: str, field: str) -> Cluster:
    """Return the cluster, also a disabled one: it keeps its settings."""
    cluster = Cluster.objects.filter(slug=slug).first()
    if cluster is None:
        raise ApiProblem(422, say("setting-cluster-unknown", text=legible(slug[:100])), field=field)
    return cluster
