"""The state of a Windows cluster with its virtual machines, kept current from the replies of its nodes."""

from collections.abc import Collection, Sequence

from clustermgr.backends.windows.hyperv.follow_ups import LOCAL_EVERY_SECONDS, FollowUps
from clustermgr.backends.windows.hyperv.host_shares import HostShares
from clustermgr.backends.windows.hyperv.hosts import Hosts
from clustermgr.backends.windows.hyperv.machines import Machines, stop_machines
from clustermgr.backends.windows.hyperv.notes import with_notes
from clustermgr.backends.windows.hyperv.processor_use import VirtualProcessors
from clustermgr.backends.windows.hyperv.readings import Readings
from clustermgr.backends.windows.hyperv.stored_files import StoredFiles
from clustermgr.backends.windows.hyperv.traffic import Counters
from clustermgr.backends.windows.mirror import Snapshot
from clustermgr.backends.windows.reads import Part, Planned, Read, Reply
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.groups import Group
from clustermgr.backends.windows.state.mirror import SETTLE_SECONDS, ClusterMirror
from clustermgr.backends.windows.state.records import guid, host_name
from clustermgr.backends.windows.state.resources import MACHINE
from clustermgr.backends.windows.state.roles import NO_GUEST, Guest
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.unread import has_unread_owners
from clusters.domain.values.item_copies import updated
from vms.domain.items import SERVICES_UNREAD, Power, UnclusteredMachine, VirtualMachine

OF_HOSTS = (Part.CLUSTER, Part.STORAGE, Part.HOST, Part.MACHINES, Part.LOCAL_MACHINES, Part.FILES)
OF_FILES = (Part.CLUSTER, Part.STORAGE, Part.HOST, Part.MACHINE, Part.FILES)


class HyperVMirror(ClusterMirror):
    """Follows the protocol `Mirror`. `last_seen` is the state that the console has stored, which may be empty.

    `lists_files`: the account may list the files on the shared volumes, as only operators may.
    """

    def __init__(self, last_seen: State, *, lists_files: bool = False) -> None:
        self._lists_files = lists_files
        super().__init__(last_seen)

    def begin(self, last_seen: State) -> None:
        super().begin(last_seen)
        self._roles = {machine.uuid: machine.id for machine in last_seen.all(VirtualMachine)}
        self._machines = Machines(self.facts, self._roles)
        self._files = StoredFiles(self.facts, is_listed=self._lists_files)
        self._hosts = Hosts(self.facts, self._machines, self._files)
        self._follow_ups = FollowUps(self.facts, self._machines.summaries)
        self._counters = Counters()
        self._processors = VirtualProcessors()
        self._shares = HostShares(self.facts)
        self._snapshot: Snapshot | None = None
        self._has_other_machines = False  # a machine has become a role, or is one no longer
        self._former_order = -1  # of the complete read before the last one

    def stop(self) -> None:
        stop_machines(self.facts.draft)
        super().stop()

    def take(self, reply: Reply) -> Sequence[Planned]:
        planned = super().take(reply)
        self._snapshot = None
        return planned

    def miss(self, read: Read, reason: Message = NOTHING) -> Sequence[Planned]:
        facts = self.facts
        host = host_name(read.node)
        self._snapshot = None
        match read.part:
            case Part.MACHINES:
                self._follow_ups.ask_nodes(facts.nodes)
            case Part.LOCAL_MACHINES:
                self._machines.summaries.loads.pop(host, None)
                self._follow_ups.ask_nodes([facts.node_id(host)], LOCAL_EVERY_SECONDS)
            case Part.LOAD:
                self._counters.forget(host)
                self._processors.forget(host)
            case Part.REPLICATION if facts.has_cluster:
                outdated = self._machines.relationships.miss(read) & self._roles.keys()
                self._update_guests({self._roles[machine] for machine in outdated})
            case Part.PARENTS if facts.has_cluster:
                unread = self._roles.keys() & self._machines.parents.miss(host)
                self._update_guests({self._roles[machine] for machine in unread})
            case Part.MOVES | Part.JOBS:
                self._machines.moves.plan(SETTLE_SECONDS)
                self._machines.jobs.plan(host, SETTLE_SECONDS)
        return super().miss(read, reason)

    def take_monitored(self, role: str, services: tuple[str, ...]) -> None:
        if machine := self.facts.draft.find(VirtualMachine, role):
            self.facts.draft.put(updated(machine, monitored_services=services))
            self._snapshot = None

    def details(self, role: str, *, asks_guest: bool = False) -> Sequence[Read]:
        if not role:  # the page for a new machine
            return self._files.reads()
        machine = self.facts.draft.find(VirtualMachine, role)
        if machine is None or not machine.uuid:
            return super().details(role)
        reads = [self.facts.read_on(machine.owner, part, machine.uuid) for part in (Part.MACHINE, Part.MACHINE_FILES)]
        if asks_guest and machine.power is Power.RUNNING:
            reads.append(self.facts.read_on(machine.owner, Part.MONITORED, machine.uuid))
        if has_unread_owners(self.facts.draft.state(), role) and (name := self.group_name(role)):
            reads.append(Read(Part.GROUPS, groups=(name,)))
        return tuple(filter(None, (*reads, self.facts.read_on(machine.owner, Part.JOBS))))

    def snapshot(self) -> Snapshot:
        if self._snapshot is None:
            state = self.facts.draft.state()
            loads = {host: dict(of_host) for host, of_host in self._machines.summaries.loads.items()}
            readings = Readings(state, loads, dict(self._counters.traffic), dict(self._processors.by_host))
            self._snapshot = Snapshot(state, readings, self._machines.relationships.last_copies())
        return self._snapshot

    def take_machines(self, answer: TableAnswer) -> Collection[str]:
        machines = self._machines
        part = answer.read.part
        changed = {*machines.summaries.take(answer), *machines.backups.take(answer)}
        roles = set[str]()
        changed.update(self._take_settings(answer))
        self._follow_ups.take(answer)
        match part:
            case Part.HOST:
                self._hosts.take(answer)
            case Part.MOVES:
                roles = machines.moves.take(answer)
            case Part.JOBS:
                changed |= machines.jobs.take(answer)
            case Part.LOAD:
                self._counters.take(answer)
                self._processors.take(answer)
                self._shares.take(answer)
            case Part.REPLICATION:
                changed |= machines.relationships.take(answer)
            case Part.FILES:
                self._files.take(answer)
        roles |= machines.note_first_answer(answer)
        if machines.waiting:  # for these, even an unchanged row is news
            described = (self._roles.get(row.guid("Name")) for row in answer.records("machines"))
            roles |= machines.waiting.intersection(described) | machines.note_undescribed(answer)
        return roles | {self._roles[machine] for machine in changed if machine in self._roles}

    def _take_settings(self, answer: TableAnswer) -> Collection[str]:
        """Return the machines whose settings may have changed."""
        match answer.read.part:
            case Part.HOST | Part.MACHINE | Part.MACHINE_FILES:
                self._machines.parents.plan(answer)
                return [*self._machines.settings.take(answer), *self._machines.addresses.take(answer)]
            case Part.PARENTS:
                return self._machines.parents.take(answer)
            case Part.MONITORED:
                self._take_services(answer)
        return ()

    def _take_services(self, answer: TableAnswer) -> None:
        if machine := self.facts.draft.find(VirtualMachine, self._roles.get(guid(answer.read.machine), "")):
            remarks = () if answer.is_complete("monitored") else (SERVICES_UNREAD,)
            self.facts.draft.put(with_notes(machine, SERVICES_UNREAD.code, remarks, ()))
            self.take_monitored(machine.id, tuple(row.text("Name") for row in answer.records("monitored")))

    def guest_of(self, group: Group) -> Guest:
        member = next(group.of_type(MACHINE), None)
        if member is None:
            self.role_removed(group.id)
            return NO_GUEST
        old = self.facts.draft.find(VirtualMachine, group.id)
        machine, guest = self._machines.update(group, member, self.folders)
        if old is not None and old.uuid != machine.uuid:
            self._roles.pop(old.uuid, None)
        self._roles[machine.uuid] = group.id
        self.facts.draft.put(machine)
        self._has_other_machines |= old is None
        if group.changed or old:  # not for the first read, after which the observer reads every node
            self._follow_ups.note(old, machine)
        return guest

    def roles_with_files(self) -> Collection[str]:
        return [role for machine, role in self._roles.items() if self._machines.settings.of(machine)]

    def role_removed(self, role: str) -> None:
        if (old := self.facts.draft.find(VirtualMachine, role)) is not None:
            if self._roles.get(old.uuid) == role:
                del self._roles[old.uuid]
            self._machines.moves.forget(role)
            self._machines.relationships.forget(old)
            self._machines.waiting.discard(role)
            self._machines.undescribed.discard(role)
            self.facts.draft.remove(VirtualMachine, role)
            self._has_other_machines = True
            self.facts.plan_on(old.owner, Part.HOST, SETTLE_SECONDS)  # the machine may still be there

    def finish(self, answer: TableAnswer) -> None:
        is_outside = self.facts.draft.find(UnclusteredMachine, guid(answer.read.machine)) is not None
        if answer.read.part in OF_HOSTS or self._has_other_machines or is_outside:
            self._hosts.update(self._roles, self.folders)
        if answer.read.part in OF_FILES or self._has_other_machines:
            self._files.update(self.folders)
        self._has_other_machines = False
        self._shares.update(is_migrating=self._machines.moves.has_migrations)
        self._files.plan(answer)
        self._follow_ups.plan(answer)
        self._follow_ups.read_settings(self._machines.backups.take_reads())
        self._follow_ups.read_settings(self._machines.addresses.take_reads())
        self._machines.moves.plan()
        self._machines.relationships.plan(answer)
        if answer.read.part is Part.CLUSTER:
            known = self._roles.keys() | {machine.id for machine in self.facts.draft.all(UnclusteredMachine)}
            self._machines.summaries.keep_only(known, self._former_order)
            self._machines.settings.keep_only(known, self._former_order)
            self._machines.addresses.keep_only(known)
            self._former_order = answer.order
