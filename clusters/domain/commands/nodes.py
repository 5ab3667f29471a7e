"""Commands for nodes."""

from datetime import datetime
from enum import StrEnum

from clusters.domain.commands.definition import Command, OfNode, Replay, WithValues, as_command
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.state import State


class Failback(StrEnum):
    """`Resume-ClusterNode -Failback` (D11, D12)."""

    NONE = "none"
    IMMEDIATE = "immediate"
    POLICY = "policy"


@as_command("pause-node", Replay.CONVERGE, scenario="pause <object>... [drain] [to=<node>]", time_limit_h=12)
class PauseNode(OfNode):
    """Pause a node, with or without a drain, as `Suspend-ClusterNode [-Drain] [-TargetNode]` does (D05-D13)."""

    # Time limit: waits for every virtual machine on the node.
    drain: bool = True
    target: str = ""
    before_updates: bool = False  # Windows moves no role if the node cannot install updates
    not_after: datetime | None = None  # cluster time; see `latest_start`
    needs_proof: bool = False  # see `proof`
    accept: tuple[str, ...] = ()  # limits; Pacemaker stops the roles that no other node can run

    def undo(self, before: State) -> Command | None:
        """Return how to undo a pause. A drain cannot be undone, because it moves roles."""
        node = before.find(Node, self.node)
        return None if self.drain or node is None or node.paused else ResumeNode(self.node, Failback.NONE)


@as_command("resume-node", Replay.CONVERGE, time_limit_h=12)
class ResumeNode(OfNode):
    """Resume a node, as `Resume-ClusterNode` does. `failback` says whether drained roles return (D11, D12)."""

    # Time limit: waits for roles that are still leaving or returning.
    failback: Failback = Failback.IMMEDIATE

    def undo(self, before: State) -> Command | None:
        """Return how to undo a resume, unless it moves roles: pausing again would not move them away."""
        returns = self.failback is not Failback.NONE and any(role.home == self.node for role in before.all(Role))
        node = before.find(Node, self.node)
        return None if returns or node is None or not node.paused else PauseNode(self.node, drain=False)


@as_command("set-storage-maintenance", Replay.CONVERGE, time_limit_h=1)
class SetStorageMaintenance(OfNode):
    """Start or end storage maintenance mode for all drives of a node, as `Enable-StorageMaintenanceMode` does."""

    on: bool = False


@as_command("start-node", Replay.CONVERGE, scenario="start-node <object>... [force] [prevent] [clear-quarantine]")
class StartNode(OfNode):
    """Start the Cluster service on a node (Q13, R05). With `prevent_quorum` it can join a cluster, but not form one."""

    force_quorum: bool = False
    prevent_quorum: bool = False
    clear_quarantine: bool = False


@as_command("stop-node", Replay.CONVERGE, scenario="stop-node <object>...", time_limit_h=6)
class StopNode(OfNode):
    """Stop the Cluster service on a node (D14)."""

    needs_proof: bool = False  # see `proof`
    stops_cluster: bool = False  # the request has further nodes, and announced that all roles stop
    accept: tuple[str, ...] = ()  # limits; see `remaining_nodes`


@as_command("shut-down-node", Replay.ONCE, scenario="shut-down-node <object>... [restart]", time_limit_h=12)
class ShutDownNode(OfNode):
    """Shut down the operating system. With DrainOnShutdown (since 2012 R2) the node is drained first."""

    # Once: a second command would shut down a node that has started again.
    restart: bool = False
    not_after: datetime | None = None  # cluster time; see `latest_start`
    needs_proof: bool = False  # see `proof`
    stops_cluster: bool = False  # as for StopNode
    stop_other_machines: bool = False  # machines outside the cluster may stop, by their automatic stop action
    accept: tuple[str, ...] = ()  # limits; see `remaining_nodes`


@as_command("evict-node", Replay.ONCE, scenario="evict <object>...", time_limit_h=12)
class EvictNode(OfNode):
    """Remove a node from the cluster, as `Remove-ClusterNode` does."""

    # Once: a second command would evict a node that was added again.
    needs_proof: bool = False  # see `proof`
    accept: tuple[str, ...] = ()  # limits; see `remaining_nodes`


@as_command("set-node", Replay.CONVERGE)
class SetNode(WithValues, OfNode):
    """Change node properties: assigned_vote (Q11)."""


@as_command("add-node", Replay.CONVERGE)
class AddNode(Command):
    """Add a server. Without a version, it has that of the cluster. `without_networks` are those that it is not
    connected to."""

    server: str
    cpus: int = 16
    memory_mb: int = 65_536
    hardware: str = ""
    site: str = ""
    version: str = ""
    without_networks: tuple[str, ...] = ()
    has_storage: bool = True

    @property
    def subject(self) -> Key:
        return Key("node", self.server)
