"""The history of one Windows cluster: which logs to read, and what to report."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from clustermgr.backends.windows.history.changes import Step
from clustermgr.backends.windows.history.clocks import Clocks
from clustermgr.backends.windows.history.cursor import NodeLog, Position, parse_cursor
from clustermgr.backends.windows.history.directory import MACHINE, Directory
from clustermgr.backends.windows.history.events import to_entry
from clustermgr.backends.windows.history.evidence import role_evidence, state_evidence
from clustermgr.backends.windows.history.explanations import KEPT
from clustermgr.backends.windows.history.journal import ChangeLog, HistoryReport
from clustermgr.backends.windows.history.log_choice import Choice, can_answer
from clustermgr.backends.windows.history.past import Past
from clustermgr.backends.windows.history.records import (
    CLUSTER_LOGS,
    LOGS,
    MAX_RECORDS,
    SYSTEM,
    EventRecord,
    parse_records,
)
from clustermgr.backends.windows.history.role_causes import RoleCauses
from clustermgr.backends.windows.history.state_causes import StateCauses
from clustermgr.backends.windows.history.stopped_nodes import StoppedNodes
from clustermgr.backends.windows.reads import Part, Planned, Read, Reply
from clusters.domain.items import Node
from clusters.domain.log import LogEntry
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from clusters.domain.times import pauses

LOG_DELAY_SECONDS = 2.0  # Windows writes an event a moment after the change, and one read serves all changes until then
MAX_PAUSE = timedelta(seconds=30)  # without a report for longer, the console has not observed the cluster
FORGET_EVERY = timedelta(minutes=1)


class History:
    """Follows the states and the logs of a cluster. One thread at a time uses it.

    `cursor` and `last_seen` are what the console has stored; both may be empty.
    """

    def __init__(self, cursor: str, last_seen: State) -> None:
        stored = parse_cursor(cursor)
        self._positions = dict(stored.positions)
        self._journal = ChangeLog(stored)
        self._roles, self._others = RoleCauses(self._journal), StateCauses(self._journal)
        self._past, self._clocks, self._directory = Past(last_seen), Clocks(), Directory()
        self._stopped = StoppedNodes(self._past)
        self._state = last_seen
        self._is_observing = False
        self._directory.update(diff(State(), last_seen))
        self._orders: dict[NodeLog, int] = {}  # of the newest reply
        self._early: list[tuple[Reply, list[EventRecord]]] = []  # replies that came before the first state
        self._asked: set[NodeLog] = set()  # because of a change
        self._missed: dict[NodeLog, Read] = {}
        self._has_read_nodes = False  # since the last state
        self._observed_at: datetime | None = None
        self._forgotten_at: datetime | None = None

    def complete(self, state: State) -> State:
        """Return the state with the fields that follow from earlier changes and events. The result is for `see`."""
        self._stopped.follow(state)
        return self._past.complete(state)

    def reads(self, node: str) -> Sequence[Read]:
        """Return the reads for all new events of the node with this name."""
        has_hyper_v = not self._state or bool(self._state.kinds.get(MACHINE))
        return [self._read(node, log) for log in (LOGS if has_hyper_v else CLUSTER_LOGS)]

    def clock_lead(self, node: str) -> timedelta:
        """Return how far the clock of the node with this name is ahead of the console's."""
        return self._clocks.lead(node.casefold())

    def see(self, state: State, at: datetime) -> Sequence[Planned]:
        """Note the changes since the last state, and return the reads that can explain them."""
        if self._has_read_nodes:
            self._roles.confirm_nodes(state)
            self._has_read_nodes = False
        if state is self._state and self._is_observing:
            return ()
        is_continued = self._observed_at is not None and at - self._observed_at <= MAX_PAUSE
        self._observed_at = at
        changes = diff(self._state, state)
        step = Step(self._state if is_continued else State(), state, at, self._roles, self._others, self._past)
        self._directory.update(changes)
        step.record(changes)
        self._state = state
        self._is_observing = True
        early = self._early
        self._early = []
        continued = [planned for reply, records in early for planned in self._add_records(reply, records)]
        return [*continued, *self._plan([*step.logs, *self._stopped.new_logs()])]

    def take(self, reply: Reply) -> Sequence[Planned]:
        """Add the events of a reply, and return the next read if it was full. Raises Malformed.

        Replies without events show the clocks of the nodes.
        """
        if reply.read.part is not Part.LOG:
            self._clocks.compare(reply)
            self._has_read_nodes |= reply.read.part is Part.CLUSTER
            return ()
        records = parse_records(reply.tables)
        if not self._is_observing:
            self._early.append((reply, records))
            return ()
        return self._add_records(reply, records)

    def miss(self, read: Read) -> None:
        """Note that a read has failed. If a change needed it, it is tried once more after the next change."""
        log = read.node.casefold(), read.log
        self._stopped.give_up(self._directory.id_of(Node.kind, log[0]))
        if log in self._asked:
            self._asked.remove(log)
            self._missed[log] = read

    def report(self, cursor: str, at: datetime) -> HistoryReport:
        """Return all that follows this cursor, which is the last one that the console has stored."""
        if self._is_observing:
            self._observed_at = at
        if self._forgotten_at is None or pauses.is_over(FORGET_EVERY, self._forgotten_at, at):
            self._forgotten_at = at
            self._roles.forget(at, self._state)
            self._others.forget(at)
            self._past.forget(at, self._state)
        return self._journal.report(cursor)

    def _read(self, node: str, log: str) -> Read:
        return Read(Part.LOG, node, log=log, after=self._positions.get((node.casefold(), log), Position()).number)

    def _plan(self, choices: Iterable[Choice]) -> list[Planned]:
        nodes = ((self._state.find(Node, node), log) for node, log in choices)
        logs = {(node.name, log): None for node, log in nodes if node and can_answer(node, self._state.cluster)}
        self._asked |= {(node.casefold(), log) for node, log in logs}
        logs |= {(read.node, read.log): None for read in self._missed.values()}
        self._missed.clear()
        return [Planned(self._read(node, log), LOG_DELAY_SECONDS) for node, log in logs]

    def _add_records(self, reply: Reply, records: Sequence[EventRecord]) -> Sequence[Planned]:
        log = reply.read.node.casefold(), reply.read.log
        if reply.order < self._orders.get(log, reply.order):
            return ()  # the newer reply contained all of this one
        self._orders[log] = reply.order
        self._asked.discard(log)
        position = self._positions.get(log, Position())
        if new := position.unknown(records, reply.read.after):
            entries = [self._entry(record, log, reply.at) for record in new]
            self._positions[log] = position.after(new)
            self._journal.add_events(log, self._positions[log], entries)
            for entry in entries:
                self._use(entry, reply)
            self._past.forget(reply.at, self._state)
        is_full = len(records) >= MAX_RECORDS and self._positions.get(log, position).number != reply.read.after
        node = self._directory.id_of(Node.kind, log[0])
        if not is_full:
            self._stopped.confirm(node, reply.read.log, reply.at)
        if reply.read.log == SYSTEM and not is_full:
            self._roles.confirm_manual(node, reply.at)
        return [Planned(self._read(reply.read.node, reply.read.log))] if is_full else ()

    def _entry(self, record: EventRecord, log: NodeLog, read_at: datetime) -> LogEntry:
        return to_entry(record, log, self._clocks.convert(log[0], record.time, read_at), self._state, self._directory)

    def _use(self, entry: LogEntry, reply: Reply) -> None:
        if reply.read.log not in CLUSTER_LOGS:
            return
        self._past.add_event(entry, self._state)
        self._stopped.add_event(entry)
        if reply.at - entry.at < KEPT:
            for of_role in role_evidence(entry, reply.read.node, self._directory):
                self._roles.add_evidence(of_role)
            for of_other in state_evidence(entry, reply.read.node):
                self._others.add_evidence(of_other)
