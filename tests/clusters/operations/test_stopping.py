"""Services end when the console stops, also if they are notified at the same moment."""

import asyncio

import pytest

from clustermgr.alerts.services.delivery import Delivery
from clustermgr.alerts.worker import alerts as worker
from clustermgr.alerts.worker.alerts import AlertWorker
from clusters.ledger.database.cancellation import kept_cancellation
from clusters.operations.supervisor import Supervisor

pytestmark = pytest.mark.django_db(transaction=True)

PATIENCE_SECONDS = 120


class Notification(asyncio.Event):
    """An event that knows when a service waits for it."""

    def __init__(self) -> None:
        super().__init__()
        self.is_expected = asyncio.Event()

    async def wait(self) -> bool:
        self.is_expected.set()
        return await super().wait()


async def has_ended(running: asyncio.Task[None], notification: Notification, steps: int = 1) -> bool:
    """Notify the service, and stop it after some steps of the event loop. Return whether it has ended."""
    async with asyncio.timeout(PATIENCE_SECONDS):
        await notification.is_expected.wait()
    notification.set()
    for _ in range(steps):
        await asyncio.sleep(0)
    running.cancel()
    ended, _ = await asyncio.wait([running], timeout=PATIENCE_SECONDS)
    return bool(ended)


@pytest.mark.slow_variants
@pytest.mark.parametrize("steps", [1, *range(4, 48, 4)])
async def test_controllers_end_although_there_is_a_new_request(steps: int) -> None:
    """Also while they connect to Redis, where there is one."""
    supervisor = Supervisor()
    supervisor._notified = notification = Notification()
    assert await has_ended(asyncio.create_task(supervisor.run()), notification, steps)


@pytest.mark.parametrize("error", [None, ConnectionError], ids=["result", "another error"])
async def test_a_cancellation_is_not_lost_in_a_library(error: type[Exception] | None) -> None:
    waiting = asyncio.Event()

    async def ask() -> None:
        with kept_cancellation():
            try:
                waiting.set()
                await asyncio.Event().wait()
            except asyncio.CancelledError:
                if error:
                    raise error from None

    asking = asyncio.create_task(ask())
    await waiting.wait()
    asking.cancel()
    await asyncio.wait([asking], timeout=PATIENCE_SECONDS)
    assert asking.cancelled()


async def test_alerts_end_although_one_was_just_delivered(monkeypatch: pytest.MonkeyPatch) -> None:
    delivery = Delivery()
    delivery.has_place = notification = Notification()
    monkeypatch.setattr(worker, "Delivery", lambda: delivery)
    assert await has_ended(asyncio.create_task(AlertWorker().run()), notification)
