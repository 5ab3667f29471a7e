"""Rules for the networks of a cluster: their metrics, and which changes would cut connections."""

from collections.abc import Iterable, Mapping
from itertools import combinations

from clusters.domain.commands import Command, SetMigrationNetworks, SetNetwork
from clusters.domain.items import Network, Node, Resource
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.migration_networks import connected_nodes
from clusters.domain.state import State
from clusters.domain.states import NetworkUse
from clusters.domain.text.amounts import is_between
from clusters.domain.values.node_states import IN_SERVICE

MAX_METRIC = 2**31 - 1
FAST_MBIT = 10_000


def migration_mb_s(speed_mbit: int) -> float:
    """Return the speed of live migrations on a network: 1,100 MB/s of 10,000 Mbit/s."""
    return speed_mbit * 0.11


def automatic_metrics(networks: Iterable[Network]) -> Mapping[str, int]:
    """Return the metrics that the cluster sets itself: lowest for fast networks that clients do not use."""
    metrics: dict[str, int] = {}
    # In a fixed order, so that networks that are alike keep their metrics.
    for network in sorted(networks, key=lambda network: network.id):
        if network.use is NetworkUse.NONE:
            metrics[network.id] = 0
            continue
        base = 70_000 if network.use is NetworkUse.CLUSTER_AND_CLIENT else 30_000
        metric = base + (240 if network.speed_mbit >= FAST_MBIT else 384)
        while metric in metrics.values():
            metric += 1
        metrics[network.id] = metric
    return metrics


def refusal(state: State, command: Command) -> Message:
    """Return why the change of networks is not possible, or NOTHING."""
    if isinstance(command, SetMigrationNetworks):
        return _migration_refusal(state, command.networks)
    if not isinstance(command, SetNetwork):
        return NOTHING
    network = state.find(Network, command.network)
    if network is None:
        return say("no-such-object")
    checks = {"name": _name_refusal, "use": _use_refusal, "metric": _metric_refusal}
    for name, text in command.values:
        if name not in checks:
            return say("no-such-property", name=name)
        if reason := checks[name](state, network, text):
            return reason
    return NOTHING


def _migration_refusal(state: State, chosen: tuple[str, ...]) -> Message:
    if not chosen:
        return say("migrations-need-network")
    unknown = next((identity for identity in chosen if state.find(Network, identity) is None), "")
    return say("no-such-network", network=unknown) if unknown else NOTHING


def _name_refusal(state: State, network: Network, text: str) -> Message:
    if not text.strip():
        return say("network-needs-name")
    names = {other.name.casefold() for other in state.all(Network) if other.id != network.id}
    return say("network-name-in-use", name=text.strip()) if text.strip().casefold() in names else NOTHING


def _metric_refusal(state: State, network: Network, text: str) -> Message:
    return NOTHING if is_between(text, 0, MAX_METRIC) else say("metric-out-of-range", value=text, most=MAX_METRIC)


def _use_refusal(state: State, network: Network, text: str) -> Message:
    """Return why the network is still needed: by the cluster, or by roles that clients reach at their address."""
    if text not in tuple(NetworkUse):
        return say("not-a-value", value=text)
    others = [other for other in state.all(Network) if other.id != network.id]
    if text == NetworkUse.NONE and network.use is not NetworkUse.NONE:
        cluster_networks = {other.id for other in others if other.use is not NetworkUse.NONE}
        if not cluster_networks:
            return say("last-cluster-network", network=network.name)
        if pair := _pair_without(state, network.id, cluster_networks):
            return say("only-network-between", network=network.name, node=pair[0], other=pair[1])
    was_for_clients = network.use is NetworkUse.CLUSTER_AND_CLIENT and text != NetworkUse.CLUSTER_AND_CLIENT
    if was_for_clients and all(other.use is not NetworkUse.CLUSTER_AND_CLIENT for other in others):
        roles = {resource.role for resource in state.all(Resource) if resource.type == "ip-address"}
        if roles:
            return say("last-client-network", network=network.name, count=len(roles))
    return NOTHING


def _pair_without(state: State, network: str, others: set[str]) -> tuple[str, str] | None:
    """Return two members that only this network connects, or None."""
    members = {node.id for node in state.all(Node) if node.state in IN_SERVICE}
    here = connected_nodes(state, {network})
    elsewhere = connected_nodes(state, others)
    pairs = combinations(sorted(members & here.keys()), 2)
    return next((pair for pair in pairs if not elsewhere.get(pair[0], set()) & elsewhere.get(pair[1], set())), None)
