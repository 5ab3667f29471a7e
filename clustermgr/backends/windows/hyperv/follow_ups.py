"""The reads that are needed because a reply lacks machines, or because machines are new or have started."""

from collections import defaultdict
from collections.abc import Collection
from datetime import datetime, timedelta

from clustermgr.backends.windows.hyperv.notes import work_of
from clustermgr.backends.windows.hyperv.power import CHANGING, STARTED
from clustermgr.backends.windows.hyperv.summaries import Summaries
from clustermgr.backends.windows.reads import MAX_SINGLE_READS, Part, Read
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.mirror import SETTLE_SECONDS
from clustermgr.backends.windows.state.records import guid
from clusters.domain.items import Resource
from vms.domain.items import Power, VirtualMachine

LOCAL_EVERY_SECONDS = 30.0
AFTER_START = (timedelta(minutes=1), timedelta(minutes=2), timedelta(minutes=5))
"""Guests report their names and addresses late."""
OWNERS_AGAIN_SECONDS = 20.0
MAX_READS_FOR_OWNERS = 100
"""One read finds the possible owners of only so many machines, and those of some may never be readable."""


class FollowUps:
    """Plans the reads of machines on their own nodes."""

    def __init__(self, facts: Facts, summaries: Summaries) -> None:
        self._facts = facts
        self._summaries = summaries
        self._is_local_only = False  # no node describes the machines of the others
        self._unchecked: int | None = None  # the order of a read of all machines, until it is known what it lacks
        self._reads_for_owners = 0
        self._new: list[VirtualMachine] = []  # or with other settings
        self._starting: list[VirtualMachine] = []
        self._started: dict[str, datetime] = {}  # roles whose guests may not have reported everything yet

    def take(self, answer: TableAnswer) -> None:
        if answer.read.part is Part.MACHINES:
            self._unchecked = answer.order
            self._is_local_only = answer.is_unsupported("machines")

    def note(self, old: VirtualMachine | None, new: VirtualMachine) -> None:
        """Note how a machine has changed."""
        if old is None or _may_have_other_settings(old, new):
            self._new.append(new)
        if new.power is Power.RUNNING and (old is None or _has_started(old, new)):
            self._starting.append(new)
        if new.power in CHANGING:  # saving or starting a machine may end without an event of the cluster
            self._facts.plan_on(new.owner, Part.LOCAL_MACHINES, SETTLE_SECONDS)

    def plan(self, answer: TableAnswer) -> None:
        """Plan what is needed after a reply has been used."""
        if self._unchecked is not None:
            machines = self._facts.draft.all(VirtualMachine)
            self.ask_nodes(self._facts.nodes if self._is_local_only else self._lacking(machines, self._unchecked))
            self._unchecked = None
        if self._is_local_only and answer.read.part in (Part.LOCAL_MACHINES, Part.HOST):
            self.ask_nodes([self._facts.node_id(answer.host)], LOCAL_EVERY_SECONDS)
        if answer.read.part is Part.GROUPS:
            groups = filter(None, map(self._facts.groups.named, answer.read.groups))
            found = (self._facts.draft.find(VirtualMachine, group.id) for group in groups)
            self.ask_nodes(self._lacking(tuple(filter(None, found)), answer.order))
        if answer.read.part is Part.ROLES and answer.records("owners"):
            self._continue_with_owners()
        self.read_settings([(machine, 0.0) for machine in self._new])
        self.read_settings(self._after_starts(answer))
        self._new = []
        self._starting = []

    def ask_nodes(self, nodes: Collection[str], after_s: float = 0.0) -> None:
        """Plan to read the states of the machines on these nodes."""
        for node in sorted(nodes):
            self._facts.plan_on(node, Part.LOCAL_MACHINES, after_s)

    def _continue_with_owners(self) -> None:
        draft = self._facts.draft
        read = {resource.role for resource in draft.all(Resource) if resource.possible_owners is not None}
        if all(machine.id in read for machine in draft.all(VirtualMachine)):
            self._reads_for_owners = 0
        elif self._reads_for_owners < MAX_READS_FOR_OWNERS:
            self._reads_for_owners += 1
            self._facts.plans.add(Read(Part.ROLES), OWNERS_AGAIN_SECONDS)

    def _lacking(self, machines: Collection[VirtualMachine], order: int) -> set[str]:
        """Return the owners of the machines that have no row since this read."""
        hosts = {owner: self._facts.host_of(owner) for owner in {machine.owner for machine in machines}}
        rows = ((machine, self._summaries.find(machine.uuid, hosts[machine.owner])) for machine in machines)
        return {machine.owner for machine, row in rows if row is None or row.order < order}

    def _after_starts(self, answer: TableAnswer) -> list[tuple[VirtualMachine, float]]:
        """Return the next read of each started machine that needs a new one: the observer keeps one time for a read."""
        self._started |= {machine.id: answer.at for machine in self._starting}
        concerned = {machine.id for machine in self._starting}
        reads = []
        if answer.read.part in (Part.MACHINE, Part.HOST):
            concerned |= self._started.keys()
        for role in concerned:
            machine = self._facts.draft.find(VirtualMachine, role)
            since = self._started[role]
            wait = next((since + delay - answer.at for delay in AFTER_START if since + delay > answer.at), None)
            if machine is None or wait is None:
                del self._started[role]
            elif since == answer.at or self._has_read(answer, machine):
                reads.append((machine, wait.total_seconds()))
        return reads

    def _has_read(self, answer: TableAnswer, machine: VirtualMachine) -> bool:
        if answer.read.part is Part.HOST:
            return answer.host == self._facts.host_of(machine.owner)
        return guid(answer.read.machine) == machine.uuid

    def read_settings(self, reads: list[tuple[VirtualMachine, float]]) -> None:
        by_node = defaultdict[str, dict[str, float]](dict)
        for machine, after_s in reads:
            if machine.uuid:
                by_node[machine.owner][machine.uuid] = after_s
        for node, machines in sorted(by_node.items()):
            if len(machines) > MAX_SINGLE_READS:
                self._facts.plan_on(node, Part.HOST, min(machines.values()))
                continue
            for uuid, after_s in sorted(machines.items()):
                self._facts.plan_on(node, Part.MACHINE, after_s, uuid)


def _may_have_other_settings(old: VirtualMachine, new: VirtualMachine) -> bool:
    """A job that has ended may have moved or merged its disks."""
    is_changed = old.power is not Power.UNKNOWN and (old.cpus, old.name) != (new.cpus, new.name)
    return is_changed or old.uuid != new.uuid or bool(work_of(old) and not work_of(new))


def _has_started(old: VirtualMachine, new: VirtualMachine) -> bool:
    """Return whether a running machine has just started, and is not only seen for the first time."""
    if old.power is Power.UNKNOWN:
        return old.started_at not in (None, new.started_at)
    return old.power not in STARTED or old.started_at != new.started_at
