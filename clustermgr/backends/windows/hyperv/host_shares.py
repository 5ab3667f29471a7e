"""The memory that each host needs for itself: its capacity, less that of its machines and what Hyper-V can give out."""

from collections import defaultdict

from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.records import Record
from clusters.domain.items import Node
from clusters.domain.placement.host_memory import HostShare
from clusters.domain.values.item_copies import updated
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

WITH_MEMORY = (Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL)
AT_REST = (*WITH_MEMORY, Power.OFF, Power.SAVED)


class HostShares:
    def __init__(self, facts: Facts) -> None:
        self._facts = facts
        self._shares = defaultdict[str, HostShare](HostShare)
        self._free_mb: dict[str, int] = {}  # by host: readings that are not used yet

    def take(self, answer: TableAnswer) -> None:
        """A host that stops reporting keeps its last share, which says more than an assumed one."""
        if answer.is_complete("freememory") and (free_mb := _free_mb(answer.records("freememory"))) is not None:
            self._free_mb[answer.host] = free_mb

    def update(self, *, is_migrating: bool) -> None:
        """Use the readings of hosts whose size is known. Windows does not name the target of a migration."""
        for host in list(self._free_mb):
            node = self._facts.draft.find(Node, self._facts.node_id(host))
            if node and not node.memory_mb:
                continue
            free_mb = self._free_mb.pop(host)
            machines_mb = None if is_migrating or node is None else self._machines_mb(node.id)
            if node and node.memory_mb and machines_mb is not None:
                self._shares[host].take(node.memory_mb - free_mb - machines_mb)
                self._facts.draft.put(updated(node, host_memory_mb=self._shares[host].mb))

    def _machines_mb(self, node: str) -> int | None:
        """Return the memory of all machines of the node; None while it is changing or unknown."""
        draft = self._facts.draft
        machines = [machine for machine in draft.all(VirtualMachine) if machine.owner == node]
        machines += [outside.machine for outside in draft.all(UnclusteredMachine) if outside.node == node]
        sizes = [machine.memory_mb for machine in machines if machine.power in WITH_MEMORY]
        if None in sizes or any(machine.power not in AT_REST for machine in machines):
            return None
        return sum(filter(None, sizes))


def _free_mb(balancers: list[Record]) -> int | None:
    """Without NUMA spanning, each NUMA node has a balancer."""
    whole = [row for row in balancers if row.lookup("Name") in ("system balancer", "_total")]
    amounts = [row.number("AvailableMemory") for row in whole[:1] or balancers]
    return sum(filter(None, amounts)) if amounts and None not in amounts else None
