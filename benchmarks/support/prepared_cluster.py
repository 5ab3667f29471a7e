"""The answers of a Pacemaker cluster with libvirt, from prepared output. Its clock advances and its counters rise.

No resource provides the files of the machines, so every node is asked about all of them.
"""

import re
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from functools import cached_property
from pathlib import Path

from benchmarks.bench_pacemaker import output_for
from benchmarks.support.cib import cib, with_operation
from clustermgr.backends.pacemaker.observing.queries import MONITOR
from clusters.contract.ssh.transport import Finished

DEFINITION = (
    "<domain><name>{0}</name><memory>1048576</memory><devices><disk><source file='/srv/{0}/disk.qcow2'/>"
    "<target dev='vda'/></disk></devices></domain>"
)
NODE_INFO = "CPU(s): 64\nMemory size: 1073741824 KiB\n"
TIMES = re.compile(r'(last_updated|last_update time)="[^"]*"')
BUSY_NS_PER_SECOND = 100_000_000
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
        if tuple(argv) == MONITOR:
            now = self._now().isoformat(" ", "seconds")
            return Finished(0, TIMES.sub(rf'\1="{now}"', self._output[MONITOR].out), "")
        if argv[-1] == "needs":
            paths = "\n".join(line.removeprefix("path ") for line in stdin.splitlines() if line.startswith("path "))
            parts = node, paths, *[""] * 5, "1 1 0:50 / /srv rw - nfs4 files:/vms rw", *[""] * 5
            return Finished(0, "".join(f"{part}\0" + "0\0" for part in parts), "")
        if "domstats" in argv:
            return Finished(0, self._statistics(node), "")
        if "nodeinfo" in argv:
            return Finished(0, NODE_INFO, "")
        if "dumpxml" in argv or argv[-1].endswith(".xml"):
            return Finished(0, DEFINITION.format(Path(argv[-1]).stem), "")
        if "as-root" in argv or argv[0] in ("df", "find", "mountpoint"):
            return Finished(0, "9000 900" if "--output=size,used" in argv else "", "")
        return self._output.get(tuple(argv), Finished(1, "", "not measured"))

    def _statistics(self, node: str) -> str:
        busy_ns = int(self._now().timestamp() % 1_000_000 * BUSY_NS_PER_SECOND)
        figures = f"  state.state=1\n  balloon.maximum=1048576\n  vcpu.current=1\n  vcpu.0.time={busy_ns}\n"
        here = self._machines[self.nodes.index(node) :: len(self.nodes)]
        running = (name for name in here if name != "vm0" or self._changes % 2 == 0)
        return "".join(f"Domain: '{name}'\n{figures}\n" for name in running)
