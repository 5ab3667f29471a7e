"""Pauses, resumes and resets running machines, sets their clocks, and deletes saved memory.

Pacemaker's agents accept a paused machine as running.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import proven_users
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import delete_files, exists
from clustermgr.backends.pacemaker.libvirt.domain_stats import Stats, read_domstats
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster
from clustermgr.backends.pacemaker.observing.queries import program_error
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.commands import Command
from clusters.domain.incidents.paused_machines import PAUSED_BY_STORAGE
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from vms.domain.commands import DeleteSavedState, PauseMachine, ResetMachine, ResumeMachine
from vms.domain.items import Power, VirtualMachine

PROGRAMS: Mapping[type, tuple[str, tuple[Power, ...]]] = {
    PauseMachine: ("suspend", (Power.PAUSED,)),
    ResumeMachine: ("resume", (Power.RUNNING,)),
    ResetMachine: ("reset", ()),
}
"""The command of `virsh`, and the states in which a repeated command has nothing left to do."""
COMMANDS = (*PROGRAMS, DeleteSavedState)
CLOCK_SECONDS = 4  # as in the resource agent, which sets the clock of a saved machine
RETRY_WRITE_SECONDS = 2.0  # QEMU repeats the failed write, and pauses the guest again if that fails too


def refusal(command: type, role: str, cluster: ManagedCluster) -> Message:
    """Return why the command is not possible for that machine, or NOTHING."""
    is_unknown = cluster.state().find(VirtualMachine, role) is None
    return cluster.pacemaker.why_untrusted() or (say("role-unknown", role=role) if is_unknown else NOTHING)


async def submit(key: str, command: Command, cluster: ManagedCluster) -> None:
    """Carry out the command. Raises Refused or Unreachable."""
    machine = cluster.machine(command.subject.id)
    if isinstance(command, DeleteSavedState):
        await delete_saved_state(machine, cluster)
    else:
        host = machine.running_host()
        word, reached = PROGRAMS[type(command)]
        argv = (*hosts.VIRSH, word, "--domain", machine.name)
        finished = await hosts.run(host, argv)
        if finished.code != 0:
            stats = await _read_stats(machine)
            if stats is None or stats.power not in reached:
                raise Refused(program_error(host.node, argv, finished).message)
        if isinstance(command, ResumeMachine) and machine.vm.power is Power.PAUSED_CRITICAL:
            await _require_resumed(machine)
        if isinstance(command, ResumeMachine):
            await set_clock(machine)
    await cluster.pacemaker.start_operation(key, (), _done)


async def set_clock(machine: Machine) -> None:
    """Set the clock of a guest that has stood still. A guest agent that is missing or hangs is no failure."""
    argv = ("timeout", str(CLOCK_SECONDS), *hosts.VIRSH, "domtime", "--domain", machine.name, "--now")
    with suppress(Unreachable):
        await hosts.run(machine.running_host(), argv)


async def _require_resumed(machine: Machine) -> None:
    await asyncio.sleep(RETRY_WRITE_SECONDS)
    stats = await _read_stats(machine)
    if stats and stats.has_storage_error:
        raise Refused(PAUSED_BY_STORAGE)
    if stats is None or stats.power is not Power.RUNNING:
        raise Refused(say("guest-not-resumed", role=machine.vm.id, node=machine.running_host().node))


async def _read_stats(machine: Machine) -> Stats | None:
    query = (*hosts.VIRSH_READ, "domstats", "--nowait", "--state", machine.name)
    return read_domstats((await hosts.run(machine.running_host(), query)).out).get(machine.name)


async def delete_saved_state(machine: Machine, cluster: ManagedCluster) -> None:
    if machine.host is not None or not machine.saved:
        raise Refused(say("no-saved-state"))
    if await exists(machine.saved, cluster):  # not if the command is repeated
        if users := await proven_users([machine.saved], cluster, lambda other: other.file == machine.config):
            raise Refused(say("file-is-needed", file=machine.saved, machines=users[machine.saved]))
        await delete_files([machine.saved], cluster)


def _done(view: Any) -> Task:
    return Task(Phase.SUCCEEDED, 1.0, NOTHING)
