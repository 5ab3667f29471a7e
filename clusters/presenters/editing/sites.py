"""The sites of the nodes on the page "Placement and start order"."""

from dataclasses import dataclass

from clusters.domain.commands import SetSite
from clusters.domain.items import key_of
from clusters.domain.versions.features import missing_feature
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.editing.affinity_rules import Button, button
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class NodeSite:
    node: str
    site: str
    change: Button


@dataclass(frozen=True, slots=True)
class Sites:
    """The content of `clusters/placement/_sites.html`. `refusal` says why the cluster has no sites."""

    nodes: tuple[NodeSite, ...]
    empty: tuple[str, ...]  # sites without nodes
    refusal: str


def present_sites(cluster: Cluster) -> Sites:
    """Return all nodes with their sites."""
    state = state_of(cluster)
    return Sites(
        tuple(
            NodeSite(node.name, node.site, button(state, cluster.slug, "set-site", key_of(node)))
            for node in state.nodes()
        ),
        state.cluster.empty_sites,
        sentence(missing_feature(state, SetSite)),
    )
