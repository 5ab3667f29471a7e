"""What the backend asks the hypervisor of a node before a step that could stop a virtual machine."""

from collections.abc import Collection, Mapping, Sequence
from typing import Protocol

from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.whole_cluster.hold import StopPace
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import Command


class Hypervisor(Protocol):
    """Machines of the cluster are named by the id of their role. None means that the answer is missing."""

    async def running(self, node: Transport) -> frozenset[str] | None:
        """Return the machines that run on the node now."""

    async def using(self, node: Transport, folders: Collection[str], ignored: Collection[str]) -> frozenset[str] | None:
        """Return those that have a file in one of the folders, or may have one. `ignored` ones are not examined."""

    def drain_targets(self, commands: Sequence[Command]) -> Mapping[str, str]:
        """Return the node (by id) for each machine that these commands drain, unless Pacemaker may choose."""

    def down_nodes(self) -> frozenset[str]:
        """Return the ids of the nodes whose hypervisor was down at the last observation."""

    def stop_pace(self, view: View) -> StopPace:
        """Return how the machines stop when the whole cluster shuts down."""


class NoHypervisor:
    """For a cluster that is managed without its virtual machines."""

    async def running(self, node: Transport) -> frozenset[str] | None:
        return frozenset()

    async def using(self, node: Transport, folders: Collection[str], ignored: Collection[str]) -> frozenset[str] | None:
        return frozenset()

    def drain_targets(self, commands: Sequence[Command]) -> Mapping[str, str]:
        return {}

    def down_nodes(self) -> frozenset[str]:
        return frozenset()

    def stop_pace(self, view: View) -> StopPace:
        return StopPace()
