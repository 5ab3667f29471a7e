"""Simulates the first hour of a new demo cluster, so that its history and its graphs are not empty.

The simulator and the controller work as always, but with a clock that passes the hour in seconds. Everything that they
record has happened in the simulated cluster at the time that is shown.
"""

import asyncio
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial

from channels.db import database_sync_to_async
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.server.backend_table import create_simulator
from clusters.domain.commands import Command, PauseNode, ResumeNode
from clusters.domain.operations import OPEN
from clusters.ledger import lease, processes
from clusters.models import Cluster, Operation
from clusters.operations import services
from clusters.operations.controller import Controller
from vms.domain.commands import LiveMigrate

HOUR = timedelta(hours=1)
IDLE_STEP = timedelta(minutes=1)  # the graphs have one value a minute
BUSY_STEP = timedelta(seconds=10)  # operations end when the controller observes their end
RENEWAL_SECONDS = 1.0  # between attempts to renew the lease
REQUESTER = "demo"


@dataclass(frozen=True, slots=True)
class Request:
    """An operation of the first hour, and how long after its beginning it is requested."""

    after: timedelta
    command: Command
    reason: str


REQUESTS = {
    "amsterdam": (
        Request(timedelta(minutes=14), LiveMigrate("WEB-PROD-03"), "Example of a live migration"),
        Request(timedelta(minutes=27), PauseNode("AMS-HV01"), "Example of maintenance"),
        Request(timedelta(minutes=36), ResumeNode("AMS-HV01"), "Example of maintenance"),
    )
}
"""By sample."""


class _Clock:
    """A clock that the simulation sets."""

    def __init__(self, began: datetime) -> None:
        self.now = began

    def moment(self) -> datetime:
        return self.now

    def seconds(self) -> float:
        return self.now.timestamp()


def acquire_lease(cluster: Cluster) -> int:
    """Take control of a new cluster, in the transaction that adds it. Return the term of the lease."""
    term = lease.acquire(cluster.pk, processes.own_name(), lease.clock())
    assert term is not None
    return term


def simulate(cluster: Cluster, term: int, began: datetime) -> None:
    """Simulate the cluster from `began` until now, then release its lease."""
    try:
        asyncio.run(_simulate_under_lease(cluster, term, _Clock(began)))
    finally:
        lease.release(cluster.pk, term)


async def _simulate_under_lease(cluster: Cluster, term: int, clock: _Clock) -> None:
    renewing = asyncio.create_task(_renew_lease(cluster))
    try:
        await _simulate(cluster, term, clock)
    finally:
        renewing.cancel()
        await asyncio.gather(renewing, return_exceptions=True)


async def _renew_lease(cluster: Cluster) -> None:
    while True:
        await _in_thread(lambda: lease.renew_all(processes.own_name(), (cluster.pk,), lease.clock()))()
        await asyncio.sleep(RENEWAL_SECONDS)


async def _simulate(cluster: Cluster, term: int, clock: _Clock) -> None:
    # Only `close` writes a checkpoint: one each minute would take a quarter of the time.
    backend = create_simulator(cluster, clock.seconds, checkpoint_s=2 * HOUR.total_seconds())
    # With the clock of the simulation as stopwatch, the graphs have no gaps on a slow computer.
    controller = Controller(cluster.pk, backend, term, clock=clock.moment, stopwatch=clock.seconds)
    began = clock.now
    is_busy = False
    requests = list(REQUESTS.get(cluster.options["sample"], ()))
    while clock.now < timezone.now():
        if requests and clock.now - began >= requests[0].after:
            await _in_thread(_request)(cluster, requests.pop(0), clock.now)
            is_busy = True
        await controller.step()
        is_busy = is_busy and await _in_thread(_has_open_operations)(cluster)
        clock.now += BUSY_STEP if is_busy else IDLE_STEP
    # The last step may be up to a minute ago, and the cluster continues from its last observation.
    clock.now = timezone.now()
    await controller.step()
    await backend.close()


def _request(cluster: Cluster, request: Request, at: datetime) -> None:
    """Request the operation in the name of the demo, because no real user has."""
    operation = services.request(cluster, request.command, User(username=REQUESTER, is_superuser=True), request.reason)
    Operation.objects.filter(pk=operation.pk).update(requested_at=at)


def _has_open_operations(cluster: Cluster) -> bool:
    return Operation.objects.filter(cluster=cluster, status__in=list(OPEN)).exists()


_in_thread = partial(database_sync_to_async, thread_sensitive=False)
