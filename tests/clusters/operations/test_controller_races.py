"""An observation that began before a command was sent says nothing about that command."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest
from django.db import connection

from clusters.contract.backend import Unreachable
from clusters.domain.commands import ShutDownNode
from clusters.domain.messages import say
from clusters.domain.operations import Status
from clusters.operations.controller import Attempt
from tests.clusters.operations.test_controller import ControlledCluster
from tests.support.fake_cluster import STEPS_OF_A_MOVE

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def controlled(cluster, alice):
    controlled = ControlledCluster(cluster, alice)
    asyncio.run(controlled.steps(1))
    return controlled


async def while_the_loop_is_busy(function, *arguments):
    """Let a database thread finish before the event loop runs any other task."""
    with ThreadPoolExecutor(1) as thread:
        result = thread.submit(function, *arguments).result()
        thread.submit(lambda: connection.close())
    return result


async def assert_succeeds_once(controlled, operation):
    await controlled.steps(STEPS_OF_A_MOVE + 2)
    assert (await controlled.reload(operation)).status == Status.SUCCEEDED
    assert controlled.engine.received == [operation.key]


async def test_a_step_before_the_sending_begins_leaves_the_command_running(controlled, monkeypatch):
    earlier = Attempt(controlled.now, controlled.engine.look(""))
    operation = await controlled.request(ShutDownNode("n3"))
    await controlled.controller.process(None)
    with monkeypatch.context() as patch:
        patch.setattr("clusters.operations.controller.in_database_thread", while_the_loop_is_busy)
        await controlled.controller.process(earlier)
    await assert_succeeds_once(controlled, operation)


async def test_after_a_lost_reply_only_a_later_observation_decides(controlled):
    sent = asyncio.Event()

    async def lose_reply(key, command):
        controlled.engine.receive(key, command)
        sent.set()
        raise Unreachable(say("timeout"))

    controlled.backend.submit = lose_reply
    earlier = Attempt(controlled.now, controlled.engine.look(""))
    controlled.now += timedelta(seconds=1)
    operation = await controlled.request(ShutDownNode("n3"))
    await controlled.controller.process(None)
    await sent.wait()
    await controlled.controller.process(earlier)
    await assert_succeeds_once(controlled, operation)
