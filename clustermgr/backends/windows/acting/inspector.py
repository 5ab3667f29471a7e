"""Reads the cluster for procedures. The observer does the reads, so the state shows what a procedure has seen."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from clustermgr.backends.windows.acting.checks import Check
from clustermgr.backends.windows.acting.endings import Unread
from clustermgr.backends.windows.acting.own_moves import OwnMoves
from clustermgr.backends.windows.acting.search_pace import SearchPace
from clustermgr.backends.windows.history.records import EventRecord, parse_records
from clustermgr.backends.windows.observing.interpreter import Monitored
from clustermgr.backends.windows.observing.observer import Observer
from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.outage import Errors
from clustermgr.backends.windows.reads import OF_POOLS, Part, Read
from clustermgr.backends.windows.remoting.causes import unreadable_reply
from clustermgr.backends.windows.remoting.errors import CallRefused, RemotingError
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.tables import Malformed
from clusters.domain.state import State

MAX_RETRY_SECONDS = 5.0
MAX_FAILURES = 8  # in a row; with the pauses between them, half a minute


class Inspector:
    def __init__(self, observer: Observer, timing: Timing) -> None:
        self.own_moves = OwnMoves(observer.interpreter)
        self.updating = observer.updating
        self._observer = observer
        self._timing = timing

    @property
    def state(self) -> State:
        return self._observer.state

    async def search(self) -> Errors:
        return await self._observer.search()

    def pace(self, seen: State, took_s: float) -> SearchPace:
        return SearchPace(self._observer, self._timing, seen, took_s)

    async def group_name(self, group: str) -> str:
        return await self._observer.interpreter.group_name(group)

    async def show_monitored(self, role: str, services: tuple[str, ...]) -> None:
        self._observer.interpreter.add(Monitored(role, services))
        await self._observer.interpreter.catch_up()

    async def answers(self, check: Check[Any]) -> list[TableAnswer]:
        """Return the answers to the reads of a check. While the cluster does not respond, this waits for it. Raises
        Unread if one node does not return what only it knows, or if the pools cannot be read."""
        while self._observer.interpreter.snapshot is None:  # the stored state says nothing about a call
            await self._observer.interpreter.next_change()
        failures = 0
        while True:
            reads: Sequence[Read] = ()
            try:
                of_roles = await self._read_groups(check.roles)
                reads = tuple(check.reads(self.state) if callable(check.reads) else check.reads)
                return of_roles + await self._read(reads)
            except RemotingError as error:
                failures += 1
                # After a refusal it is asked once more: the machine may have moved to another node.
                of_pools = any(read.part in OF_POOLS for read in reads)
                is_final = failures >= (2 if of_pools or isinstance(error, CallRefused) else MAX_FAILURES)
                if is_final and (of_pools or any(read.node for read in reads)):
                    raise Unread(error.message) from error
            await self.pause_after(failures)

    async def log_reads(self, node: str) -> Sequence[Read]:
        """Return a read for each log of the node with this name, after the last event that the console knows."""
        return await self._observer.interpreter.log_reads(node)

    async def read_log(self, read: Read) -> list[EventRecord]:
        """Return events, which the console also stores; none if the node does not return them."""
        try:
            replies = await self._observer.read_now([read])
            return [record for reply in replies for record in parse_records(reply.tables)]
        except Malformed, RemotingError:
            return []

    async def pause_after(self, failures: int) -> None:
        await asyncio.sleep(self._timing.retry_after_s(failures, MAX_RETRY_SECONDS))

    async def wait_for_change(self, seconds: float) -> None:
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._observer.interpreter.next_change()

    async def _read_groups(self, groups: Sequence[str]) -> list[TableAnswer]:
        names = tuple(filter(None, [await self.group_name(group) for group in groups]))
        return await self._read([Read(Part.GROUPS, groups=names)] if names else [])

    async def _read(self, reads: Sequence[Read]) -> list[TableAnswer]:
        replies = await self._observer.read_now(reads)
        try:
            return [TableAnswer(reply) for reply in replies]
        except Malformed as error:
            reason = unreadable_reply(self._observer.node, error)
            raise RemotingError(reason) from error
