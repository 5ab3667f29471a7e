"""The controller reads a quiet cluster less often, but starts no operation from an old observation."""

import asyncio
from dataclasses import replace

import pytest

from clusters.domain.commands import MoveRole
from clusters.ledger import ledger
from clusters.models import Operation
from clusters.operations import services
from tests.clusters.operations.test_controller import controlled  # noqa: F401
from tests.support.fake_cluster import STEPS_OF_A_MOVE
from tests.support.jumping_time import jumping_time, tick

pytestmark = pytest.mark.django_db(transaction=True)


async def test_a_request_is_sent_after_a_new_observation_and_followed_at_the_usual_pace(controlled, settings):  # noqa: F811
    # The time would jump while the controller waits for Redis.
    settings.CHANNEL_LAYERS = {"default": {"BACKEND": "channels.layers.InMemoryChannelLayer"}}
    loop, calls = asyncio.get_running_loop(), []

    async def observe(cursor):
        calls.append(("observe", round(loop.time() - began)))
        return replace(controlled.engine.look(cursor), quiet_interval_s=5.0)

    async def submit(key, command):
        calls.append(("submit", round(loop.time() - began)))
        controlled.engine.receive(key, command)

    controlled.backend.observe, controlled.backend.submit = observe, submit
    with jumping_time(loop):
        began = loop.time()
        running = asyncio.create_task(controlled.controller.run())
        await tick(8)
        await controlled.request(MoveRole("web01", "n3"))
        controlled.controller.wake()
        await tick(2.5)
        running.cancel()
    assert calls[:4] == [("observe", 0), ("observe", 5), ("observe", 8), ("submit", 8)]
    assert calls[-2:] == [("observe", 9), ("observe", 10)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_cancelled", [False, True])
def test_open_operations_are_decoded_again_exactly_after_a_change(controlled, is_cancelled):  # noqa: F811
    def assert_current():
        rows = Operation.objects.filter(ended_at=None).order_by("id")
        found = ledger.open_operations(controlled.cluster.pk)
        assert found == tuple(map(ledger.operation_of, rows))
        assert list(map(id, found)) == list(map(id, ledger.open_operations(controlled.cluster.pk)))

    first = services.request(controlled.cluster, MoveRole("web01", "n3"), controlled.user)
    for step in range(STEPS_OF_A_MOVE + 2):
        assert_current()
        if step == 1:
            services.request(controlled.cluster, MoveRole("web02", "n1"), controlled.user)
        if step == 2 and is_cancelled:
            services.cancel(first, controlled.user)
        assert_current()
        asyncio.run(controlled.steps(1))
