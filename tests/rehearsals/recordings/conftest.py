"""Simulated clusters with a controller and a clock that tests advance, and an operator's browser."""

import asyncio
from collections.abc import Callable, Iterator

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.backends.simulator.backend import Simulator
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.worker import recordings as recording_worker
from clustermgr.server.backend_table import SimulatorStorage, create_simulator, setups
from clusters.domain.commands import Command
from clusters.ledger import lease, snapshots
from clusters.ledger.simulator_store import SimulatorStore
from clusters.models import Cluster
from clusters.operations import services
from clusters.operations.controller import Controller

SETUP = """cluster profile=2025 nodes=3 witness=share name=Lab
csv vol1 on=N3
vm web db mail on=N1 memory=4g
vm build on=N2
"""


class Rig:
    """One cluster, and what its operator does in the browser."""

    def __init__(self, cluster: Cluster, user: User, loop: asyncio.Runner, setup: str = "") -> None:
        self.loop = loop
        self.cluster, self.user, self.seconds, self.browser = cluster, user, 0.0, Client()
        self.browser.force_login(user)
        store = SimulatorStorage(SimulatorStore(cluster.pk))
        self.backend = (
            Simulator(lambda: setups.engine_from_setup(setup), VIRTUAL_MACHINES, store, lambda: self.seconds)
            if setup
            else create_simulator(cluster, lambda: self.seconds)
        )
        self.controller = Controller(cluster.pk, self.backend, lease.acquire(cluster.pk, "test", timezone.now()) or 0)
        self.run(0)

    @property
    def state(self):
        return snapshots.current(self.cluster.pk).state

    def run(self, seconds: float) -> None:
        self.seconds += seconds
        self.loop.run(self.controller.step())

    def do(self, *commands: Command, seconds: float = 60, batch: str = "") -> None:
        for command in commands:
            services.request(self.cluster, command, self.user, batch=batch)
        self.run(0)
        self.run(0)
        if seconds:
            self.run(seconds)

    def address(self, name: str, *args: object) -> str:
        return reverse(name, args=[self.cluster.slug, *args])

    def switch(self, on: str):
        return self.browser.post(self.address("recording-switch"), {"on": on})

    def stop(self) -> Recording:
        self.switch("off")
        work()
        return Recording.objects.latest("pk")

    def post(self, row: Recording, do: str, **values: str):
        return self.browser.post(self.address("recording", row.pk), {"do": do, **values})

    def page(self, row: Recording) -> str:
        return " ".join(self.browser.get(self.address("recording", row.pk)).content.decode().split())

    def repeat(self, row: Recording) -> str:
        assert self.post(row, "repeat").status_code == 302
        work()
        return self.page(row)


def work() -> bool:
    """Do the next job."""
    return async_to_sync(recording_worker.RecordingWorker().step)()


@pytest.fixture
def in_this_process(monkeypatch: pytest.MonkeyPatch) -> None:
    """Calculate without a process of its own, which takes a second to start."""

    async def call(function: Callable[..., object], *args: object, timeout_s: float) -> object:
        return function(*args)

    monkeypatch.setattr(recording_worker, "call_with_low_priority", call)


@pytest.fixture
def lab(transactional_db: None) -> Iterator[Rig]:
    with asyncio.Runner() as loop:
        yield Rig(services.add_cluster("lab", "Lab", "simulator"), User.objects.create_superuser("alice"), loop, SETUP)
