"""Commands for networks."""

from clusters.domain.commands.definition import Command, OfCluster, OfNetwork, Replay, WithValues, as_command
from clusters.domain.commands.values import present_values
from clusters.domain.items import Network
from clusters.domain.migration_networks import migration_networks
from clusters.domain.state import State


@as_command("set-network", Replay.CONVERGE)
class SetNetwork(WithValues, OfNetwork):
    """Change a network: name, use (none, cluster, cluster-client), metric (0: the cluster sets it)."""

    def undo(self, before: State) -> Command | None:
        """Return the present values. An automatic metric becomes automatic again."""
        network = before.find(Network, self.network)
        if network is None:
            return None
        values = dict(present_values(network, self.values))
        if "metric" in values and network.automatic_metric:
            values["metric"] = "0"
        return SetNetwork(self.network, tuple(values.items()))


@as_command("set-migration-networks", Replay.CONVERGE, scenario="migration-networks <network>...")
class SetMigrationNetworks(OfCluster):
    """Choose the networks for live migrations. A migration uses the first one that connects both nodes."""

    networks: tuple[str, ...]

    def undo(self, before: State) -> Command:
        return SetMigrationNetworks(tuple(network.id for network in migration_networks(before)))
