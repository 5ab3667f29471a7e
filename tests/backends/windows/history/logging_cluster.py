"""A small cluster whose states and logs a test writes by hand, and the history that follows it."""

from collections import defaultdict
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import count

from clustermgr.backends.windows.history.history import History
from clustermgr.backends.windows.history.records import MAX_RECORDS, SYSTEM
from clustermgr.backends.windows.reads import Part, Read, Reply
from clustermgr.backends.windows.tables import Table
from clusters.domain.items import ClusterInfo, Disk, Node, Resource, Role, VolumeAccess, key_of
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleState, RoleType
from vms.domain.items import VirtualMachine

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
COLUMNS = ("RecordId", "Time", "Id", "Level", "Message", "Names", "Values")
VM_ID = "f5ef233c-b586-4380-b5ea-00c1d5499815"

INFO = ClusterInfo("self", "HV", current_host="3", properties=(("QuarantineDuration", "7200"),))
N1, N2, N3 = Node("1", "N1"), Node("2", "N2"), Node("3", "N3")
WEB = Role("a1", "Web", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="1")
RESOURCE = Resource("b1", "Virtual Machine Web", "a1", "virtual-machine", ResourceState.ONLINE)
MACHINE = VirtualMachine("a1", "web server", "a1", VM_ID)
DISK, ACCESS = Disk("d1", "Cluster Disk 1"), VolumeAccess("d1@2", "Cluster Disk 1", "d1", "2")
STATE = State.of((INFO, N1, N2, N3, WEB, RESOURCE, MACHINE, DISK, ACCESS))

STARTING = {"state": RoleState.PENDING, "status": "starting"}
MIGRATING = {"state": RoleState.PENDING, "status": "live-migrating"}
RUNNING = {"state": RoleState.ONLINE, "status": "running"}


class LoggingCluster:
    """`transitions` and `events` are what a console has stored, and `planned` the reads that the history asked for."""

    def __init__(self, state=STATE):
        self.now, self.state, self.cursor = NOON, state, ""
        self.logs, self.leads = defaultdict(list), defaultdict(timedelta)
        self.transitions, self.events, self.planned = {}, [], []
        self.orders = count(1)
        self.restart(State())

    def restart(self, last_seen=None):
        self.history = History(self.cursor, self.completed if last_seen is None else last_seen)
        self.see()

    def wait(self, seconds):
        self.now += timedelta(seconds=seconds)

    def write(self, node, code, *values, log=SYSTEM, level=2, message="Ein Text.", names=()):
        rows, time = self.logs[node, log], self.now + self.leads[node]
        rows.append([len(rows) + 1, f"{time:%Y-%m-%dT%H:%M:%S.%f}0Z", code, level, message, [*names], [*values]])

    def change(self, item, see=True, **fields):
        self.state = self.state.with_changes([(key_of(item), replace(self.state[key_of(item)], **fields))])
        if see:
            self.see()

    def see(self):
        self.completed = self.history.complete(self.state)
        self.planned += [planned.read for planned in self.history.see(self.completed, self.now)]
        self.store()
        self.wait(1)

    def answer(self, read):
        """Return the reply that Get-WsfcLog gives."""
        rows = self.logs[read.node, read.log]
        after = 0 if rows and rows[-1][0] < read.after else read.after
        table = Table("log", COLUMNS, [row for row in rows if row[0] > after][:MAX_RECORDS])
        return Reply(read, {"log": table}, next(self.orders), self.now)

    def read_planned(self):
        while self.planned:
            self.planned += [planned.read for planned in self.history.take(self.answer(self.planned.pop(0)))]
        self.see()

    def read_all(self):
        self.planned += [read for node in self.state.nodes() for read in self.history.reads(node.name)]
        self.read_planned()

    def show_clock(self, node):
        begin = Table("begin", ("Node",), [[node.upper()]])
        end = Table("end", ("Time",), [[(self.now + self.leads[node]).isoformat()]])
        self.history.take(Reply(Read(Part.CLUSTER), {"begin": begin, "end": end}, next(self.orders), self.now))

    def store(self):
        report = self.history.report(self.cursor, self.now)
        for transition in report.transitions:
            assert _fact(transition) not in self.transitions
            self.transitions[_fact(transition)] = transition
        for transition in report.explained:
            assert self.transitions[_fact(transition)].cause == "unknown"
            self.transitions[_fact(transition)] = transition
        self.events += report.log
        self.cursor = report.cursor
        if report.has_more:
            self.store()

    def causes(self, item, what="owner"):
        found = self.transitions.values()
        return [str(change.cause) for change in found if (change.key, change.what) == (key_of(item), what)]

    def present(self, item):
        return self.history.complete(self.state)[key_of(item)]


def _fact(transition):
    return transition.at, transition.key, transition.what, transition.after
