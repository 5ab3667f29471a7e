"""A clock for tests in which something hangs."""

import asyncio

import pytest_asyncio

from tests.support.jumping_time import jumping_time


@pytest_asyncio.fixture
async def idle_clock():
    with jumping_time(asyncio.get_running_loop()):
        yield
