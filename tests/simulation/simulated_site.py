"""Many simulated clusters in one console, with a clock that the test sets. Each is controlled as a controller does."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from random import Random

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import samples
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.commands import (
    ClearFault,
    Command,
    InjectFault,
    MoveRole,
    PauseNode,
    ResumeNode,
    SetRole,
    StartRole,
)
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import GroupSet, Role
from clusters.domain.messages import say
from clusters.domain.operations import Submit
from clusters.incidents.evaluator import Evaluator
from clusters.ledger import lease, ledger, snapshots
from clusters.ledger.pace import Pace
from clusters.models import Cluster, Ledger
from clusters.operations import services
from clusters.operations.decisions import advance_all
from clusters.operations.offline_actions import with_offline_actions
from clusters.operations.unsafe_starts import without_unsafe
from vms.domain.commands import LiveMigrate, TurnOffMachine

EVENING = datetime(2026, 3, 1, 22, 30, tzinfo=UTC)


@dataclass
class SimulatedCluster:
    """A cluster and its controller. Its clock differs from that of the console by `ahead`."""

    cluster: Cluster
    engine: Engine
    ahead: timedelta
    pace: Pace = field(default_factory=Pace)
    cursor: int = 0
    is_unreachable: bool = False

    def observe(self, now: datetime) -> None:
        """Let the cluster run until now, store what has changed, and send it the new commands."""
        self.cluster.refresh_from_db()
        if not self.cluster.enabled:
            return
        open_operations = ledger.open_operations(self.cluster.pk)
        seen = self._last_known(now) if self.is_unreachable else self._read(now)
        sets = seen.state.all(GroupSet)
        decision = advance_all(
            open_operations, self.engine.tasks, seen.at, (), (), not self.is_unreachable, sets=sets, state=seen.state
        )
        decision = without_unsafe(self.cluster.pk, seen.state, open_operations, decision, now)
        decision = with_offline_actions(seen.state, open_operations, decision)
        term = lease.acquire(self.cluster.pk, "a-test", now + timedelta(days=1))
        assert term
        ledger.commit(self.cluster.pk, term, seen, decision.changed, now, self.pace, open_operations)
        Evaluator(self.cluster.pk, term).evaluate(Ledger.objects.get(cluster=self.cluster), {}, now)
        lease.release(self.cluster.pk, term)
        for effect in decision.effects:
            if isinstance(effect, Submit):
                self.engine.submit(effect.key, effect.command)
            else:
                self.engine.cancel(effect.key)

    def _read(self, now: datetime) -> Observation:
        engine = self.engine
        engine.run_until((now + self.ahead - engine.origin) // timedelta(milliseconds=1))
        transitions, log = engine.journal.since(self.cursor)
        self.cursor = engine.journal.count
        sources = (Source(MAIN_SOURCE, now, every_s=8.0),)
        return Observation(engine.moment(), engine.state(), dict(engine.tasks), transitions, log, sources=sources)

    def _last_known(self, now: datetime) -> Observation:
        known = snapshots.current(self.cluster.pk)
        return Observation(known.at or now, known.state, sources=(Source(MAIN_SOURCE, None, say("timeout")),))


class Site:
    """All clusters of a console, for one seed."""

    def __init__(self, chance: Random, operator: User, clusters: int, monkeypatch: pytest.MonkeyPatch) -> None:
        self.chance, self.operator, self.now = chance, operator, EVENING
        monkeypatch.setattr(timezone, "now", lambda: self.now)
        self.clusters: list[SimulatedCluster] = []
        self.added = 0
        for _ in range(clusters):
            self.add()

    def add(self) -> None:
        """Add a cluster and observe it."""
        self.added += 1
        name, ahead = f"C{self.added:02}", timedelta(minutes=self.chance.choice((0, 0, 0, 95, -400)))
        # Few have a load balancer, which takes long to simulate for days.
        profile, size = (
            self.chance.choice(("2008R2", "2012R2", "2012R2", "2025")),
            self.chance.choice(((2, 2), (2, 4), (3, 3))),
        )
        options: dict[str, object] = {"sample": "sized", "began": str(self.now + ahead), "profile": profile}
        options |= dict(zip(("nodes", "machines"), size, strict=True))
        cluster = services.add_cluster(name.lower(), name, "simulator", options)
        engine = samples.sized(self.now + ahead, name, profile, *size)
        self.clusters.append(SimulatedCluster(cluster, engine, ahead))
        self.clusters[-1].observe(self.now)

    def remove(self, removed: SimulatedCluster) -> None:
        """Remove a cluster from the console."""
        self.clusters.remove(removed)
        services.remove_cluster(removed.cluster)
        snapshots.forget_removed()

    def work(self) -> None:
        """Request something of a few clusters, and observe these and some others."""
        for cluster in self.chance.sample(self.clusters, self.chance.randint(1, 5)):
            cluster.is_unreachable = self.chance.random() < 0.1
            with suppress(services.Refused):
                services.request(cluster.cluster, self._command(cluster.engine), self.operator, "maintenance")
            cluster.observe(self.now)
            self.now += timedelta(seconds=self.chance.choice((0, 2)))
            cluster.observe(self.now)

    def _command(self, engine: Engine) -> Command:
        node = self.chance.choice(engine.facts.nodes()).id
        machine = self.chance.choice([role.id for role in engine.facts.all(Role) if role.id.startswith("VM")])
        makers: tuple[Callable[[], Command], ...] = (
            lambda: LiveMigrate(machine),
            lambda: MoveRole(machine),
            lambda: TurnOffMachine(machine),
            lambda: StartRole(machine),
            lambda: SetRole(machine, (("priority", self.chance.choice(("high", "low"))),)),
            lambda: PauseNode(node, drain=False),
            lambda: ResumeNode(node),
            lambda: InjectFault(Fault(FaultType.POWER, node)),
            lambda: InjectFault(Fault(FaultType.GUEST_CRASH, machine)),
            ClearFault,
        )
        return self.chance.choice(makers)()
