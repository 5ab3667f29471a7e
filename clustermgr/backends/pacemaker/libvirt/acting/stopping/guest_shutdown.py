"""Shuts down a guest without ever turning it off.

A stop by Pacemaker must end in time, or the node is fenced, so its agent turns off a slow guest. Here Pacemaker ignores
the end of the guest, and only then stops the role.
"""

import asyncio
import contextlib
from dataclasses import replace
from functools import partial

from clustermgr.backends.pacemaker.acting import maintenance, start_stop
from clustermgr.backends.pacemaker.cluster import wall_time
from clustermgr.backends.pacemaker.forecasting.side_effects import can_have_side_effects
from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Cancelled, Job, Jobs, Work
from clustermgr.backends.pacemaker.libvirt.acting.monitoring_pause import (
    IgnoredFailures,
    MonitoringPause,
    can_ignore_failures,
    has_pause,
)
from clustermgr.backends.pacemaker.libvirt.acting.stopping.guest_ending import GuestEnding
from clustermgr.backends.pacemaker.libvirt.machines import with_host_state
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.offline import definitions_of
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.instances import is_unprobed
from clustermgr.backends.pacemaker.state.nodes import cluster_time
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.commands import CleanUp, Command, StopRole
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import CHANGING, RoleStatus
from vms.domain.commands import ShutDownMachine, TurnOffMachine
from vms.domain.items import Power

WAIT_MINUTES = 10
ASK_EVERY_SECONDS = 30.0  # a guest that is still starting misses the request
POLL_SECONDS = 1.0


class GuestShutdowns:
    """Starts the jobs, and knows for which guests one is waiting."""

    def __init__(self, jobs: Jobs, cluster: ManagedCluster) -> None:
        self._jobs = jobs
        self._cluster = cluster
        self._last_keys: dict[str, str] = {}  # by role
        self._endings: dict[str, GuestEnding] = {}  # likewise

    def is_awaited(self, role: str) -> bool:
        return self._jobs.is_running(self._last_keys.get(role, ""))

    def read_event(self, line: str) -> None:
        for role, ending in list(self._endings.items()):
            if self.is_awaited(role):
                ending.read_event(line)
            else:
                del self._endings[role]

    def with_host_state(self, role: Role, power: Power) -> Role:
        """Return the role with the state that its host reports. The end of an awaited guest is no fault."""
        if self.is_awaited(role.id) and power in (Power.OFF, Power.UNKNOWN):
            return replace(role, status=RoleStatus.STOPPING, severity=CHANGING, information=NOTHING)
        return with_host_state(role, power)

    async def begin(self, key: str, command: Command) -> bool:
        """Start the job of the command, or return False if it needs none. Raises Refused or Unreachable."""
        if key in self._jobs:
            return True
        earlier = self._last_keys.get(command.subject.id, "")
        if isinstance(command, ShutDownMachine):
            await _require_possible(key, command, self._cluster)
            name = self._cluster.machine(command.role).name
            self._endings[command.role] = GuestEnding(name, self._cluster.view().monitor.fencings)
            self._last_keys[command.role] = key
        elif not (isinstance(command, TurnOffMachine) and self.is_awaited(command.role)):
            return False
        work = partial(stop, command, self._endings[command.role], self._cluster)
        self._jobs.begin(key, partial(self._replace, earlier, work))
        return True

    async def _replace(self, earlier: str, work: Work, job: Job) -> Message:
        """End the earlier job only afterwards: between two pauses, Pacemaker would restart a guest that ends."""
        try:
            return await work(job)
        finally:
            if self._jobs.is_running(earlier):
                self._jobs.cancel(earlier)


def group_refusal(role: str, view: View | None) -> Message:
    """A shutdown waits for one guest. Pacemaker would then stop the others."""
    has_several = view is not None and len(definitions_of(role, view)) > 1
    return say("role-has-several-machines", role=role) if has_several else NOTHING


async def _require_possible(key: str, command: ShutDownMachine, cluster: ManagedCluster) -> None:
    """Raise Refused unless the role may stop. A repeated command has passed this check before."""
    view = cluster.view()
    if has_pause(key, view):
        return
    stop_role = StopRole(command.role)
    require(cluster.pacemaker.refusal(StopRole, stop_role.subject) or group_refusal(command.role, view))
    if can_have_side_effects(stop_role, view):
        now = cluster_time(view.monitor, wall_time())
        require(await cluster.pacemaker.harm_checks.command_refusal(stop_role, view, now, key=key))


async def stop(
    command: ShutDownMachine | TurnOffMachine, ending: GuestEnding, cluster: ManagedCluster, job: Job
) -> Message:
    """Shut the machine down. Or turn it off, while another job is waiting for its guest.

    libvirt cannot force a guest to shut down, so a forced shutdown is a normal one.
    """
    role = command.role
    request = "shutdown" if isinstance(command, ShutDownMachine) else "destroy"
    stays_managed = can_ignore_failures(role, cluster.view())
    pause = IgnoredFailures if stays_managed else MonitoringPause
    async with pause(role, cluster, job):
        await _wait_until_off(role, request, ending, cluster, job)
        job.report()
        # Before the pause ends: otherwise Pacemaker would take the machine for failed, and start it again.
        programs = tuple(start_stop.stop(role, cluster.view()))
        await cluster.pacemaker.start_operation(job.new_part_key("target"), programs, lambda view: SUCCEEDED)
        if stays_managed:
            await _complete_stop(role, cluster, job)
    require(job.failure)
    if not stays_managed:
        await _complete_stop(role, cluster, job)
    return _result(role, ending, cluster) if isinstance(command, ShutDownMachine) else NOTHING


async def _complete_stop(role: str, cluster: ManagedCluster, job: Job) -> None:
    """Wait until the role has stopped. If its monitor has noticed the end of the guest, delete that failure."""
    start = cluster.pacemaker.start_operation
    await job.in_cluster("stop", partial(start, programs=(), goal=partial(start_stop.stop_task, role)))
    if maintenance.cleanup_task(CleanUp(role), cluster.view()) is not SUCCEEDED:
        programs = tuple(maintenance.clean_up(CleanUp(role), cluster.view()))
        await job.in_cluster("clean", partial(start, programs=programs, goal=partial(_is_probed, role)))
        await job.next_observation()


def _is_probed(role: str, view: View) -> Task:
    return RUNNING if any(is_unprobed(member, view) for member in start_stop.members(role, view)) else SUCCEEDED


def _result(role: str, ending: GuestEnding, cluster: ManagedCluster) -> Message:
    """Raise Refused if the machine has stopped without a shutdown of its guest."""
    ending.read_view(cluster.view())
    if ending.was_killed:
        raise Refused(say("guest-killed", role=role))
    if cluster.machine(role).vm.power is Power.SAVED:
        raise Refused(say("guest-saved-instead", role=role))
    return NOTHING if ending.has_shut_down else say("guest-end-not-seen", role=role)


async def _wait_until_off(role: str, request: str, ending: GuestEnding, cluster: ManagedCluster, job: Job) -> None:
    """Raise Refused if the guest keeps running, or Cancelled."""
    now = asyncio.get_running_loop().time
    ask_at = now()
    give_up_at = now() + WAIT_MINUTES * 60
    while now() < give_up_at:
        # If the pause ended because a node is slow to answer, Pacemaker would restart a guest that has just stopped.
        with contextlib.suppress(Unreachable):
            machine = cluster.machine(role)
            ending.read_view(cluster.view())
            if machine.host:
                ending.node = machine.host.node
            if await _is_off(role, cluster):
                await job.next_observation()  # a move may just have begun
                if await _is_off(role, cluster):
                    return
            elif request == "shutdown" and _is_changing(machine, cluster):
                job.report(cancellable=True)
            elif now() >= ask_at:
                await _ask(machine, request)
                ask_at = now() + ASK_EVERY_SECONDS
                job.report(say("guest-shutdown-awaited", minutes=WAIT_MINUTES), cancellable=True)
        if job.is_cancelled.is_set():
            raise Cancelled(say("guest-shutdown-not-awaited"))
        await asyncio.sleep(POLL_SECONDS)
    raise Refused(say("guest-keeps-running", minutes=WAIT_MINUTES))


def _is_changing(machine: Machine, cluster: ManagedCluster) -> bool:
    """Return whether Pacemaker starts, moves or looks for the machine. Its owner may not know it then."""
    role = cluster.state().find(Role, machine.vm.id)
    is_unsettled = role is not None and role.state in (RoleState.PENDING, RoleState.UNKNOWN)
    return is_unsettled or machine.vm.power in (Power.STARTING, Power.RESTORING)


async def _is_off(role: str, cluster: ManagedCluster) -> bool:
    machine = cluster.machine(role)
    return not _is_changing(machine, cluster) and not await _is_running(machine)


async def _is_running(machine: Machine) -> bool:
    return machine.host is not None and bool(await hosts.nodes_running({machine.host.node: machine.host}, machine.name))


async def _ask(machine: Machine, request: str) -> None:
    """Raise Refused if libvirt refuses the request, unless the machine has stopped in the meantime."""
    try:
        await hosts.output_of(machine.running_host(), (*hosts.VIRSH, request, "--domain", machine.name))
    except Refused:
        if await _is_running(machine):
            raise
