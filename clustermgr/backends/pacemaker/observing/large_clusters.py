"""Reads a large cluster by its changes (docs/reference/pacemaker-rules.md).

The console keeps a copy of the recorded operations, and asks only for what may differ from it. `crm_mon` then reads a
short CIB from its standard input. It knows neither the fencing history nor the time then, so they are read beside it.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial

from clustermgr.backends.pacemaker.observing.cib_cache import DEADLINE_SECONDS, MAX_COPIES, VALID_SECONDS
from clustermgr.backends.pacemaker.observing.queries import (
    MONITOR,
    NO_SUCH_OBJECT,
    parse_in_thread,
    run_or_error,
    successful_output,
)
from clustermgr.backends.pacemaker.parsing.cib import Cib, Stamp, read_configuration, stamp_of, with_operations
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, decode_names, parse_epoch
from clustermgr.backends.pacemaker.parsing.excerpts import Excerpt, excerpt_path, nodes_path, read_excerpt, size_path
from clustermgr.backends.pacemaker.parsing.histories import History, deleted_since, read_histories
from clustermgr.backends.pacemaker.parsing.monitor import Monitor, read_fencings, read_monitor
from clustermgr.backends.pacemaker.parsing.short_cib import write_short_cib
from clusters.contract.ssh.errors import AnswerUnreadable, ProgramFailed, ProgramForbidden, ProgramMissing, TimedOut
from clusters.contract.ssh.transport import Transport, query

logger = logging.getLogger(__name__)

# Smaller clusters are read completely.
MIN_NODES = 8
MIN_RECORDS = 20_000
CHECK_AFTER_SECONDS = 300.0  # for so long, the size counts as known, and a refusal as lasting
MONITOR_VALID_SECONDS = 30.0  # with the same CIB, the result of crm_mon changes only when a rule or a failure expires
MAX_ROUNDS = 6
NODES_PER_QUERY = 4  # Pacemaker does nothing else while it answers
MAX_GUESSED = 20  # resources

SHALLOW = ("cibadmin", "--query", "--no-children", "--xpath")
DEEP = ("cibadmin", "--query", "--xpath")
CONFIGURATION = (*DEEP, "/cib/configuration")
SHORT_MONITOR = ("env", "CIB_file=-", *MONITOR)
FENCINGS = ("stonith_admin", "--history=*", "--verbose", "--output-as=xml")
CLOCK = query("date", "+%s")
TIMED_OUT = "124"
REFUSALS = (AnswerUnreadable, ProgramFailed, ProgramForbidden, ProgramMissing, UnreadableOutput)


@dataclass(frozen=True, slots=True)
class Configuration:
    """The configuration without a status. `at` is the loop's time when it was read."""

    stamp: Stamp
    xml: str
    cib: Cib
    at: float

    def is_valid_for(self, stamp: Stamp) -> bool:
        return self.stamp.configuration == stamp.configuration and _now() - self.at < VALID_SECONDS


@dataclass(frozen=True, slots=True)
class Copy:
    """One version of the CIB: complete for the console, and short for `crm_mon`."""

    configuration: Configuration
    cib: Cib
    short: str


@dataclass(frozen=True, slots=True)
class Report:
    """What `crm_mon` has reported for a short CIB. `at` is the loop's time."""

    short: str
    monitor: Monitor
    at: float


class LargeCluster:
    """What the console knows of one cluster, from any node. Concurrent calls are allowed: every excerpt checks the
    histories with which it was requested."""

    def __init__(self, nodes: int) -> None:
        self.nodes = nodes
        self.is_large = False
        self._check_at = 0.0
        self._refused_until: dict[str, float] = {}
        self._copies: dict[Stamp, Copy] = {}
        self._configuration: Configuration | None = None  # the last one, so that it is parsed only once
        self._report: Report | None = None
        self._histories: dict[str, History] = {}
        self._requests = Counter[str]()  # how often the history of each node was requested

    def clear(self) -> None:
        """Do not rely on version numbers that were seen until now."""
        self._copies.clear()

    async def read(self, transport: Transport, stamp: Stamp | None) -> tuple[Monitor, Cib] | None:
        """Return the node's view, or None if it has to be read completely. Raises TransportError."""
        if stamp is None or self.nodes < MIN_NODES or _now() < self._refused_until.get(transport.node, 0.0):
            return None
        try:
            return await self._read_view(transport, stamp) if await self._check_size(transport) else None
        except REFUSALS as refusal:
            if isinstance(refusal, ProgramFailed) and dict(refusal.message.params).get("exit") == TIMED_OUT:
                raise  # Pacemaker is busy, and a complete reading would make that worse
            logger.info("%s is read completely, because reading its changes failed: %r", transport.node, refusal)
            self._refused_until[transport.node] = _now() + CHECK_AFTER_SECONDS
            return None

    async def _read_view(self, transport: Transport, stamp: Stamp) -> tuple[Monitor, Cib] | None:
        if (copy := await self._copy(transport, stamp)) is None:
            return None
        fencings = read_fencings(await _query(transport, FENCINGS))
        at = parse_epoch(await _query(transport, CLOCK))
        report = self._report
        if report is None or report.short != copy.short or _now() - report.at > MONITOR_VALID_SECONDS:
            report = self._report = Report(copy.short, await _query_monitor(transport, copy.short), _now())
        return replace(report.monitor, at=at, fencings=fencings), copy.cib

    async def _check_size(self, transport: Transport) -> bool:
        """Return whether the cluster is large. It stays so: its records are missing only shortly after a restart."""
        if not self.is_large and _now() >= self._check_at:
            argv = query(*SHALLOW, size_path(MIN_RECORDS))
            finished = await transport.run(argv, DEADLINE_SECONDS)
            self.is_large = finished.code != NO_SUCH_OBJECT and "<cib" in successful_output(
                transport.node, argv, finished
            )
            self._check_at = _now() + CHECK_AFTER_SECONDS
        return self.is_large

    async def _copy(self, transport: Transport, stamp: Stamp) -> Copy | None:
        """Return that version of the CIB, or a newer one. None if it changes faster than it can be read."""
        if (copy := self._copies.get(stamp)) and copy.configuration.is_valid_for(stamp):
            return copy
        earlier = (copy.configuration for copy in self._copies.values())
        configuration = next((found for found in earlier if found.is_valid_for(stamp)), None)
        for attempt in range(MAX_ROUNDS):
            configuration = configuration or await self._read_configuration(transport, stamp)
            excerpt = await self._read_excerpt(transport)
            stamp = stamp_of(excerpt.top)
            if stamp.configuration != configuration.stamp.configuration:
                configuration = None
            if excerpt.unconfirmed:
                await self._correct(transport, excerpt.unconfirmed, may_guess=attempt == 0)
            elif configuration:
                return self._keep(stamp, await asyncio.to_thread(_assemble, configuration, excerpt))
        return None

    def _keep(self, stamp: Stamp, copy: Copy) -> Copy:
        self._copies.pop(stamp, None)
        self._copies[stamp] = copy
        while len(self._copies) > MAX_COPIES:
            del self._copies[next(iter(self._copies))]
        return copy

    async def _read_configuration(self, transport: Transport, stamp: Stamp) -> Configuration:
        """Read the configuration. It belongs to the stamp if a later excerpt still has that stamp."""
        xml = decode_names(await _query(transport, CONFIGURATION))
        last = self._configuration
        cib = last.cib if last and last.xml == xml else await parse_in_thread(transport, read_configuration, xml)
        self._configuration = Configuration(stamp, xml, cib, _now())
        return self._configuration

    async def _read_excerpt(self, transport: Transport) -> Excerpt:
        known = dict(self._histories)
        text = await _query(transport, (*SHALLOW, await asyncio.to_thread(excerpt_path, known)))
        excerpt = await parse_in_thread(transport, partial(read_excerpt, known=known), text)
        unconfirmed = {node: history for node, history in self._histories.items() if node in excerpt.unconfirmed}
        self._histories = unconfirmed | excerpt.histories
        return excerpt

    async def _correct(self, transport: Transport, nodes: Sequence[str], may_guess: bool) -> None:
        """Read the histories of these nodes again. A clean-up deletes the same records on all nodes, so it may be
        enough to read one."""
        old = {node: self._histories.get(node) for node in nodes}
        if may_guess and len(nodes) > NODES_PER_QUERY and (sample := old[nodes[0]]):
            await self._read_histories(transport, nodes[:1])
            deleted = deleted_since(sample, self._histories.get(nodes[0], History()))
            if 0 < len(deleted) <= MAX_GUESSED:
                self._histories |= {node: known.without(deleted) for node in nodes[1:] if (known := old[node])}
                return
        left = set(nodes)
        while left := {node for node in left if self._histories.get(node) is old[node]}:
            # If two nodes are read at the same time, they share the work.
            batch = sorted(left, key=lambda node: (self._requests[node], node))[:NODES_PER_QUERY]
            await self._read_histories(transport, batch)
            left -= set(batch)

    async def _read_histories(self, transport: Transport, nodes: Sequence[str]) -> None:
        self._requests.update(nodes)
        text = await _query(transport, (*DEEP, nodes_path(nodes)))
        histories = await parse_in_thread(transport, read_histories, text)
        self._histories |= histories


def _assemble(configuration: Configuration, excerpt: Excerpt) -> Copy:
    records = (record for history in excerpt.histories.values() for record in history.records.values())
    operations = [operation for record in records for operation in record.operations]
    cib = with_operations(configuration.cib, stamp_of(excerpt.top), excerpt.top[0], operations)
    return Copy(configuration, cib, write_short_cib(configuration.xml, cib, excerpt))


async def _query_monitor(transport: Transport, short: str) -> Monitor:
    finished = await run_or_error(transport, SHORT_MONITOR, DEADLINE_SECONDS, short)
    if isinstance(finished, TimedOut):
        raise TimedOut(transport.node, program=MONITOR[0], seconds=f"{DEADLINE_SECONDS:.1f}") from finished
    return await parse_in_thread(transport, read_monitor, successful_output(transport.node, MONITOR, finished))


async def _query(transport: Transport, argv: Sequence[str]) -> str:
    return successful_output(transport.node, argv, await transport.run(query(*argv), DEADLINE_SECONDS))


def _now() -> float:
    return asyncio.get_running_loop().time()
