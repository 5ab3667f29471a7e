"""Carries out the reads of one cluster, passes their replies on, and plans each regular read again."""

import asyncio
from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import nullcontext, suppress
from itertools import count

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing.delivery import Delivery
from clustermgr.backends.windows.observing.first_reads import first_read_turn
from clustermgr.backends.windows.observing.freshness import Freshness
from clustermgr.backends.windows.observing.interpreter import Interpreter, Missed
from clustermgr.backends.windows.observing.lanes import CLUSTER, Lanes
from clustermgr.backends.windows.observing.node_choice import NodeChoice
from clustermgr.backends.windows.observing.pool_reads import PoolNodeChoice, has_pools
from clustermgr.backends.windows.observing.requests import Outcome, Requests
from clustermgr.backends.windows.observing.source_status import SourceStatus
from clustermgr.backends.windows.observing.timetable import Lane, lane_of
from clustermgr.backends.windows.observing.timing import DEFAULT_LIMIT_SECONDS, LIMITS_SECONDS, Timing
from clustermgr.backends.windows.options import Address, Settings
from clustermgr.backends.windows.reads import OF_POOLS, Part, Planned, Read, Reply
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost, RemotingError, Unexpected
from clustermgr.backends.windows.remoting.pool import SessionPool
from clusters.domain.incidents.orderly_stops import STOP_UNREAD
from clusters.domain.messages import say

MAX_GROUPS = 200  # for more roles, a complete read is faster
MAX_RECONNECT_SECONDS = 10.0
MAX_INCOMPLETE_SECONDS = 300.0  # until a read that lacked data is repeated
CHANGES = "changes"  # the line of the session that reads changed roles
LINES = {Part.GROUPS: CHANGES, Part.POOL_DISKS: "physical disks"}
REST_FACTORS = {Part.CLUSTER: 1, Part.STORAGE: 1, Part.MACHINES: 1, Part.ROLES: 10, Part.POOLS: 3, Part.POOL_DISKS: 1}
"""After a read, its lane rests so many times as long: a flood of notifications must not keep the node busy."""
CHANGED_GROUPS = Read(Part.GROUPS)
"""In the timetable: the roles that have changed until it begins."""


class Reader:
    """`searched` gets the start and the order of each complete read, also of a failed one. `changed` is called if an
    error begins or ends."""

    def __init__(
        self, settings: Settings, timing: Timing, pool: SessionPool, interpreter: Interpreter,
        searched: Callable[[float, int], None], changed: Callable[[], None],
    ) -> None:  # fmt: skip
        self.choice = NodeChoice(settings, pool)
        self.pool_choice = PoolNodeChoice(self.choice)
        self.lanes = Lanes(self._carry_out, self._can_read)
        self.freshness = Freshness()
        self.status = SourceStatus(settings)
        self.delivery = Delivery()
        self.requests = Requests()
        self.running_nodes: frozenset[str] = frozenset()  # in small letters; others are not read
        self.reports_first_failure = False
        self._settings = settings
        self._timing = timing
        self._pool = pool
        self._interpreter = interpreter
        self._searched = searched
        self._changed = changed
        self._groups: set[str] = set()
        self._node_changed_at: float | None = None  # until a complete read shows it
        self._order = count(1)
        self._failures = Counter[Read]()
        self._took_s: dict[Read, float] = {}

    def plan(self, planned: Iterable[Planned]) -> None:
        for entry in planned:
            if entry.read.part is Part.GROUPS and entry.after_s <= self._timing.collect_s:
                self._groups.update(entry.read.groups)
                self.lanes.plan(CHANGED_GROUPS, entry.after_s)
            else:
                self.lanes.plan(entry.read, entry.after_s)

    def request(self, read: Read) -> asyncio.Future[Outcome]:
        """Plan a read for now. Those of roles are combined; others do not wait for the rest of their lane."""
        if read.part is Part.GROUPS:
            self.lanes.plan(CHANGED_GROUPS)
        elif read.part is Part.CLUSTER:
            self.lanes.plan(read)
        else:
            self.lanes.resume(read)
        return self.requests.add(read, next(self._order))

    def hold_back_groups(self) -> None:
        """Use no reads of single roles until the next complete read: they would fail over before their node is down."""
        if self._node_changed_at is None:
            self.lanes.pause(CLUSTER, 0)
        self._node_changed_at = clock.monotonic()

    async def prepare_for_changes(self, address: Address) -> None:
        """Open the session for changed roles before the first notification, because that takes a second."""
        with suppress(RemotingError):
            async with self._pool.session(address, CHANGES):
                pass

    async def _carry_out(self, read: Read) -> None:
        if read.part is Part.CLUSTER:
            await self._read_cluster()
        elif read == CHANGED_GROUPS:
            await self._read_changed_groups()
        elif read.node and not self._is_worth_a_session(read):
            self._interpreter.add(Missed(read))
            self.requests.answer(read, next(self._order), Lost(say("windows-node-not-running", node=read.node)))
        elif read.part in OF_POOLS and not ((seen := self._interpreter.snapshot) and has_pools(seen.state)):
            self.status.forget(read)
            self.requests.answer(read, next(self._order), None)
        elif read.part is Part.LOG and not read.log:  # all logs of the node, each after its last known event
            self.plan(map(Planned, await self._interpreter.log_reads(read.node)))
            self.lanes.plan(read, self._timing.intervals_s[Part.LOG])
        else:
            await self._read(read)

    def _can_read(self, lane: Lane) -> bool:
        return self.choice.current is not None or self._is_stopped(lane.node)

    def _is_stopped(self, node: str) -> bool:
        """The logs of a stopped cluster say whether it was shut down, and which roles have gone offline."""
        return self.choice.current is None and self.choice.is_service_stopped([node])

    def _is_worth_a_session(self, read: Read) -> bool:
        if read.node.casefold() in self.running_nodes:
            return True
        return bool(read.log) and (self._is_stopped(read.node) or self._may_be_stopped(read.node))

    def _may_be_stopped(self, name: str) -> bool:
        nodes = seen.state.nodes() if (seen := self._interpreter.snapshot) else ()
        return any(node.information.code == STOP_UNREAD and node.name.casefold() == name.casefold() for node in nodes)

    async def _read_cluster(self) -> None:
        read = Read(Part.CLUSTER)
        order = next(self._order)
        began = clock.monotonic()
        tables = await self.choice.read_cluster()
        if tables is not None and self.choice.current:
            self._accept(Reply(read, tables, order, clock.now()), self.choice.current.name, began)
            if self._node_changed_at is not None and self._node_changed_at < began:
                self._node_changed_at = None
                self.lanes.plan(CHANGED_GROUPS)
            elif self._node_changed_at is not None:
                self.lanes.pause(CLUSTER, 0)
        else:
            self.lanes.pause(CLUSTER, self._timing.retry_after_s(self._count_failure(read), MAX_RECONNECT_SECONDS))
            self.lanes.plan(read)
        self._searched(began, order)

    async def _read_changed_groups(self) -> None:
        if self._node_changed_at is not None:
            return
        names = self._groups
        self._groups = set()
        if len(names) > MAX_GROUPS:
            self.freshness.give_up_groups()
            self.lanes.plan(Read(Part.CLUSTER))
            self.lanes.plan(Read(Part.MACHINES))
            names = set()
        if names := names | self.requests.groups(MAX_GROUPS):
            await self._read(Read(Part.GROUPS, groups=tuple(sorted(names))))
        if self.requests.groups(1):
            self.lanes.plan(CHANGED_GROUPS)

    def _address_for(self, read: Read) -> Address | None:
        if read.node:
            return self._settings.address(read.node)
        return self.pool_choice.best() if read.part in OF_POOLS else self.choice.current

    async def _read(self, read: Read) -> None:
        address = self._address_for(read)
        order = next(self._order)
        try:
            if address is None:
                raise Lost(say("windows-node-without-address", node=read.node))
            line = LINES.get(read.part, "")
            limit_s = LIMITS_SECONDS.get(read.part, DEFAULT_LIMIT_SECONDS)
            is_first = read.node and read.part in self._timing.intervals_s and _source(read) not in self._took_s
            async with first_read_turn() if is_first else nullcontext():
                began = clock.monotonic()
                tables = await self._pool.read(address, read, limit_s, line)
        except RemotingError as error:
            if address and read.part in OF_POOLS:
                self.pool_choice.avoid([address.name])
            self._fail(read, error)
            self.requests.answer(read, order, error)
        except asyncio.CancelledError:
            self._interpreter.add(Missed(read))
            self.requests.answer(read, order, Lost(say("windows-no-node-responds")))
            raise
        else:
            if read.part is Part.GROUPS and self._node_changed_at is not None:
                self._groups.update(read.groups)
                return
            self._accept(Reply(read, tables, order, clock.now()), address.name, began)

    def _accept(self, reply: Reply, node: str, began: float) -> None:
        read = reply.read
        took_s = clock.monotonic() - began
        self._interpreter.add(reply)
        self.delivery.compare(reply, began)
        self.requests.answer(read, reply.order, reply)
        self._failures.pop(_source(read), None)
        if not read.node:
            self.freshness.confirm(read.part, began)
        # The shorter of two times: a single read can be slow because of a new session or a node that hangs.
        usual_s = min(took_s, self._took_s.get(_source(read), 0.0))
        self._took_s[_source(read)] = took_s
        if read.part in REST_FACTORS:
            self.lanes.pause(lane_of(read), usual_s * REST_FACTORS[read.part])
        if not read.log and (interval_s := self._timing.interval_s(read.part, usual_s)):
            self.lanes.plan(read, interval_s)
        if self.status.record_reply(read, reply.tables, node):
            self._changed()
        if incomplete := self.status.incomplete_replies(read):
            if read.part in OF_POOLS:
                self.pool_choice.avoid([node])
            retry_s = self._timing.retry_after_s(incomplete, MAX_INCOMPLETE_SECONDS)
            self.lanes.plan(read, max(retry_s, usual_s / self._timing.share_of_time))

    def _fail(self, read: Read, error: RemotingError) -> None:
        self._interpreter.add(Missed(read, error.message))
        retry_s = self._timing.retry_after_s(failures := self._count_failure(read))
        if read.part in self._timing.intervals_s:
            self.lanes.plan(read, retry_s)
        if read.node and not isinstance(error, CallRefused):
            self.lanes.pause(lane_of(read), retry_s)
        if read.part is Part.GROUPS:
            self.freshness.give_up_groups()
        if not read.node and (read.part is Part.GROUPS or isinstance(error, Lost)):
            self.lanes.plan(Read(Part.CLUSTER))  # makes up for it, if necessary on another node
        # A single failure is usual: a node that fails stops responding before the cluster notices it.
        is_lasting = failures > 1 or isinstance(error, Unexpected) or _lacks_function(error)
        if is_lasting and isinstance(error, Lost):
            self.status.forget_endpoint(read.node)
        if (is_lasting or self.reports_first_failure) and self.status.record(read, error.message):
            self._changed()

    def _count_failure(self, read: Read) -> int:
        self._failures[_source(read)] += 1
        return self._failures[_source(read)]


def _lacks_function(error: RemotingError) -> bool:
    return isinstance(error, CallRefused) and error.error_id == "CommandNotFoundException"


def _source(read: Read) -> Read:
    """Return the read without what differs each time."""
    return Read(read.part, read.node, log=read.log)
