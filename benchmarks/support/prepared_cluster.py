"""The answers of a Pacemaker cluster with libvirt, from prepared output. Its clock advances and its counters rise.

No resource provides the files of the machines, so every node is asked about all of them.
"""

import re
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from functools import cached_property

from benchmarks.bench_pacemaker import output_for
from benchmarks.support import prepared_corosync
from benchmarks.support.cib import cib, with_operation
from benchmarks.support.prepared_hosts import PreparedHosts
from clustermgr.backends.pacemaker.observing.queries import COROSYNC_CONF, LINKS, MONITOR, QUORUM
from clusters.contract.ssh.transport import Finished

TIMES = re.compile(r'(last_updated|last_update time)="[^"]*"')
Output = dict[tuple[str, ...], Finished]


class PreparedCluster:
    """Nodes are named node1, node2 and so on. `change` stops the machine vm0, or starts it again."""

    def __init__(self, nodes: int, machines: int, now: Callable[[], datetime] = lambda: datetime.now(UTC)) -> None:
        self.nodes = [f"node{number}" for number in range(1, nodes + 1)]
        self._machines = [f"vm{number}" for number in range(machines)]
        self._text = cib(nodes, machines)
        self._running = output_for(self._text)[1]
        self._now = now
        self._changes = 0
        self._output = self._running
        self._corosync = {node: self._corosync_on(node) for node in self.nodes}
        self._hosts = PreparedHosts(self._machines, self._machines_on, now)
        self.unanswered: set[str] = set()

    @cached_property
    def _stopped(self) -> Output:
        return output_for(with_operation(self._text, "vm0", 1, "stop", 1))[1]

    def change(self) -> None:
        self._changes += 1
        output = self._stopped if self._changes % 2 else self._running
        updates = f'num_updates="{4 + self._changes}"'
        self._output = {
            argv: Finished(0, re.sub(r'num_updates="\d+"', updates, one.out, count=1), "")
            for argv, one in output.items()
        }

    def answer(self, node: str, argv: Sequence[str], stdin: str = "") -> Finished:
        """Return the result of a program. One that has no prepared answer fails, and is added to `unanswered`."""
        if tuple(argv) == MONITOR:
            now = self._now().isoformat(" ", "seconds")
            return Finished(0, TIMES.sub(rf'\1="{now}"', self._output[MONITOR].out), "")
        if known := self._output.get(tuple(argv)) or self._corosync[node].get(tuple(argv)):
            return known
        if (text := self._hosts.answer(node, argv, stdin)) is not None:
            return Finished(0, text, "")
        self.unanswered.add(" ".join(argv))
        return Finished(1, "", "not measured")

    def _corosync_on(self, node: str) -> Output:
        return {
            QUORUM: Finished(0, prepared_corosync.quorum(self.nodes, node), ""),
            LINKS: Finished(0, prepared_corosync.links(self.nodes, node), ""),
            COROSYNC_CONF: Finished(0, prepared_corosync.configuration(self.nodes), ""),
        }

    def _machines_on(self, node: str) -> list[str]:
        here = self._machines[self.nodes.index(node) :: len(self.nodes)]
        return [name for name in here if name != "vm0" or self._changes % 2 == 0]
