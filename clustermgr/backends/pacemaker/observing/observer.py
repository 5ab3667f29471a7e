"""Collects the views of all nodes, without reading everything from each.

Every node has a copy of the configuration, with a version. Therefore each node is queried for its version, and only one
node of those with the same version for the full view. Nodes that are isolated or slightly behind have another version
and are read separately.
"""

import asyncio
import contextlib
from collections import deque
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from clustermgr.backends.pacemaker.observing.cib_cache import CibCache
from clustermgr.backends.pacemaker.observing.fan_out import ANSWER_TIMEOUT_SECONDS, MAX_ANSWER_AGE_SECONDS, FanOut
from clustermgr.backends.pacemaker.observing.large_clusters import LargeCluster
from clustermgr.backends.pacemaker.observing.membership import Membership
from clustermgr.backends.pacemaker.observing.queries import (
    DEVICE,
    LINKS,
    NOT_CONNECTED,
    OK,
    QUORUM,
    STAMP,
    output_or_empty,
    query_corosync_conf,
    query_monitor,
    run_or_error,
)
from clustermgr.backends.pacemaker.parsing.cib import Cib, Stamp, read_stamp
from clustermgr.backends.pacemaker.parsing.corosync_identity import CorosyncIdentity, read_identity
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clustermgr.backends.pacemaker.parsing.links import Addresses, Links, read_addresses, read_links
from clustermgr.backends.pacemaker.parsing.monitor import Monitor
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.parsing.votes import (
    QuorumDevice,
    Votes,
    read_device,
    read_device_state,
    read_quorum_options,
    read_votes,
)
from clusters.contract.ssh.errors import AnswerUnreadable, TimedOut, TransportError
from clusters.contract.ssh.transport import Finished, Transport

VIEW_TIMEOUT_SECONDS = 24.0  # enough for thousands of resources, and shorter than the timeouts of callers
PROGRAM_TIMEOUT_SECONDS = 90.0
# Fixed steps, because pages show the interval, which should rarely change.
INTERVALS_SECONDS = (1.0, 2.0, 5.0, 10.0, 20.0, 30.0, 60.0, 120.0)
BUSY_INTERVAL_SECONDS = 0.5
# Minimum interval, as a multiple of the duration of an observation.
INTERVAL_FACTOR = 2.0
BUSY_INTERVAL_FACTOR = 1.0
# If a node is late, a second one is queried for the same view. This slows down both, so the console waits longer while
# the usual duration is unknown.
FIRST_FALLBACK_AFTER_SECONDS = 8.0
FALLBACK_FACTOR = 3.0  # a node is late after this multiple of the usual duration
DURATION_DECAY = 0.95  # the usual duration is the longest one, reduced by this factor at each observation
MAX_NODES_PER_VIEW = 2
MAX_REST_SECONDS = 2.0  # after reading changes, which keeps Pacemaker busy only for a part of its duration
COROSYNC_SETTINGS_AGE_SECONDS = 60.0


@dataclass(frozen=True, slots=True)
class CorosyncSettings:
    """Addresses and quorum settings from corosync's configuration. `at` is the loop's time when it was read, and
    `situation` what the node reported then."""

    at: float
    situation: object
    identity: CorosyncIdentity
    addresses: Addresses
    device: QuorumDevice | None
    quorum_options: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class NodeAnswer:
    """What each node is queried for. Without a stamp, its full view is read separately. `queried_at` is the loop's
    time."""

    transport: Transport
    stamp: Stamp | None
    votes: Votes | None
    links: Links | None
    settings: CorosyncSettings
    device_state: str
    queried_at: float
    is_running: bool


@dataclass(frozen=True, slots=True)
class FullView:
    """The full view of one node, for all with the same stamp. `took` is in seconds, `at` is the loop's time."""

    stamp: Stamp | None
    monitor: Monitor
    cib: Cib
    took: float
    at: float


Group = tuple[NodeAnswer, ...]
ViewsOrErrors = dict[str, FullView | TransportError]


class Observer:
    """Observes one cluster. Concurrent calls are allowed."""

    def __init__(self, transports: Iterable[Transport]) -> None:
        nodes = tuple(transports)
        self.membership = Membership([transport.node for transport in nodes])
        self._fan_out: FanOut[NodeAnswer] = FanOut(nodes, self._query_node)
        self._reading: dict[str, asyncio.Task[FullView]] = {}  # by node, also late ones
        self._cib_cache = CibCache()
        self._large_cluster = LargeCluster(len(nodes))
        self._corosync_settings: dict[str, CorosyncSettings] = {}
        self._stamps: dict[str, Stamp | None] = {}  # of the last answers, by node
        self._last_node = ""  # the node that returned the last full view
        self._by_changes = False  # how the last full view was read
        self.duration_s = 0.0
        self._usual_duration_s = 0.0  # of observations after a change, which take much longer than others

    async def gather(self) -> tuple[dict[str, View], dict[str, TransportError]]:
        """Return views and errors by node name. Former nodes have neither."""
        answers, errors = self._of_members(*await self._fan_out.gather())
        stamps = {node: answer.stamp for node, answer in answers.items()}
        if errors and stamps != self._stamps:
            self._cib_cache.clear()  # a node that was isolated may have another configuration with the same version
            self._large_cluster.clear()
        self._stamps = stamps
        full_views = await self._full_views(_group_by_stamp(answers.values(), self._large_cluster.is_large))
        durations = (view.took for view in full_views.values() if isinstance(view, FullView))
        self.duration_s = max(durations, default=self.duration_s)
        self._usual_duration_s = max(self.duration_s, DURATION_DECAY * self._usual_duration_s)
        views = {}
        for node, answer in answers.items():
            full_view = full_views.get(node) or TimedOut(node, program="", seconds=f"{VIEW_TIMEOUT_SECONDS:.1f}")
            if isinstance(full_view, TransportError):
                errors[node] = full_view
            else:
                settings = answer.settings
                read_at = min(answer.queried_at, full_view.at - full_view.took)
                corosync = (answer.votes, answer.links, settings.addresses, settings.device, answer.device_state)
                views[node] = View(node, full_view.monitor, full_view.cib, *corosync, read_at, settings.quorum_options)
        return views, errors

    def _of_members(
        self, answers: Mapping[str, NodeAnswer], errors: Mapping[str, TransportError]
    ) -> tuple[dict[str, NodeAnswer], dict[str, TransportError]]:
        """Drop the answers of servers that are not in this cluster, before any of their views is read."""
        membership = self.membership
        membership.follow_renaming({node: answer.settings.identity for node, answer in answers.items()})
        believed = {}
        failed = {node: error for node, error in errors.items() if node not in membership.former}
        for node, answer in answers.items():
            if node in membership.former:
                continue
            if error := membership.error(node, answer.settings.identity, is_running=answer.is_running):
                failed[node] = error
            else:
                believed[node] = answer
        return believed, failed

    def cluster_name(self, node: str) -> str:
        """Return the name in the corosync.conf of a node that has answered, or ""."""
        return self._corosync_settings[node].identity.cluster

    def pause_s(self, busy: bool) -> float:
        """Return the time until the next observation, which grows with the duration of an observation."""
        minimum = (BUSY_INTERVAL_FACTOR if busy else INTERVAL_FACTOR) * self.duration_s
        steps = INTERVALS_SECONDS if not busy else (BUSY_INTERVAL_SECONDS, *INTERVALS_SECONDS)
        return next((step for step in steps if step >= minimum), INTERVALS_SECONDS[-1])

    @property
    def min_interval_s(self) -> float:
        """Minimum time between observations, also when nodes report changes."""
        return min(MAX_REST_SECONDS if self._by_changes else INTERVALS_SECONDS[-1], self.duration_s)

    async def close(self) -> None:
        """Cancel queries that are in progress."""
        await self._fan_out.close()
        for task in self._reading.values():
            task.cancel()
        await asyncio.gather(*self._reading.values(), return_exceptions=True)
        self._reading.clear()

    async def _query_node(self, transport: Transport) -> NodeAnswer:
        queried_at = asyncio.get_running_loop().time()
        earlier = self._corosync_settings.get(transport.node)
        # Most clusters have no quorum device. The first observation leaves out its state, because it is unknown yet
        # whether there is one.
        device_query = (DEVICE,) if earlier and earlier.device else ()
        queries = (run_or_error(transport, argv) for argv in (STAMP, QUORUM, LINKS, *device_query))
        stamp, votes, links, *device = await asyncio.gather(*queries)
        if isinstance(stamp, TransportError):
            raise stamp
        is_running = stamp.code != NOT_CONNECTED
        own_votes = read_votes(output_or_empty(votes))
        settings = await self._read_corosync_settings(transport, (is_running, own_votes))
        state = read_device_state(output_or_empty(device[0])) if device else ""
        own_links = read_links(output_or_empty(links), settings.addresses)
        return NodeAnswer(transport, _parse_stamp(stamp), own_votes, own_links, settings, state, queried_at, is_running)

    async def _read_corosync_settings(self, transport: Transport, situation: object) -> CorosyncSettings:
        """Return addresses and quorum settings. They rarely change, so they are read once a minute, and when the node
        starts, stops or counts other votes. Raises TransportError."""
        now = asyncio.get_running_loop().time()
        read = self._corosync_settings.get(transport.node)
        if read is None or read.situation != situation or now - read.at > COROSYNC_SETTINGS_AGE_SECONDS:
            printed = await query_corosync_conf(transport)
            text = printed.out
            read = self._corosync_settings[transport.node] = CorosyncSettings(
                now,
                situation,
                read_identity(printed),
                read_addresses(text),
                read_device(text),
                read_quorum_options(text),
            )
        return read

    async def _full_views(self, groups: Sequence[Group]) -> ViewsOrErrors:
        """Return the full view for each node. After the first group has answered, the others have little time."""
        tasks = {asyncio.ensure_future(self._view_of_group(group)): group for group in groups}
        views: ViewsOrErrors = {}
        waiting = set(tasks)
        until = asyncio.get_running_loop().time() + VIEW_TIMEOUT_SECONDS
        while waiting:
            left = until - asyncio.get_running_loop().time()
            done, waiting = await asyncio.wait(waiting, timeout=max(0, left), return_when=asyncio.FIRST_COMPLETED)
            if not done:
                break
            for task in done:
                views |= task.result()
            if any(isinstance(view, FullView) for view in views.values()):
                until = min(until, asyncio.get_running_loop().time() + self._fallback_after_s)
        for task in waiting:
            task.cancel()
        return views

    async def _view_of_group(self, group: Group) -> ViewsOrErrors:
        """Return the view of a group from one of its nodes, or from the next one if that fails or is late."""
        last = self._last_node
        preferred = sorted(group, key=lambda answer: (answer.transport.node != last, answer.transport.node))
        left = deque(sorted(preferred, key=lambda answer: answer.stamp.version if answer.stamp else (), reverse=True))
        errors: ViewsOrErrors = {}
        tasks: set[asyncio.Task[FullView]] = set()
        while left or tasks:
            if left and len(tasks) < MAX_NODES_PER_VIEW:
                tasks.add(self._start_reading(left.popleft()))
            fallback_after_s = self._fallback_after_s if left and len(tasks) < MAX_NODES_PER_VIEW else None
            done, tasks = await asyncio.wait(tasks, timeout=fallback_after_s, return_when=asyncio.FIRST_COMPLETED)
            for task in done:
                if error := _transport_error(task):
                    errors[task.get_name()] = error
                else:
                    self._last_node = task.get_name()
                    self._reading.pop(self._last_node, None)
                    return dict.fromkeys((answer.transport.node for answer in group), task.result())
        return errors

    def _start_reading(self, answer: NodeAnswer) -> asyncio.Task[FullView]:
        """Start reading a node's view, or wait for an earlier query that is still in progress there."""
        node = answer.transport.node
        task = self._reading.get(node)
        if task is None or (task.done() and not _is_current(task, answer)):
            task = self._reading[node] = asyncio.create_task(self._read_full_view(answer), name=node)
            task.add_done_callback(_transport_error)  # avoids a warning if the result is no longer needed
        return task

    async def _read_full_view(self, answer: NodeAnswer) -> FullView:
        started = asyncio.get_running_loop().time()
        by_changes = await self._large_cluster.read(answer.transport, answer.stamp)
        monitor, cib = by_changes or await self._read_completely(answer)
        self._by_changes = by_changes is not None
        self._large_cluster.nodes = len(cib.node_names)  # the console may not be connected to all
        now = asyncio.get_running_loop().time()
        return FullView(answer.stamp, monitor, cib, now - started, now)

    async def _read_completely(self, answer: NodeAnswer) -> tuple[Monitor, Cib]:
        monitor, cib = await asyncio.gather(
            query_monitor(answer.transport, PROGRAM_TIMEOUT_SECONDS),
            self._cib_cache.read(answer.transport, answer.stamp),
            return_exceptions=True,
        )
        if isinstance(monitor, BaseException) or isinstance(cib, BaseException):
            raise _most_useful_error(monitor, cib)
        return monitor, cib

    @property
    def _fallback_after_s(self) -> float:
        if not self._usual_duration_s:
            return FIRST_FALLBACK_AFTER_SECONDS
        return max(ANSWER_TIMEOUT_SECONDS, FALLBACK_FACTOR * self._usual_duration_s)


def _group_by_stamp(answers: Iterable[NodeAnswer], is_large: bool) -> tuple[Group, ...]:
    """Group nodes by their stamp. Nodes without one are separate.

    While a large cluster records operations, nearly every node answers with another number of updates. Nodes with the
    same configuration, coordinator and quorum are one group there, and the newest one answers for it.
    """
    groups: dict[object, list[NodeAnswer]] = {}
    for answer in answers:
        key = answer.stamp.partition if is_large and answer.stamp else answer.stamp
        groups.setdefault(key or answer.transport.node, []).append(answer)
    return tuple(map(tuple, groups.values()))


def _parse_stamp(finished: Finished) -> Stamp | None:
    with contextlib.suppress(UnreadableOutput):
        return read_stamp(finished.out) if finished.code == OK else None
    return None


def _is_current(task: asyncio.Task[FullView], answer: NodeAnswer) -> bool:
    if task.cancelled() or task.exception():
        return False
    fresh = asyncio.get_running_loop().time() - task.result().at < MAX_ANSWER_AGE_SECONDS
    return fresh and task.result().stamp == answer.stamp is not None


def _most_useful_error(*outcomes: object) -> BaseException:
    """Return the more useful error: with missing permissions, one query fails and the other may return nothing."""
    errors = [outcome for outcome in outcomes if isinstance(outcome, BaseException)]
    return min(errors, key=lambda error: isinstance(error, AnswerUnreadable))


def _transport_error(task: asyncio.Task[FullView]) -> TransportError | None:
    """Return why a query failed. Unexpected errors are raised where its result is read."""
    error = None if task.cancelled() else task.exception()
    return error if isinstance(error, TransportError) else None
