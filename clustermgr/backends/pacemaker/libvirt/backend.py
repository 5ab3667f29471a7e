"""The backend for Pacemaker clusters with virtual machines.

It wraps the backend for Pacemaker, and adds the virtual machines to its observations. It queries libvirt on every host
with `virsh`, over the connections of the Pacemaker backend. The commands for virtual machines are in `actions`.
"""

import contextlib
from collections.abc import Callable, Container, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from clustermgr.backends.answer_file import no_password
from clustermgr.backends.pacemaker.acting.background import SingleTask
from clustermgr.backends.pacemaker.libvirt import offered_items, screens
from clustermgr.backends.pacemaker.libvirt.acting import actions, adding, job_table, membership, power
from clustermgr.backends.pacemaker.libvirt.acting.actions import as_cluster_command
from clustermgr.backends.pacemaker.libvirt.acting.job_table import WORK
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.acting.outside_machines import command_refusal, request_refusal
from clustermgr.backends.pacemaker.libvirt.acting.saved_memory import KEEPS_MEMORY, SavedMemoryChecks
from clustermgr.backends.pacemaker.libvirt.acting.stopping.guest_shutdown import GuestShutdowns
from clustermgr.backends.pacemaker.libvirt.acting.stopping.shutdowns import Shutdowns, destroy, is_going_off, turn_off
from clustermgr.backends.pacemaker.libvirt.acting.unused_files import unused_files
from clustermgr.backends.pacemaker.libvirt.checks import migration_addresses
from clustermgr.backends.pacemaker.libvirt.checks.plans import Plans
from clustermgr.backends.pacemaker.libvirt.checks.responses import stop_refusal
from clustermgr.backends.pacemaker.libvirt.disk_formats import configured_formats
from clustermgr.backends.pacemaker.libvirt.host_queries import HostQueries, is_relevant
from clustermgr.backends.pacemaker.libvirt.host_watch import HostWatch
from clustermgr.backends.pacemaker.libvirt.machines import (
    Host,
    Subject,
    blackouts_of,
    contradictions,
    definition_files,
    forecast_machines,
    hosts_by_id,
    memory_file,
    memory_of_others,
    migrating_away,
    origins,
    with_blackouts,
    with_machines,
    with_progress,
)
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.misplaced_machines import (
    MisplacedMachine,
    events,
    last_seen_outside,
)
from clustermgr.backends.pacemaker.libvirt.needs.cluster_needs import ClusterNeeds, LastSeen
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.own_changes import OwnChanges
from clustermgr.backends.pacemaker.libvirt.pacemaker_port import PacemakerPort
from clustermgr.backends.pacemaker.libvirt.readings.host_shares import HostShares
from clustermgr.backends.pacemaker.libvirt.readings.restores import Restores
from clustermgr.backends.pacemaker.libvirt.readings.traffic import Traffic
from clustermgr.backends.pacemaker.libvirt.readings.usage import Usage, counts
from clustermgr.backends.pacemaker.libvirt.running_machines import RunningMachines
from clustermgr.backends.pacemaker.libvirt.screen_pixels import read_pixels
from clustermgr.backends.pacemaker.libvirt.stopped_machines import StoppedMachines
from clustermgr.backends.pacemaker.libvirt.storage import Storage
from clustermgr.backends.pacemaker.libvirt.subjects import CompletedMachines, read_subjects
from clustermgr.backends.pacemaker.libvirt.unwatched_machines import with_findings
from clustermgr.backends.pacemaker.observing.last_limits import LastLimits
from clustermgr.backends.pacemaker.observing.quiet import QuietPace
from clustermgr.backends.pacemaker.whole_cluster.outage import Outage
from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Answer, Observation, Pixels, Question, Refused, Stream, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.domain.commands import Command, SetMigrationNetworks
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.operations import Task
from clusters.domain.state import State
from clusters.domain.values.impact import Impact
from clusters.domain.values.role_statuses import CRITICAL
from clusters.domain.values.unused_files import UNUSED_FILES
from vms.domain.commands import (
    COMMANDS,
    AddMachine,
    RefreshConfiguration,
    RemoveMachine,
    SetOfflineAction,
    TurnOffMachine,
)
from vms.domain.items import OfflineAction, Power, VirtualMachine

NOW = partial(datetime.now, UTC)


class Libvirt:
    """Pacemaker and libvirt as one backend."""

    def __init__(
        self,
        cluster: PacemakerPort,
        now: Callable[[], datetime] = NOW,
        guest_password: Secrets = no_password,
        last_seen: LastSeen | None = None,
    ) -> None:
        self._cluster = cluster
        self._now = now
        self._host_queries = HostQueries(now)
        self._host_watch = HostWatch(cluster.transports, self._host_queries, self._read_event)
        self._storage = Storage(cluster.transports, now)
        self._offers = Offers(cluster.transports, now)
        self._host_shares = HostShares()
        self._others_mb: dict[str, int] = {}
        self._roles: dict[str, str] = {}  # by the name of each machine
        self._aborts = SingleTask()
        self._files = offered_items.StoredFiles()
        self._jobs = Jobs()
        self._own_changes = OwnChanges(self._jobs.is_running)
        self._needs = ClusterNeeds(self._offers, self._own_changes, last_seen)
        self._completed = CompletedMachines(self._offers, self._storage, self._needs, self._own_changes)
        self._limits = LastLimits(self.refusal)
        self._pace = QuietPace()
        self._state = State()
        self._managed = ManagedCluster(
            cluster, self._offers, lambda: self._state, self._storage, self._host_queries.forget, guest_password
        )
        self._machines: dict[str, VirtualMachine] = {}
        self._usage = Usage()
        self._traffic = Traffic()
        self._restores = Restores()
        self._saved_memory = SavedMemoryChecks()
        self._shutdowns = Shutdowns()
        self._stopped = StoppedMachines()
        self._guests = GuestShutdowns(self._jobs, self._managed)
        self._machine_names: dict[str, str] = {}  # by role
        self._cannot_save: dict[str, Message] = {}  # by role: why a machine is shut down instead of saved
        self._misplaced: dict[str, MisplacedMachine] = {}
        cluster.harm_checks.hypervisor = RunningMachines(lambda: self._roles, lambda: self._state)
        self._plans = Plans(self.ask)

    async def observe(self, cursor: str) -> Observation:
        """Observe the cluster and its virtual machines. Each host is a source of its own."""
        self._own_changes.begin_observation()
        observation = await self._cluster.observe(cursor)
        unreachable = {source.name for source in observation.sources if source.error}
        if outage := self._cluster.outage:
            return await self._in_outage(observation, outage, unreachable)
        readers = self._readers(unreachable)
        subjects = await read_subjects(
            self._needs.with_volumes(observation.state), self._cluster.view, self._storage, readers
        )
        self._host_queries.migrating = migrating_away(subjects, observation.state)
        self._cannot_save = {subject.role.id: subject.save_refusal for subject in subjects if subject.save_refusal}
        ids = {node.name: node.id for node in observation.state.all(Node)}
        hosts, errors, misplaced = await self._hosts(subjects, unreachable, ids)
        by_id = hosts_by_id(hosts, ids)
        if self._misplaced and self._cluster.view:
            misplaced = last_seen_outside(self._misplaced, by_id, self._cluster.view) | misplaced
        subjects, state = with_findings(subjects, by_id, observation.state)
        names = {identity: name for name, identity in ids.items()}
        log = (*observation.log, *events(misplaced, self._misplaced, names, observation.at))
        log += tuple(self._restores.new_events(subjects, by_id))
        self._misplaced = misplaced
        members = [member for subject in subjects for member in subject.members]
        state = await self._ask_in_background(subjects, members, by_id, state, readers)
        volumes = offered_items.shared_volumes(state)
        self._host_shares.take(hosts, self._offers.survey.reports)
        self._others_mb = memory_of_others(subjects, by_id)
        self._machines = self._completed.of(subjects, by_id, volumes, self._cluster.view)
        await self._aborts.begin(partial(self._interrupt, subjects, hosts, observation.tasks))
        sizes = {ids[name]: size for name, size in self._host_queries.sizes.items() if name in ids}
        roles = {subject.domain_name: subject.role.id for subject in subjects}
        self._roles = {member.domain_name: member.role.id for member in members}
        self._machine_names = {role: name for name, role in roles.items()}
        tasks = self._with_memory_results(observation.tasks, subjects, hosts)
        tasks = self._shutdowns.with_messages(tasks, roles, self._cluster.view)
        tasks = with_progress(tasks, self._cluster.moves_in_progress(), self._machines)
        state = self._shutdowns.with_move_steps(self._shutdowns.with_deadlines(state, self._cluster.view))
        correct = partial(self._corrected, contradictions(subjects, by_id, self._machines))
        state = with_machines(state, self._machines, sizes, self._others_mb, self._host_shares.mb, correct)
        resources = self._cluster.view.cib.definitions.values() if self._cluster.view else ()
        state = offered_items.with_offers(state, self._offers, self._files, members, by_id, resources)
        cluster_errors = {source.name: source.error for source in observation.sources if source.error}
        state = self._host_queries.responses.with_errors(state, cluster_errors, errors)
        self._state = state
        state = await self._plans.with_failures(state, self._cluster.view)
        tasks = with_blackouts(tasks, self._cluster.moves_in_progress(), blackouts_of(subjects, by_id))
        readings = self._usage.read(counts(subjects, self._machines, by_id, sizes), self._now())
        awaited = [role for role in self._machines if self._guests.is_awaited(role)]
        state = await self._limits.add_to(state, tasks, (self._cluster.builds, subjects, misplaced, awaited))
        self._cluster.harm_checks.confirmations.state = state
        observation = replace(
            observation,
            log=(*log, *self._host_queries.blackouts.new_events(roles, ids, observation.at)),
            state=state,
            tasks=self._jobs.with_tasks(tasks),
            sources=(*observation.sources, *self._host_watch.sources(errors), *self._storage.sources()),
            origin={**observation.origin, **origins(self._machines.values(), observation.state)},
            readings=self._traffic.complete(readings, subjects, by_id, self._now()),
        )
        return self._paced(observation)

    async def _in_outage(self, observation: Observation, outage: Outage, unreachable: set[str]) -> Observation:
        """After a restart of the console, the cluster's state is the stored one, which has the machines."""
        state = outage.applied_to(self._state if self._state.nodes() else observation.state)
        hosts, errors = await self._host_watch.gather(unreachable)
        ids = {node.name: node.id for node in state.nodes()}
        state = self._stopped.with_hosts(state, hosts_by_id(hosts, ids), self._roles)
        if state != self._state:
            self._state = self._cluster.harm_checks.confirmations.state = state
        sources = (*observation.sources, *self._host_watch.sources(errors))
        return replace(observation, state=self._state, tasks=self._jobs.with_tasks(observation.tasks), sources=sources)

    def _paced(self, observation: Observation) -> Observation:
        hosts_notify = self._host_watch.notifications.is_complete
        is_behind = self._storage.is_behind or bool(self._host_queries.behind)
        return self._pace.paced(observation, self._cluster.builds, hosts_notify=hosts_notify, is_behind=is_behind)

    async def _ask_in_background(
        self,
        subjects: list[Subject],
        members: list[Subject],
        hosts: Mapping[str, Host],
        state: State,
        readers: list[str],
    ) -> State:
        """Ask what nodes and volumes have, and return the state with the volumes that Pacemaker does not mount."""
        if view := self._cluster.view:
            await self._needs.update(subjects, hosts, state, view, readers)
            self._offers.migrations.begin(readers, self._needs.remote_uris)
        state = self._needs.with_volumes(state)
        domains = [member.domain for member in members]
        formats = configured_formats(domains) if all(domains) else None
        self._offers.notice_hosts(readers)
        self._offers.notice_mounts(offered_items.mounts_of(state))
        self._offers.begin(offered_items.shared_volumes(state), readers, definition_files(members), formats)
        return state

    async def _hosts(
        self, subjects: list[Subject], unreachable: set[str], ids: Mapping[str, str]
    ) -> tuple[dict[str, Host], dict[str, TransportError], dict[str, MisplacedMachine]]:
        """Return the state of the hosts, their errors, and the machines that run in the wrong place."""
        view = self._cluster.view
        started_at = self._now()
        self._host_queries.owners = {one.domain_name: one.role.owner for subject in subjects for one in subject.members}
        self._host_queries.node_ids = ids
        hosts, errors = await self._host_watch.gather(unreachable)
        for node, host in hosts.items():
            self._offers.notice_machines(node, host.machines.keys() - self._host_queries.owners.keys())
        if view is None:
            return hosts, errors, {}
        found = await self._host_watch.misplaced(subjects, hosts, view, ids, since=started_at, known=self._misplaced)
        return hosts, errors, found

    def _readers(self, unreachable: Container[str]) -> list[str]:
        """Return the nodes that can read shared volumes. The one from which the cluster was observed comes first."""
        first = self._cluster.view.node if self._cluster.view else ""
        reachable = (node for node in self._cluster.transports if node not in unreachable)
        return sorted(reachable, key=lambda node: node != first)

    def _corrected(self, contradictions: Mapping[str, Power], role: Role) -> Role:
        """Return the role with what its hosts report."""
        if misplaced := self._misplaced.get(role.id):
            return replace(role, status=misplaced.status, severity=CRITICAL, information=misplaced.information)
        return self._guests.with_host_state(role, contradictions[role.id]) if role.id in contradictions else role

    async def _interrupt(self, subjects: list[Subject], hosts: Mapping[str, Host], tasks: Mapping[str, Task]) -> None:
        """End what a user has cancelled or replaced, and what the cluster itself does not end."""
        await actions.abort_migrations(subjects, hosts, self._cluster)
        for role in self._shutdowns.roles_to_turn_off(tasks, self._cluster.view):
            with contextlib.suppress(Refused, Unreachable):  # tried again after the next observation
                await destroy(role, self._machine_names.get(role, role), self._cluster)

    def _with_memory_results(
        self, tasks: Mapping[str, Task], subjects: list[Subject], hosts: Mapping[str, Host]
    ) -> Mapping[str, Task]:
        self._saved_memory.add_moves(self._cluster.view, self._cannot_save)
        booted = {name for host in hosts.values() for name, stats in host.machines.items() if stats.booted}
        live_migrated = {name for host in hosts.values() for name, stats in host.machines.items() if stats.migrated}
        arrived = {subject.role.id for subject in subjects if subject.domain_name in live_migrated}
        # If the folder could not be read, a machine that is off may have been saved.
        files = {subject.role.id: memory_file(subject) for subject in subjects}
        maybe_saved = {role for role, file in files.items() if file and not self._storage.is_missing(file)}
        off = {role for role in maybe_saved if self._machines[role].power is Power.OFF}
        return self._saved_memory.with_results(
            {**tasks, **self._cluster.confirm_live_migrations(arrived)},
            {role: machine for role, machine in self._machines.items() if role not in off},
            {subject.role.id: subject.started for subject in subjects if subject.domain_name in booted},
        )

    def _read_event(self, line: str) -> bool:
        """Return whether an event needs a new observation. New devices need a new definition, too."""
        self._shutdowns.read_event(line)
        self._guests.read_event(line)
        self._stopped.read_event(line)
        return self._host_queries.read_event(line) or is_relevant(line)

    # Commands

    def refusal(self, command: type, key: Key) -> Message:
        """Return why the command is not possible for that object, or NOTHING."""
        if reason := command_refusal(command, key, self._state, self._misplaced):
            return reason
        if reason := stop_refusal(command, key, self._state):
            return reason
        if command in KEEPS_MEMORY and key.id in self._cannot_save:
            return self._cannot_save[key.id]
        if command in WORK:
            return job_table.refusal(command, key.id, self._managed)
        if command in power.COMMANDS:
            return power.refusal(command, key.id, self._managed)
        if command is TurnOffMachine and self._guests.is_awaited(key.id):
            return self._cluster.why_untrusted()
        if command in COMMANDS:
            return actions.refusal(command, key.id, self._cluster)
        if command is SetMigrationNetworks:
            return migration_addresses.refusal(self._cluster.view)
        return self._cluster.refusal(command, key)

    async def submit(self, key: str, command: Command, confirmed: Impact | None = None) -> None:
        if confirmed:
            self._cluster.harm_checks.confirmations.add(key, command, confirmed)
        if reason := request_refusal(command, self._state, self._misplaced):
            raise Refused(reason)
        if reason := await self._plans.drain_refusal(key, command, self._state, self._cluster.view):
            raise Refused(reason)
        sets_save = isinstance(command, SetOfflineAction) and command.action is OfflineAction.SAVE
        if sets_save and command.subject.id in self._cannot_save:
            raise Refused(self._cannot_save[command.subject.id])
        if isinstance(command, RefreshConfiguration):
            self._storage.forget(await membership.refresh(key, command, self._cluster))
            return
        if type(command) in WORK:
            self._managed.view()  # raises Unreachable; the job finds all other reasons, and what is done already
            self._jobs.begin(key, partial(WORK[type(command)], command, self._managed))
            self._own_changes.add(command.subject.id, key)
            return
        if type(command) in power.COMMANDS:
            await power.submit(key, command, self._managed)
            return
        if isinstance(command, AddMachine):
            self._jobs.begin(key, await adding.prepare(command, self._managed))
        elif not await self._guests.begin(key, command):
            await self._submit_to_cluster(key, command)

    async def _submit_to_cluster(self, key: str, command: Command) -> None:
        view = self._cluster.view  # from before the command, when the machine was still running
        if isinstance(command, TurnOffMachine) and view and is_going_off(command.role, view):
            await turn_off(key, command.role, self._machine_names.get(command.role, command.role), self._cluster)
        elif type(command) in COMMANDS:
            await actions.submit(key, command, self._cluster)
        else:
            await self._cluster.submit(key, command)
        if isinstance(command, RemoveMachine):
            self._offers.expire()
        self._saved_memory.add(key, command, view, self._cannot_save)
        self._shutdowns.add(key, command, view)

    async def cancel(self, key: str) -> None:
        if key in self._jobs:
            self._jobs.cancel(key)
        else:
            await self._cluster.cancel(key)

    async def ask(self, question: Question) -> Answer:
        """Ask for new or unused files, or for a forecast. Pacemaker's scheduler knows only moves and stops."""
        if question.kind == "details":
            self._offers.expire()
            self._pace.disturb()
            self._cluster.observation_trigger.trigger()
            return Answer()
        if question.kind == UNUSED_FILES:
            return await unused_files(question.files, self._managed)
        first = as_cluster_command(question.command) if question.command else None
        also = tuple(as_cluster_command(command) for command in question.also)
        answer = await self._cluster.ask(replace(question, command=first, also=also))
        if answer.state is None:
            return answer
        sizes = {node.id: size for node in answer.state.all(Node) if (size := self._host_queries.sizes.get(node.name))}
        machines = forecast_machines(answer.state, self._machines)
        state = with_machines(answer.state, machines, sizes, self._others_mb, self._host_shares.mb)
        return replace(answer, state=state)

    async def open_screen(self, role: str, state: State) -> Stream:
        return await screens.open_screen(role, state, self._cluster.transports)

    async def read_screen(self, role: str, state: State) -> Pixels:
        return await read_pixels(await self.open_screen(role, state))

    def watch(self, wake: Callable[[], None]) -> None:
        """Wake the controller also after events of libvirt, which come earlier than those of the cluster."""
        self._cluster.watch(wake)
        self._host_watch.notifications.begin(self._cluster.observation_trigger.trigger)

    async def close(self) -> None:
        readers = self._host_watch, self._host_queries.agents, self._storage, self._offers
        for part in (self._jobs, self._plans, *readers, self._aborts, self._cluster):
            await part.close()
