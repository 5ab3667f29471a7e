"""The details of replications. Only nodes with replicated machines are read."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from clustermgr.backends.windows.hyperv.replication import WITHOUT_HEALTH, mode_of
from clustermgr.backends.windows.hyperv.replication_rows import NUMBERED_STATES, own_rows, replication_in
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.records import NO_RECORD, Record
from clusters.domain.items import Role
from clusters.domain.values.replication import FailoverTest, LastCopy, Replication, ReplicationMode, ReplicationState
from vms.domain.items import VirtualMachine
from vms.domain.replicas.age import stuck_at
from vms.domain.replicas.rules import INCOMPLETE

EVERY_SECONDS = 60.0
TOLERANCE = timedelta(minutes=1)
"""A time of a node differs a little with each read, when it is converted to the console's clock."""
MAX_LEAD = timedelta(minutes=5)  # of the other server's clock


@dataclass(frozen=True, slots=True)
class Relationship:
    """`summary` has mode and state from the table `machines` of the same reply; None after a failed read."""

    node: str
    summary: tuple[int, int] | None
    replication: Replication
    test_machine: str


class Relationships:
    """`roles` has the role of each machine. Machines are named by the ids that Hyper-V has for them."""

    def __init__(self, facts: Facts, roles: Mapping[str, str]) -> None:
        self._facts = facts
        self._roles = roles
        self._read: dict[str, Relationship] = {}
        self._copies: dict[str, LastCopy] = {}
        self._owners: dict[str, str] = {}  # of all replicated machines
        self._failing: set[str] = set()  # nodes
        self._is_answered = False  # from `take` to `plan`: a reply that lacks something must not cause the next one

    def last_copies(self) -> dict[str, LastCopy]:
        return {self._roles[machine]: copy for machine, copy in self._copies.items() if machine in self._roles}

    def take(self, answer: TableAnswer) -> set[str]:
        """Keep the rows of a reply, and return the machines that may have changed."""
        node = self._facts.node_id(answer.host)
        before = dict(self._read)
        self._is_answered = True
        if not answer.read.machine:
            self._distrust(node)
            self._failing -= {node} if answer.is_complete("replication") else set()
        summaries = {row.guid("Name"): row for row in answer.records("machines")}
        for machine, row in own_rows(answer.records("replication")).items():
            role = self._facts.draft.find(Role, self._roles.get(machine, ""))
            if role and role.owner == node:
                replication = self._with_times(answer, row, role.replication or Replication())
                summary = _codes(summaries.get(machine, NO_RECORD))
                self._read[machine] = Relationship(node, summary, replication, row.guid("TestVMId"))
                if machine in before and before[machine].test_machine != row.guid("TestVMId"):
                    self._facts.plan_on(node, Part.HOST)  # no event announces a test machine outside the cluster
        return {machine for machine, found in self._read.items() if found.test_machine or before.get(machine) != found}

    def miss(self, read: Read) -> set[str]:
        """Return the machines whose details may be outdated now."""
        if read.machine:
            return set()
        node = self._facts.node_id(read.node)
        self._facts.plan_on(node, Part.REPLICATION, EVERY_SECONDS)
        return self._distrust(node)

    def plan(self, answer: TableAnswer) -> None:
        self._is_answered = False
        if answer.read.part not in (Part.CLUSTER, Part.HOST, Part.REPLICATION):
            return
        for node in sorted({*self._owners.values(), *self._failing}):
            is_asked = self._facts.host_of(node) == answer.host
            if is_asked or answer.read.part is Part.CLUSTER:
                self._facts.plan_on(node, Part.REPLICATION, 0 if answer.read.part is Part.HOST else EVERY_SECONDS)

    def update(self, machine: VirtualMachine, summary: Record | None, *, is_known: bool) -> Replication | None:
        """Return what the role shows. Without a summary, the state stays if it `is_known`."""
        mode = mode_of(machine)
        role = self._facts.draft.find(Role, machine.id)
        if mode in WITHOUT_HEALTH:
            if machine.uuid in self._owners:
                self.forget(machine)
            if mode and not (role and (role.replication_mode, role.owner) == (mode, machine.owner)):
                self._ask(machine.owner)  # a test machine has appeared there
            return None
        self._owners[machine.uuid] = machine.owner
        found = self._read.get(machine.uuid)
        of_role = role.replication if role else None
        known = self._with_test_role(found) if found else of_role or Replication()
        if summary is None:
            former = role.replication if role and is_known else None
            return replace(known, state=former.state if former else ReplicationState.UNKNOWN)
        if found and (found.node, found.summary) == (machine.owner, _codes(summary)):
            return known
        self._ask(machine.owner)
        return replace(known, state=NUMBERED_STATES.get(summary.code("ReplicationState"), ReplicationState.UNKNOWN))

    def forget(self, machine: VirtualMachine) -> None:
        self._owners.pop(machine.uuid, None)
        self._read.pop(machine.uuid, None)
        self._copies.pop(machine.uuid, None)
        if mode_of(machine) is ReplicationMode.TEST_REPLICA:
            self._ask(machine.owner)

    def _ask(self, node: str) -> None:
        self._facts.plan_on(node, Part.REPLICATION, EVERY_SECONDS if self._is_answered or node in self._failing else 0)

    def _distrust(self, node: str) -> set[str]:
        self._failing.add(node)
        stale = {machine: replace(found, summary=None) for machine, found in self._read.items() if found.node == node}
        self._read |= stale
        return set(stale)

    def _with_test_role(self, found: Relationship) -> Replication:
        if test := found.replication.test:
            return replace(found.replication, test=replace(test, role=self._roles.get(found.test_machine, "")))
        return found.replication

    def _with_times(self, answer: TableAnswer, row: Record, former: Replication) -> Replication:
        """A replica that was too old stays so until the time of a newer copy is read."""
        replication = replication_in(row)
        copy = LastCopy(_time(answer, row, "LastReplicationTime"), answer.at)
        stuck = former.stuck_at
        if copy.at or replication.state in INCOMPLETE:
            self._copies[row.guid("VMId")] = copy
            if replication.interval_s:
                stuck = _steady(stuck_at(copy, replication.interval_s), stuck)
        test = replication.test and _with_start(replication.test, answer, row, former.test)
        return replace(replication, stuck_at=stuck, test=test)


def _with_start(test: FailoverTest, answer: TableAnswer, row: Record, former: FailoverTest | None) -> FailoverTest:
    """If Hyper-V does not say when the test began, it counts from the first time that the console saw it."""
    seen = former.started_at if former else None
    return replace(test, started_at=_steady(_time(answer, row, "TestTime"), seen) or seen or answer.at)


def _codes(summary: Record) -> tuple[int, int]:
    return summary.code("ReplicationMode"), summary.code("ReplicationState")


def _time(answer: TableAnswer, row: Record, column: str) -> datetime | None:
    """Return a past time by the console's clock."""
    at = row.time(column)
    return answer.at - max(answer.ended - at, timedelta()) if at and at - answer.ended < MAX_LEAD else None


def _steady(new: datetime | None, former: datetime | None) -> datetime | None:
    return former if new and former and abs(new - former) < TOLERANCE else new
