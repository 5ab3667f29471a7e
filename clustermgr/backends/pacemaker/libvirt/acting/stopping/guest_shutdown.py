"""Shuts down a guest without ever turning it off.

A stop by Pacemaker must end in time, or the node is fenced, so its agent turns off a slow guest. Here Pacemaker ignores
the machine until the guest is off, and only then stops the role.
"""

import asyncio
import contextlib
from functools import partial

from clustermgr.backends.pacemaker.acting import start_stop
from clustermgr.backends.pacemaker.cluster import wall_time
from clustermgr.backends.pacemaker.forecasting.side_effects import can_have_side_effects
from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Cancelled, Job, Jobs
from clustermgr.backends.pacemaker.libvirt.acting.monitoring_pause import MonitoringPause, has_pause
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster, require
from clustermgr.backends.pacemaker.state.nodes import cluster_time
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.commands import Command, StopRole
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import SUCCEEDED
from vms.domain.commands import ShutDownMachine, TurnOffMachine
from vms.domain.items import Power

WAIT_MINUTES = 10  # Pacemaker does not restart or move the machine meanwhile
ASK_EVERY_SECONDS = 30.0  # a guest that is still starting misses the request
POLL_SECONDS = 1.0


class GuestShutdowns:
    """Starts the jobs, and knows for which guests one is waiting."""

    def __init__(self, jobs: Jobs, cluster: ManagedCluster) -> None:
        self._jobs = jobs
        self._cluster = cluster
        self._last_keys: dict[str, str] = {}  # by role

    def is_awaited(self, role: str) -> bool:
        return self._jobs.is_running(self._last_keys.get(role, ""))

    async def begin(self, key: str, command: Command) -> bool:
        """Start the job of the command, or return False if it needs none. Raises Refused or Unreachable."""
        if isinstance(command, ShutDownMachine):
            if key not in self._jobs:
                await _require_possible(key, command, self._cluster)
                self._last_keys[command.role] = key
        elif not (isinstance(command, TurnOffMachine) and self.is_awaited(command.role)):
            return False
        self._jobs.begin(key, partial(stop, command, self._cluster))
        return True


async def _require_possible(key: str, command: ShutDownMachine, cluster: ManagedCluster) -> None:
    """Raise Refused unless the role may stop. A repeated command has passed this check before."""
    view = cluster.view()
    if has_pause(key, view):
        return
    stop_role = StopRole(command.role)
    require(cluster.pacemaker.refusal(StopRole, stop_role.subject))
    if sum(is_virtual_machine(member.agent) for member in start_stop.members(command.role, view)) > 1:
        raise Refused(say("role-has-several-machines", role=command.role))  # Pacemaker would stop the others
    if can_have_side_effects(stop_role, view):
        now = cluster_time(view.monitor, wall_time())
        require(await cluster.pacemaker.harm_checks.against_command(stop_role, view, now))


async def stop(command: ShutDownMachine | TurnOffMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Shut the machine down. Or turn it off, while another job is waiting for its guest.

    libvirt cannot force a guest to shut down, so a forced shutdown is a normal one.
    """
    role = command.role
    async with MonitoringPause(role, cluster, job, outlasts_console=True):
        await _wait_until_off(role, "shutdown" if isinstance(command, ShutDownMachine) else "destroy", cluster, job)
        job.report()
        # Before the pause ends: otherwise Pacemaker would take the machine for failed, and start it again.
        programs = tuple(start_stop.stop(role, cluster.view()))
        await cluster.pacemaker.start_operation(job.new_part_key("target"), programs, lambda view: SUCCEEDED)
    has_stopped = partial(start_stop.stop_task, role)
    await job.in_cluster("stop", lambda key: cluster.pacemaker.start_operation(key, (), has_stopped))
    return NOTHING


async def _wait_until_off(role: str, request: str, cluster: ManagedCluster, job: Job) -> None:
    """Raise Refused if the guest keeps running, or Cancelled."""
    now = asyncio.get_running_loop().time
    ask_at = now()
    give_up_at = now() + WAIT_MINUTES * 60
    while now() < give_up_at:
        # If the pause ended because a node is slow to answer, Pacemaker would restart a guest that has just stopped.
        with contextlib.suppress(Unreachable):
            machine = cluster.machine(role)
            if machine.vm.power in (Power.STARTING, Power.RESTORING):
                job.report(cancellable=True)  # libvirt does not know it yet, but it is not off
            elif not await _is_running(machine):
                await job.next_observation()  # a migration may have been in progress when the pause began
                if not await _is_running(cluster.machine(role)):
                    return
            elif now() >= ask_at:
                await _ask(machine, request)
                ask_at = now() + ASK_EVERY_SECONDS
                job.report(say("guest-shutdown-awaited", minutes=WAIT_MINUTES), cancellable=True)
        if job.is_cancelled.is_set():
            raise Cancelled(say("guest-shutdown-not-awaited"))
        await asyncio.sleep(POLL_SECONDS)
    raise Refused(say("guest-keeps-running", minutes=WAIT_MINUTES))


async def _is_running(machine: Machine) -> bool:
    return machine.host is not None and bool(await hosts.nodes_running({machine.host.node: machine.host}, machine.name))


async def _ask(machine: Machine, request: str) -> None:
    """Raise Refused if libvirt refuses the request, unless the machine has stopped in the meantime."""
    try:
        await hosts.output_of(machine.running_host(), (*hosts.VIRSH, request, "--domain", machine.name))
    except Refused:
        if await _is_running(machine):
            raise
