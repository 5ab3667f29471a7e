"""Subscribes to the notifications of one node, and counts them."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Step
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.causes import unreadable_reply
from clustermgr.backends.windows.remoting.errors import RemotingError, Unexpected
from clustermgr.backends.windows.remoting.session import short_session
from clustermgr.backends.windows.selftest.measurements import Subscription
from clustermgr.backends.windows.tables import Malformed, Table, parse_table
from clusters.domain.messages import say

WATCH: Step = ("Watch-WsfcCluster", {"HeartbeatSeconds": 1})
SILENCE_SECONDS = 60  # also for the first beat, which WMI can hold up for ever
MAX_KEPT = 2000  # notifications


class Listener:
    """Collects its results in `subscription`."""

    def __init__(self, address: Address, account: Account) -> None:
        self.subscription = Subscription()
        self._address = address
        self._began = clock.monotonic()
        self._beat = asyncio.Event()
        self._task = asyncio.create_task(self._follow(account))

    async def next_beat(self) -> None:
        """Wait for the next heartbeat, or for the end of the subscription."""
        self._beat.clear()
        if not self._task.done():
            await self._beat.wait()

    def has_listened(self, seconds: float) -> bool:
        """Return whether the subscription is this old, or has ended."""
        return self._task.done() or clock.monotonic() - self._began >= seconds

    async def stop(self) -> None:
        self.subscription.listened_s = clock.monotonic() - self._began
        self._task.cancel()
        await asyncio.wait([self._task])

    async def _follow(self, account: Account) -> None:
        try:
            async with short_session(self._address, account) as session:
                self._began = clock.monotonic()
                await session.follow(WATCH, received=self._receive, silence_s=SILENCE_SECONDS)
            self.subscription.error = Unexpected(say("self-test-subscription-ended", node=self._address.name))
        except RemotingError as error:
            self.subscription.error = error
        finally:
            self._beat.set()

    def _receive(self, output: str) -> None:
        if self._task.done():
            return
        try:
            table = parse_table(output)
        except Malformed as error:
            message = unreadable_reply(self._address.name, error)
            self.subscription.error = Unexpected(message)
            self._task.cancel()
            return
        if table.name == "events":
            self._count(table)
        elif table.name == "beat":
            if self.subscription.first_beat_s is None:
                self.subscription.first_beat_s = clock.monotonic() - self._began
            self._beat.set()

    def _count(self, events: Table) -> None:
        subscription = self.subscription
        own = self._address.name.casefold()
        if subscription.count < MAX_KEPT:
            subscription.tables.append(events)
        for event in events.rows():
            subscription.count += 1
            subscription.of_other_nodes += str(event.get("EventNode") or own).casefold() != own
            subscription.names |= {
                str(event.get(column) or "").casefold() for column in ("EventObjectName", "EventGroup")
            }


@asynccontextmanager
async def listening(address: Address, account: Account) -> AsyncIterator[Listener]:
    """Subscribe, and wait for the first heartbeat or a failure. From then on, every change must be announced."""
    listener = Listener(address, account)
    try:
        await listener.next_beat()
        yield listener
    finally:
        await listener.stop()
