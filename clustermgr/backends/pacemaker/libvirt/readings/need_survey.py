"""Keeps the reports of all nodes current, in the background: a file system that hangs blocks the program."""

import asyncio
from collections.abc import Callable, Hashable, Mapping
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.libvirt.readings.need_reports import PROGRAM, NeedsReport, question, read_report
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from vms.domain.needs.rule import StartNeed

DEADLINE_SECONDS = 60.0
WAIT_SECONDS = 1.0  # how long an observation waits for the answer to a new question
MAX_AGE = timedelta(minutes=1)
PAUSE_FOR_A_NEED = timedelta(milliseconds=20)  # so that thousands of files do not keep nodes and console busy
FEW_NEEDS = 200


class Survey:
    """`reports` are by the name of the node. `version` changes with them. `now` is wall time."""

    def __init__(self, transports: Mapping[str, Transport], now: Callable[[], datetime]) -> None:
        self.reports: dict[str, NeedsReport] = {}
        self.version = 0
        self._transports = transports
        self._now = now
        self._asked: dict[str, tuple[datetime, frozenset[StartNeed], Hashable]] = {}
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self._failed: set[str] = set()

    async def ask(self, needs: frozenset[StartNeed], situations: Mapping[str, Hashable]) -> None:
        """Ask the nodes whose reports are old, lack a need, or are from another situation, as before a restart."""
        for node in [node for node, task in self._tasks.items() if task.done()]:
            self._tasks.pop(node).result()  # raises unexpected errors
        for node in self._asked.keys() - situations.keys():
            del self._asked[node]
            self._forget(node)
        pause = max(len(needs) - FEW_NEEDS, 0) * PAUSE_FOR_A_NEED
        awaited = []
        for node in situations.keys() - self._tasks.keys():
            at, asked, situation = self._asked.get(node, (self._now() - pause, None, None))
            is_new = situation != situations[node] or (asked is not needs and node not in self._failed)
            if self._now() - at >= (pause if is_new else pause + MAX_AGE):
                self._asked[node] = self._now(), needs, situations[node]
                self._tasks[node] = asyncio.create_task(self._ask(node, needs))
                awaited += [self._tasks[node]] if is_new and node not in self._failed else []
        if awaited:
            await asyncio.wait(awaited, timeout=WAIT_SECONDS)

    async def close(self) -> None:
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _ask(self, node: str, needs: frozenset[StartNeed]) -> None:
        try:
            finished = await self._transports[node].run(PROGRAM, DEADLINE_SECONDS, question(needs))
            report = read_report(finished.out, needs, self._transports)
        except TransportError, UnreadableOutput:
            self._failed.add(node)
            self._forget(node)
        else:
            self._failed.discard(node)
            self._keep(node, report)

    def _forget(self, node: str) -> None:
        """Make the needs unknown. The mounts stay, so that a volume which hangs does not disappear."""
        if last := self.reports.get(node):
            self._keep(node, NeedsReport(last.mounts, last.real))

    def _keep(self, node: str, report: NeedsReport) -> None:
        if self.reports.get(node) != report:
            self.reports[node] = report
            self.version += 1
