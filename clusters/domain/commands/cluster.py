"""Commands for the cluster as a whole, its quorum and its core resources."""

from clusters.domain.commands.definition import Command, OfCluster, Replay, WithTarget, WithValues, as_command
from clusters.domain.state import State


@as_command("start-cluster", Replay.CONVERGE, scenario="start-cluster")
class StartCluster(OfCluster):
    pass


@as_command("stop-cluster", Replay.CONVERGE, scenario="stop-cluster", time_limit_h=6)
class StopCluster(OfCluster):
    """Stop all roles, and the Cluster service on all nodes (D15)."""


@as_command("start-updating", Replay.ONCE)
class StartUpdating(OfCluster):
    """Begin a run of Cluster-Aware Updating in its clustered role."""


@as_command("set-cluster", Replay.CONVERGE)
class SetCluster(WithValues, OfCluster):
    """Change cluster properties, with names as in FCM (MaximumParallelMigrations, MoveTypeThreshold, ...)."""

    def undo(self, before: State) -> Command | None:
        """Return the present settings of the balancer. Other properties may affect roles immediately, so they stay."""
        present = dict(before.cluster.properties)
        is_balancer = all(name.startswith("AutoBalancer") and name in present for name, _ in self.values)
        return SetCluster(tuple((name, present[name]) for name, _ in self.values)) if is_balancer else None


@as_command("move-core", Replay.CONVERGE, scenario="move-core [to=<node>]")
class MoveCore(WithTarget, OfCluster):
    """Change the owner node of the core resources: cluster name, IP address and disk witness."""

    def undo(self, before: State) -> Command:
        return MoveCore(before.cluster.current_host)


@as_command("rename-cluster", Replay.CONVERGE, scenario="rename-cluster <name>")
class RenameCluster(OfCluster):
    """Give the cluster another name."""

    new_name: str

    def undo(self, before: State) -> Command | None:
        return RenameCluster(before.cluster.name) if before.cluster.name else None
