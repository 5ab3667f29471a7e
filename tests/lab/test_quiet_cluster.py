"""The real cluster counts as quiet after a while. A migration that is then cancelled at once restarts no guest."""

import asyncio

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.utils import timezone

from clusters.domain.operations import OPEN, Status
from clusters.ledger import lease
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.lab.guest_console import Guest
from tests.support.jumping_time import tick
from vms.domain.commands import LiveMigrate

pytestmark = [pytest.mark.lab, pytest.mark.django_db(transaction=True)]


async def until(condition):
    async with asyncio.timeout(120):
        while not await sync_to_async(condition)():
            await tick(0.05)


@pytest.mark.parametrize("delay_s", [0.0, 0.7])
async def test_a_migration_that_is_cancelled_at_once_restarts_no_guest(lab, backend, reset_machines, delay_s):
    cluster = await sync_to_async(services.add_cluster)("lab", "Lab", "pacemaker", options=lab.options())
    user = await User.objects.acreate(username="root", is_superuser=True)
    term = await sync_to_async(lease.acquire)(cluster.pk, "a-test", timezone.now())
    paces, observe = [], backend.observe

    async def observe_and_note(cursor):
        observation = await observe(cursor)
        paces.append(observation.quiet_interval_s)
        return observation

    backend.observe = observe_and_note
    controller = Controller(cluster.pk, backend, term)
    running = asyncio.create_task(controller.run())
    guest = Guest(lab, "vm1")
    try:
        await until(lambda: paces[-2:] == [5, 5])
        await tick(4.5)  # the last observation is older than Pacemaker's time to start a move
        operation = await sync_to_async(services.request)(cluster, LiveMigrate("vm1", "2"), user)
        controller.wake()
        await until(lambda: operation.refresh_from_db() or operation.status != Status.QUEUED)
        await tick(delay_s)
        await sync_to_async(services.cancel)(operation, user)
        controller.wake()
        await until(lambda: operation.refresh_from_db() or operation.status not in OPEN)
        await until(lambda: not lab.temporary_settings())
    finally:
        running.cancel()
    assert operation.status in (Status.CANCELLED, Status.SUCCEEDED)
    assert paces[-1] is None
    lab.settle()
    assert lab.runs("vm1", "node1", "node2", "node3") == ["node1" if operation.status == Status.CANCELLED else "node2"]
    guest.wait_for_heartbeats()
    assert not guest.output().boots
