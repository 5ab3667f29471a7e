"""Runs controllers for the clusters that are the share of this process.

Each cluster has its own task, so that an error in one never stops the others. One query a second finds new clusters,
removed clusters, lost and free leases and new requests, because a notification from another process may be lost.
"""

import asyncio
import logging
from collections.abc import Callable, Coroutine
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from math import inf
from time import monotonic
from typing import Any

from channels.layers import get_channel_layer
from django.conf import settings
from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q, QuerySet
from django.utils import timezone

from clusters.contract.backend import BackendError, Question
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.ledger import lease, log_names, notify, processes, snapshots, stored_states
from clusters.ledger.database.cancellation import kept_cancellation
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.lease import LeaseLost
from clusters.ledger.log_names import log_name
from clusters.models import Cluster, Inquiry, Ledger
from clusters.models.query_internals import Prepared
from clusters.operations import connections, retention, sharing
from clusters.operations.controller import Controller
from clusters.operations.planner import Planner
from clusters.operations.sharing import Holder, Sharing
from clusters.operations.starts import Starts
from clusters.workers.current_cluster import CURRENT_CLUSTER
from clusters.workers.loop import NO_PAUSE, Pause, repeat

WRITE_SECONDS = 1.0  # between deferred writes, and between attempts to renew leases that are due
RETRY_SECONDS = 1.0
RETRY_SECONDS_AFTER_ERROR = 3.0  # an error that returns at once must not fill the log
READ_PROCESSES_SECONDS = 5  # while no cluster is free
STORE_STATE_SECONDS = 60
CATCH_UP_SECONDS = 1
CLEAN_UP_SECONDS = 3600
REJOIN_SECONDS = 3600  # channel layers remove a member from its group after a day

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Head:
    """What a poll reads of one cluster."""

    slug: str
    number: int
    term: int
    has_inquiry: bool
    holder: Holder


@dataclass(frozen=True, slots=True)
class Control:
    """What this process runs for one cluster while it has the lease."""

    term: int
    controller: Controller
    planner: Planner
    lease_lost: asyncio.Event = field(default_factory=asyncio.Event)

    def update(self, head: Head) -> None:
        """Wake the controller and the planner if they have new work."""
        if head.term > self.term:
            self.lease_lost.set()
        # A number that the controller did not write itself means that there is a new request.
        if self.controller.number != head.number:
            self.controller.number = head.number
            self.controller.wake()
        # An inquiry changes no sequence number.
        if head.has_inquiry:
            self.planner.wake()


class Supervisor:
    """The controllers of one process."""

    def __init__(self) -> None:
        self._tasks: dict[int, asyncio.Task[None]] = {}  # by cluster
        self._controls: dict[int, Control] = {}
        self._leased: set[int] = set()  # the clusters of which this supervisor has the lease
        self._held_by_others: set[int] = set()  # at the last poll; their requests need no poll of this process
        self._turns: dict[int, asyncio.Event] = {}  # set while this process may take the lease of the cluster
        self._sharing = Sharing(processes.own_name())
        self._running: frozenset[str] = frozenset()
        self._running_read_at = -inf
        self._has_polled = False
        self._notified = asyncio.Event()
        self._clean_up = asyncio.Lock()
        self._writes = DeferredWrites()
        self._starts = Starts()

    async def run(self) -> None:
        """Control clusters until cancelled, then release their leases."""
        # Leases do not wait for the other writes, which may take long after a start.
        regular = (_write_regularly(self._renew_leases), _write_regularly(self._writes.write))
        side_tasks = [asyncio.create_task(task) for task in (self._listen(), *regular)]
        seconds = settings.CONTROLLER_POLL_SECONDS
        failure = "the clusters could not be read from the database"
        try:
            await repeat(self._poll, seconds=seconds, wake=self._notified, log=log, failure=failure)
        finally:
            await self._stop(list(self._tasks))
            for task in side_tasks:
                task.cancel()
            await asyncio.gather(*side_tasks, return_exceptions=True)

    async def _poll(self) -> None:
        """Start and stop tasks as clusters come and go, and wake the controllers and planners that have new work."""
        heads = await in_database_thread(_read_clusters)
        # Not at the start: the pages of all other processes would check their permissions, and wait for that.
        if self._has_polled and heads.keys() != self._tasks.keys():
            await notify.clusters_changed()
        self._has_polled = True
        for cluster_id, head in heads.items():
            if cluster_id not in self._tasks:
                log_names.remember(cluster_id, head.slug)
                self._turns[cluster_id] = asyncio.Event()
                self._tasks[cluster_id] = asyncio.create_task(self._supervise(cluster_id))
            if control := self._controls.get(cluster_id):
                control.update(head)
        if removed := [cluster_id for cluster_id in self._tasks if cluster_id not in heads]:
            await self._stop(removed)
            # Another process may have removed the cluster: this process then still has its state in memory.
            await in_database_thread(snapshots.forget_removed)
        await self._share({cluster_id: head.holder for cluster_id, head in heads.items()})

    async def _share(self, holders: dict[int, Holder]) -> None:
        """Take the free clusters that are meant for this process. If it has too many, give one away."""
        self._held_by_others = {number for number, one in holders.items() if one.name not in ("", processes.own_name())}
        are_all_held = all(holder.name and not holder.is_late for holder in holders.values())
        if not are_all_held or monotonic() - self._running_read_at >= READ_PROCESSES_SECONDS:
            self._running, self._running_read_at = await in_database_thread(sharing.running_controllers), monotonic()
        share = self._sharing.decide(holders, self._running, monotonic())
        for cluster_id, turn in self._turns.items():
            if cluster_id in share.take and cluster_id not in self._leased:
                turn.set()
            else:
                turn.clear()
        # One at a time, and only if the poll has seen all leases as they are now.
        own = {cluster_id for cluster_id, holder in holders.items() if holder.name == processes.own_name()}
        if share.has_too_many and own == self._controls.keys():
            at_work = await in_database_thread(sharing.clusters_at_work)
            if idle := self._controls.keys() - at_work - connections.shared_clusters():
                self._sharing.note_given(max(idle))
                self._controls[max(idle)].controller.end_if_idle()

    async def _supervise(self, cluster_id: int) -> None:
        """Control one cluster whenever it is the turn of this process."""
        CURRENT_CLUSTER.set(log_name(cluster_id))
        former: int | None = None

        async def take_turn() -> Pause:
            nonlocal former
            await self._turns[cluster_id].wait()
            self._turns[cluster_id].clear()
            try:
                term = former = await in_database_thread(_acquire_lease, cluster_id, former)
                if term is not None:
                    await self._control_under_lease(cluster_id, term)
            except LeaseLost:
                log.warning("cluster %s: its settings have changed, or another process took over", log_name(cluster_id))
            return Pause(RETRY_SECONDS)

        failure = f"cluster {log_name(cluster_id)}: its controller failed and starts again"
        await repeat(take_turn, seconds=RETRY_SECONDS_AFTER_ERROR, log=log, failure=failure)

    async def _control_under_lease(self, cluster_id: int, term: int) -> None:
        """Control the cluster, and renew its lease meanwhile. Release it after any failure."""
        self._leased.add(cluster_id)
        try:
            await self._control(cluster_id, term)
        finally:
            # First, because the release fails if the disk is full or the database is away. The lease then expires.
            self._leased.remove(cluster_id)
            await in_database_thread(lease.release, cluster_id, term)

    async def _control(self, cluster_id: int, term: int) -> None:
        async with self._starts.turn() as last_until:
            cluster, cursor = await in_database_thread(_read_cluster, cluster_id)
            backend = await in_database_thread(connections.connect_if_possible, cluster)
            controller = Controller(cluster_id, backend, term, cursor, writes=self._writes)
            last_until(controller.has_begun)
        control = Control(term, controller, Planner(cluster_id, backend))
        self._controls[cluster_id] = control
        connections.CONTROLLED[cluster_id] = backend
        history = self._clean_up_regularly(cluster_id), self._store_states_regularly(cluster_id)
        side_tasks = _fail_when_set(control.lease_lost), *history
        try:
            await _run_until_first_ends(control.controller.run(), control.planner.run(), *side_tasks)
        finally:
            del self._controls[cluster_id], connections.CONTROLLED[cluster_id]
            # Before the lease ends: only its holder may write the last checkpoint of a simulation.
            await backend.close()

    def _renew_leases(self) -> None:
        lease.renew_all(processes.own_name(), tuple(self._leased), lease.clock())

    async def _clean_up_regularly(self, cluster_id: int) -> None:
        """Delete old records at the start and then every hour."""

        async def clean_up() -> None:
            async with self._clean_up:  # one cluster after the other, because it may take long
                await in_database_thread(retention.clean_up, cluster_id, timezone.now())

        failure = f"cluster {log_name(cluster_id)}: old records could not be deleted"
        await repeat(clean_up, seconds=CLEAN_UP_SECONDS, log=log, failure=failure)

    async def _store_states_regularly(self, cluster_id: int) -> None:
        """Store the states that earlier moments are read from. Pause after each, also if many are missing."""

        async def store_next() -> Pause | None:
            async with self._clean_up:  # which deletes what this reads
                is_behind = await in_database_thread(stored_states.store_next, cluster_id)
            return Pause(CATCH_UP_SECONDS) if is_behind else None

        failure = f"cluster {log_name(cluster_id)}: its state could not be stored"
        await repeat(store_next, seconds=STORE_STATE_SECONDS, first_pause=STORE_STATE_SECONDS, log=log, failure=failure)

    async def _stop(self, cluster_ids: list[int]) -> None:
        tasks = [self._tasks.pop(cluster_id) for cluster_id in cluster_ids]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        for cluster_id in cluster_ids:
            del self._turns[cluster_id]

    async def _listen(self) -> None:
        """Receive notifications of other processes. Without them, polling finds the same work a little later."""
        failure = "controllers receive no notifications"

        async def receive() -> Pause | None:
            try:
                await self._receive()
            except Exception as error:
                log.warning("%s: %r", failure, error)  # only a warning, because no work is lost
                return None
            return NO_PAUSE

        await repeat(receive, seconds=RETRY_SECONDS_AFTER_ERROR, log=log, failure=failure)

    async def _receive(self) -> None:
        """Receive on one channel for an hour. The next call uses a new one, because channel layers drop old members."""
        layer = get_channel_layer()
        if layer is None:
            await asyncio.Event().wait()
            return
        with kept_cancellation():
            channel = await layer.new_channel()
            await layer.group_add(notify.CONTROLLERS, channel)
        with suppress(TimeoutError):
            async with asyncio.timeout(REJOIN_SECONDS):
                while True:
                    message = await layer.receive(channel)
                    if message.get("type") == "opened":
                        for role in message["roles"]:
                            await _read_details(message["cluster"], role, asks_guest=message.get("asks_guest", False))
                    elif message.get("type") == "updating":
                        await connections.check_updating(message["cluster"])
                    elif message.get("cluster") not in self._held_by_others:
                        self._notified.set()
        with kept_cancellation():
            await layer.group_discard(notify.CONTROLLERS, channel)


async def _read_details(cluster_id: int, role: str, *, asks_guest: bool) -> None:
    """Let the backend begin to read more about a role, if this process controls its cluster."""
    if backend := connections.CONTROLLED.get(cluster_id):
        with suppress(BackendError):
            await backend.ask(Question("details", subject=Key(Role.kind, role), asks_guest=asks_guest))


async def _write_regularly(write: Callable[[], None]) -> None:
    """Write every second: renewed leases, or what the controllers have deferred."""
    failure = "leases, times or readings could not be written"  # polling notices when another process takes a lease
    await repeat(partial(in_database_thread, write), seconds=WRITE_SECONDS, log=log, failure=failure)


async def _fail_when_set(lease_lost: asyncio.Event) -> None:
    await lease_lost.wait()
    raise LeaseLost


async def _run_until_first_ends(*endless: Coroutine[None, None, None]) -> None:
    """Run endless coroutines side by side until one ends, then stop the others."""
    tasks = [asyncio.ensure_future(task) for task in endless]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


@Prepared
def _heads(first: datetime, last: datetime) -> QuerySet[Any, Any]:
    """Return what a poll reads. Valid leases end between these times."""
    unanswered = Inquiry.objects.filter(cluster_id=OuterRef("cluster_id"), answered_at__isnull=True)
    enabled = Ledger.objects.filter(cluster__enabled=True)
    is_held = Q(lease_until__isnull=False, lease_until__range=(first, last))
    rows = enabled.annotate(has_inquiry=Exists(unanswered), is_held=ExpressionWrapper(is_held, BooleanField()))
    return rows.values_list("cluster_id", "seq", "term", "has_inquiry", "lease_holder", "is_held", "cluster__slug")


def _read_clusters() -> dict[int, Head]:
    """Return the heads of all enabled clusters."""
    values = _heads(*lease.valid_ends(lease.clock()))
    dead = {name for name in {row[4] for row in values} if processes.is_dead(name)}
    heads = {}
    for cluster_id, seq, term, has_inquiry, name, is_held, slug in values:
        holder = Holder(name, not is_held) if name and name not in dead else Holder()
        heads[cluster_id] = Head(slug, seq, term, has_inquiry, holder)
    return heads


def _acquire_lease(cluster_id: int, former: int | None) -> int | None:
    """Take the lease. `former` is the last term of this process, whose lease it may not have been able to release."""
    if former is not None:
        lease.release(cluster_id, former)
    return lease.acquire(cluster_id, processes.own_name(), lease.clock())


def _read_cluster(cluster_id: int) -> tuple[Cluster, str]:
    ledger = Ledger.objects.select_related("cluster").get(cluster_id=cluster_id)
    return ledger.cluster, ledger.cursor
