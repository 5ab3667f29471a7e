"""Cluster-Aware Updating: a run that drains, patches and resumes one node after the other."""

from collections.abc import Generator, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import count

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.commands import Command, Failback, PatchNode, PauseNode, ResumeNode
from clusters.domain.items import Node
from clusters.domain.operations import Phase
from clusters.domain.values.node_states import IN_SERVICE

RESTART_MS = 900_000  # the default of RebootTimeoutMinutes
Work = Generator[None, None, bool]
"""Yields while it waits for the simulator, and returns whether it has succeeded."""


@dataclass(frozen=True, slots=True)
class Report:
    """Each node gets one update."""

    started_at: datetime
    succeeded: int
    failed: int
    is_stopped: bool


class Cau:
    def __init__(self, engine: Engine) -> None:
        self.is_installed = True  # the nodes have its cmdlets
        self.started_at: datetime | None = None  # of the run in progress
        self.reports: list[Report] = []
        self._engine, self._numbers = engine, count()
        self._run: Iterator[None] = iter(())
        self._is_stopping = False

    def start(self, now: datetime) -> None:
        """Raises ValueError during a run."""
        if self.started_at:
            raise ValueError("An Updating Run is already in progress on the cluster.")
        later = [report.started_at + timedelta(seconds=1) for report in self.reports[-1:]]
        self.started_at, self._is_stopping = max([now, *later]), False
        self._run = self._update_nodes(self.started_at)

    def stop(self) -> None:
        """End the run after its present node."""
        self._is_stopping = True

    def follow(self) -> None:
        """Continue the run as far as the simulator has come."""
        next(self._run, None)

    def _update_nodes(self, started_at: datetime) -> Iterator[None]:
        results = []
        for node in self._engine.facts.nodes():
            if self._is_stopping:
                break
            results.append((yield from self._update(node.id)))
        self.reports.append(Report(started_at, results.count(True), results.count(False), self._is_stopping))
        self.started_at = None

    def _update(self, node: str) -> Work:
        is_updated = (
            (yield from self._carry_out(PauseNode(node)))
            and (yield from self._carry_out(PatchNode(node)))
            and (yield from self._restart(node))
        )
        return (yield from self._carry_out(ResumeNode(node, Failback.IMMEDIATE))) and is_updated

    def _carry_out(self, command: Command) -> Work:
        key = f"winlab-cau-{next(self._numbers)}"
        self._engine.submit(key, command)
        while self._engine.is_open(key):
            yield
        return self._engine.tasks[key].phase is Phase.SUCCEEDED

    def _restart(self, node: str) -> Work:
        end = self._engine.now + RESTART_MS
        for is_awaited in (False, True):
            while self._is_in_service(node) != is_awaited and self._engine.now < end:
                yield
        return self._is_in_service(node)

    def _is_in_service(self, node: str) -> bool:
        found = self._engine.facts.find(Node, node)
        return found is not None and found.state in IN_SERVICE
