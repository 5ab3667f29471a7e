"""Observes a lab in the lab's own time, without a network, so that a scenario gives the same result on every computer.

It decides with the parts of the backend (notifications, mirror, history), and replaces only sessions and waiting.
"""

from collections import deque
from itertools import count

from clustermgr.backends.windows.history.history import History
from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.observing.notifications import Names
from clustermgr.backends.windows.observing.observer import OF_THE_CLUSTER
from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.reads import Part, Planned, Read, Reply
from clustermgr.backends.windows.tables import parse_table, parse_tables
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from tests.winlab.server.output import Error
from tests.winlab.tables.columns import texts_of

QUIET_MS = 20_000  # so long after the last change, reads wait for the next one: scenarios last for days
SETTLED_SECONDS = 10


class Follower:
    """`observed` is called with each observation that has news."""

    def __init__(self, lab, observed=lambda observation: None):
        self.lab, self.state, self.node, self.is_current = lab, State(), None, False
        self._observed, self._cursor, self._orders = observed, "", count(1)
        self._mirror, self._history, self._names = HyperVMirror(State()), History("", State()), Names()
        self._due, self._notifications, self._changed_ms = {}, deque(), 0
        self._run_until, lab.engine.run_until = lab.engine.run_until, self._read_until
        self._publish, lab.script.changed = lab.script.changed, self._follow_change
        self.catch_up()

    def catch_up(self):
        """Carry out all regular reads, and those that follow from them, without moving the clock."""
        self._plan(Planned(Read(part)) for part in OF_THE_CLUSTER)
        self._read_due(self.lab.engine.now)
        for node in self.state.nodes():
            if node.state in IN_SERVICE:
                self._plan(map(Planned, (Read(Part.HOST, node.name), *self._history.reads(node.name))))
        for _ in range(3):
            self._read_due(self.lab.engine.now + SETTLED_SECONDS * 1000, once=True)

    def open_details(self, role):
        self._plan(map(Planned, self._mirror.details(role, asks_guest=True)))
        self._read_due(self.lab.engine.now)

    def _follow_change(self):
        self._publish()
        if self.is_current:  # a controller asks every few seconds
            self._history.report(self._cursor, self.lab.engine.moment())
        self._changed_ms = self.lab.engine.now
        if not (self.node and self.node.is_member and self.node.is_answering()):
            self._plan([Planned(Read(Part.CLUSTER), Timing().patience_s)])
        if self._notifications:
            rows = [row for text in texts_of("events", [*self._notifications]) for row in parse_table(text).rows()]
            self._notifications.clear()
            needed = self._names.needed_after(rows)
            reads = [
                *map(Read, sorted(needed.parts)),
                *(Read(Part.GROUPS, groups=(name,)) for name in sorted(needed.groups)),
            ]
            self._plan(Planned(read, Timing().collect_s) for read in reads)

    def _read_until(self, until):
        """Scenarios advance from one timer to the next. The reads between them happen at their own times."""
        while (due := min(self._due.values(), default=until)) < min(until, self._changed_ms + QUIET_MS):
            self._run_until(max(due, self.lab.engine.now))
            self._read_due(self.lab.engine.now)
        self._run_until(until)

    def _plan(self, planned):
        for plan in planned:
            at = self.lab.engine.now + round(plan.after_s * 1000)
            self._due[plan.read] = min(at, self._due.get(plan.read, at))

    def _read_due(self, until, once=False):
        while reads := [read for read, at in self._due.items() if at <= until]:
            for read in sorted(reads, key=lambda read: read.part is not Part.CLUSTER):
                del self._due[read]
                self._carry_out(read)
            self._observe()
            if once:
                return

    def _carry_out(self, read):
        if read.part is Part.CLUSTER:
            self._choose_node()
        name = read.node or (self.node and self.node.name)
        if not name:
            return
        try:
            tables = parse_tables(self.lab.answer(name, [read.step]), read.last_table)
        except Error, TimeoutError:
            self._plan(self._history.miss(read) or () if read.part is Part.LOG else self._mirror.miss(read))
            return
        reply = Reply(read, tables, next(self._orders), self.lab.engine.moment())
        self._names.take(reply)
        self._plan((*(() if read.part is Part.LOG else self._mirror.take(reply)), *self._history.take(reply)))

    def _choose_node(self):
        nodes = [node for node in self.lab.nodes.values() if node.is_answering()]
        members = [node for node in nodes if node.is_member]
        self.is_current = bool(members) or len(nodes) == len(self.lab.nodes)
        if self.node in members:
            return
        if self.node:
            del self.node.subscriptions[self]
        self.node = next(iter(members), None)
        if self.node:
            self.node.subscriptions[self] = self._notifications
            self._plan(Planned(Read(part)) for part in OF_THE_CLUSTER[1:])
        elif self.is_current:
            self._mirror.stop()

    def _observe(self):
        if not self.is_current:
            return
        at, before = self.lab.engine.moment(), self.state
        self.state = self._history.complete(self._mirror.snapshot().state)
        self._plan(self._history.see(self.state, at))
        report = self._history.report(self._cursor, at)
        if report.cursor != self._cursor or self.state is not before:
            self._cursor = report.cursor
            self._observed(
                Observation(
                    at, self.state, transitions=report.transitions, explained=report.explained, log=report.log,
                    cursor=report.cursor, sources=(Source(MAIN_SOURCE, at),), has_own_log=True,
                )
            )  # fmt: skip
