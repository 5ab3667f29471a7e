"""Connections to the nodes of a Pacemaker cluster, recorded or real, that a test can interrupt, damage or delay."""

import asyncio
import math
from collections.abc import Callable, Mapping, Sequence

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.ssh.errors import NotReached, TransportError
from clusters.contract.ssh.transport import Finished, Transport, within
from tests.contract.cluster_under_test import ClusterWithSources

GARBAGE = "<pacemaker-result><status code='0'\x00\ufffd ]]> Ω" * 3


MAX_WAIT_SECONDS = math.inf
"""Tests that do not measure the time can end the programs that hang earlier."""


class NodeConnection:
    """A connection that counts the commands that change the cluster."""

    def __init__(self, inner: Transport) -> None:
        self.node = inner.node
        self.acts = 0
        self._inner = inner
        self._answer: Finished | TransportError | None = None
        self._responding = asyncio.Event()
        self._responding.set()

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        """Run the program within the deadline."""
        await within(min(deadline_s, MAX_WAIT_SECONDS), self._responding.wait(), self.node, argv)
        if isinstance(self._answer, TransportError):
            raise self._answer
        if self._answer is not None:
            return self._answer
        self.acts += changes(argv)
        return await self._inner.run(argv, deadline_s, stdin)

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        """Follow the output as the inner connection does."""
        return await self._inner.follow(argv, started, received)

    async def close(self) -> None:
        await self._inner.close()

    def answer_with(self, answer: Finished | TransportError | None) -> None:
        """Return this result for every program from now on; None: that of the node."""
        self._answer = answer

    def hang(self) -> None:
        """Let every program hang from now on."""
        self._responding.clear()

    def respond(self) -> None:
        """Let the node respond again."""
        self._answer = None
        self._responding.set()


def changes(argv: Sequence[str]) -> bool:
    """Return whether the program changes the cluster."""
    return argv[0] in ("crm_resource", "crm_attribute") or (argv[0] == "cibadmin" and argv[1] != "--query")


class PacemakerCluster(ClusterWithSources):
    """Pacemaker and libvirt with three nodes, connected as the console does it."""

    def __init__(self, nodes: Callable[[], Sequence[Transport]]) -> None:
        self._nodes = nodes
        self._connections: list[NodeConnection] = []
        self._earlier_acts = 0
        self._connect()
        self.failures: Mapping[str, Callable[[], None]] = {
            "cut": lambda: self._all_answer(lambda connection: NotReached(connection.node, reason="the cable is out")),
            "garbled": lambda: self._all_answer(lambda connection: Finished(0, GARBAGE, "")),
            "silent": lambda: self._all_answer(lambda connection: Finished(0, "", "")),
            "refusing": lambda: self._all_answer(lambda connection: Finished(4, "", "Permission denied\n")),
            "failing": lambda: self._all_answer(lambda connection: Finished(1, "", "segmentation fault\n")),
            "hung": self.hang,
        }

    async def restart(self) -> None:
        """Connect again, without any stored state."""
        await self.backend.close()
        self._earlier_acts = self.acts()
        self._connect()

    def acts(self) -> int:
        """Return how many programs that change the cluster were run."""
        return self._earlier_acts + sum(connection.acts for connection in self._connections)

    def interrupt_source(self) -> frozenset[str]:
        """Interrupt the console's connection to the last node."""
        node = self._connections[-1].node
        self._connections[-1].answer_with(NotReached(node, reason="the cable is out"))
        return frozenset({node, f"libvirt {node}"})

    def hang(self) -> None:
        """Let all nodes hang."""
        for connection in self._connections:
            connection.hang()

    def mend(self) -> None:
        """Let all nodes respond."""
        for connection in self._connections:
            connection.respond()

    def _connect(self) -> None:
        self._connections = [NodeConnection(node) for node in self._nodes()]
        self.backend = Libvirt(Pacemaker(self._connections, "lab"))

    def _all_answer(self, answer: Callable[[NodeConnection], Finished | TransportError]) -> None:
        for connection in self._connections:
            connection.answer_with(answer(connection))
