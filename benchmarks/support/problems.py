"""The steps of `bench_problems.py`. They run in the checkout that is measured, so they use nothing else of this one."""

import json
import time
from datetime import timedelta
from statistics import mean
from uuid import uuid4

import django

django.setup()

# ruff: noqa: E402 (Django is set up before the models are imported)
from django.core.management import call_command
from django.utils import timezone

from clustermgr.backends.simulator.machines import samples
from clustermgr.server.garbage_collection import keep_collections_short
from clusters.contract.backend import Observation
from clusters.domain.commands import Command, PauseNode
from clusters.domain.items import Role
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.current_state import load_state_once
from clusters.presenters.lists.summary import summarize
from vms.domain.commands import LiveMigrate

MIGRATIONS = 30
IDLE_CLUSTERS = 1000
IDLE_SECONDS = 600


class Watched:
    def __init__(self, name: str, process: str, nodes: int, machines: int) -> None:
        self.engine = samples.sized(timezone.now(), name, "2012R2", nodes, machines)
        self.engine.jitter = 0
        self._cluster = services.add_cluster(name, name, "simulator")
        self._term = lease.acquire(self._cluster.pk, process, timezone.now()) or 0
        self._pace = Pace()
        self._cursor = 0

    def run(self, command: Command | None, seconds: int) -> Observation:
        if command:
            self.engine.submit(uuid4().hex, command)
        self.engine.run_until(self.engine.now + seconds * 1000)
        news = self.engine.journal.since(self._cursor)
        self._cursor = self.engine.journal.count
        return Observation(self.engine.moment(), self.engine.state(), {}, *news)

    def store(self, observation: Observation) -> None:
        ledger.commit(self._cluster.pk, self._term, observation, (), timezone.now(), self._pace)

    def follow(self, observation: Observation, worker: IncidentWorker) -> float:
        """Return the milliseconds of processor time from the observation to the summary."""
        began = time.process_time()
        self.store(observation)
        worker.evaluate(timezone.now())
        summarize(load_state_once(Cluster.objects.get(pk=self._cluster.pk)))
        return 1000 * (time.process_time() - began)


def changes() -> dict[str, float]:
    large, worker = Watched("large", "large", 64, 8000), IncidentWorker("large")
    large.follow(large.run(None, 10), worker)
    drained = large.engine.facts.nodes()[0].id
    roles = [role.id for role in large.engine.facts.all(Role) if role.is_workload and role.owner != drained]

    def migrations(chosen: list[str]) -> float:
        steps = [step for role in chosen for step in ((LiveMigrate(role), 1), (None, 60))]
        return mean(large.follow(large.run(*step), worker) for step in steps)

    calm = migrations(roles[:MIGRATIONS])
    large.follow(large.run(PauseNode(drained), 3600), worker)
    return {"a change, ms": calm, "a change with a drained node, ms": migrations(roles[-MIGRATIONS:])}


def idle() -> dict[str, float]:
    for number in range(IDLE_CLUSTERS):
        small = Watched(f"small{number}", "idle", 2, 10)
        small.store(small.run(None, 10))
    now = timezone.now()
    IncidentWorker("idle").evaluate(now)
    worker, began = IncidentWorker("idle"), time.process_time()
    worker.evaluate(now)
    restarted = time.process_time()
    for second in range(IDLE_SECONDS):
        worker.evaluate(now + timedelta(seconds=second))
    return {
        "idle clusters after a restart, s": restarted - began,
        "ten idle minutes, s": time.process_time() - restarted,
    }


if __name__ == "__main__":
    call_command("migrate", verbosity=0)
    keep_collections_short()
    print(json.dumps(changes() | idle()))
