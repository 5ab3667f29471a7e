"""Carries out the commands for virtual machines of a Pacemaker cluster.

Pacemaker itself moves and stops the machines. If libvirt did, Pacemaker would start them a second time.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial

from clustermgr.backends.pacemaker.acting import start_stop
from clustermgr.backends.pacemaker.forecasting.own_commands import Forget, MoveLive
from clustermgr.backends.pacemaker.libvirt import offline
from clustermgr.backends.pacemaker.libvirt.acting import membership
from clustermgr.backends.pacemaker.libvirt.acting.stopping.guest_shutdown import group_refusal
from clustermgr.backends.pacemaker.libvirt.acting.stopping.shutdowns import is_going_off
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.libvirt.managed_cluster import require, trusted_view
from clustermgr.backends.pacemaker.libvirt.pacemaker_port import PacemakerPort
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveKind
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.contract.backend import Refused
from clusters.contract.ssh.errors import TransportError
from clusters.domain.commands import Command, MoveRole, StopRole
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from vms.domain import commands
from vms.domain.items import OfflineAction

ABORT_SECONDS = 8.0
STOPS: Mapping[type, OfflineAction] = {
    commands.SaveMachine: OfflineAction.SAVE,
    commands.TurnOffMachine: OfflineAction.TURN_OFF,
}
"""What the agent does to the guest for each command. A shutdown needs no agent: see `stopping.guest_shutdown`."""


def refusal(command: type, role: str, cluster: PacemakerPort) -> Message:
    """Return why the command is not possible for that machine, or NOTHING."""
    if command is commands.LiveMigrate:
        return cluster.move_refusal(role)
    if command is commands.QuickMigrate:
        return cluster.move_refusal(role, live=False) or _agents_refusal(role, cluster, OfflineAction.SAVE)
    if command is commands.TurnOffMachine and cluster.view and is_going_off(role, cluster.view):
        return cluster.why_untrusted()
    if command in (*STOPS, commands.ShutDownMachine):
        of_agent = (
            _agents_refusal(role, cluster, STOPS[command]) if command in STOPS else group_refusal(role, cluster.view)
        )
        return cluster.refusal(StopRole, Key("role", role)) or of_agent
    if command is commands.CancelMigration:
        return cluster.cancel_refusal(role)
    if command is commands.AddMachine:
        return cluster.why_untrusted()
    if command is commands.RemoveMachine:
        return cluster.why_untrusted() or membership.removal_refusal(role, cluster)
    if command is commands.RefreshConfiguration:
        return cluster.why_untrusted() or membership.refresh_refusal(role, cluster)
    if command is commands.SetOfflineAction:
        definition = offline.definition_of(role, cluster.view) if cluster.view else None
        return cluster.refusal(StopRole, Key("role", role)) or offline.refusal(definition)
    return say("not-with-pacemaker", command=getattr(command, "name", ""))


def _agents_refusal(role: str, cluster: PacemakerPort, action: OfflineAction) -> Message:
    """Return why the agent of any machine of the role cannot stop it like that, or NOTHING."""
    definitions = offline.definitions_of(role, cluster.view) if cluster.view else []
    reasons = (offline.refusal(definition, action) for definition in definitions)
    return next(filter(None, reasons), NOTHING) if definitions else offline.refusal(None, action)


async def submit(key: str, command: Command, cluster: PacemakerPort) -> None:
    """Carry out a command. Raises Refused or Unreachable."""
    role = command.subject.id
    if isinstance(command, commands.LiveMigrate):  # also adopts a migration that is in progress
        await cluster.move_role(key, role, command.fixed_node, MoveKind.LIVE, shown=command.shown_node)
        return
    if isinstance(command, commands.CancelMigration):
        await cluster.cancel_move(key, role)
        return
    if isinstance(command, commands.RemoveMachine):
        await membership.remove(key, command, cluster)
        return
    definition = offline.definition_of(role, trusted_view(cluster))
    if isinstance(command, commands.QuickMigrate):
        require(_agents_refusal(role, cluster, OfflineAction.SAVE))
        stopping = offline.stop_attributes(definition, OfflineAction.SAVE)
        await cluster.move_role(key, role, command.fixed_node, MoveKind.QUICK, stopping, shown=command.shown_node)
    elif type(command) in STOPS:
        action = STOPS[type(command)]
        require(_agents_refusal(role, cluster, action))
        await cluster.stop_role(key, role, offline.stop_attributes(definition, action))
    elif isinstance(command, commands.SetOfflineAction):
        require(refusal(commands.SetOfflineAction, role, cluster))
        assert definition is not None
        begin = (offline.set_action(definition, command.action),)
        await _require_no_restart(role, begin, cluster)
        await cluster.start_operation(key, begin, partial(_is_set, role, command.action))
    else:
        raise Refused(say("not-with-pacemaker", command=command.name))


async def abort_migrations(subjects: Iterable[Subject], hosts: Mapping[str, Host], cluster: PacemakerPort) -> None:
    """Abort cancelled migrations on their source host. If a migration has just ended, the cluster reports how."""
    roles = set(cluster.migrations_to_abort().values())
    for name in [subject.domain_name for subject in subjects if subject.role.id in roles]:
        for node in [node for node, host in hosts.items() if name in host.jobs]:
            with suppress(TransportError):
                await cluster.transports[node].run((*VIRSH, "domjobabort", "--domain", name), ABORT_SECONDS)


def as_cluster_command(command: Command) -> Command:
    """Return the command in the form that Pacemaker's scheduler can forecast."""
    if isinstance(command, commands.LiveMigrate):
        return MoveLive(command.role, command.target, command.shown_node)
    if isinstance(command, commands.QuickMigrate):
        return MoveRole(command.role, command.target, command.shown_node)
    if isinstance(command, commands.RemoveMachine):
        return Forget(command.role)
    return StopRole(command.subject.id) if type(command) in (*STOPS, commands.ShutDownMachine) else command


async def _require_no_restart(role: str, programs: Sequence[Argv], cluster: PacemakerPort) -> None:
    """Raise Refused if a new parameter would restart the machine.

    Pacemaker may not know that the parameter can be reloaded, if it has found the machine running and never started it.
    """
    view = trusted_view(cluster)
    if any(member.nodes for member in start_stop.members(role, view)):
        reason = await cluster.harm_checks.programs_refusal(programs, view)
        require(say("offline-action-would-restart", role=role) if reason.code == "would-restart-machines" else reason)


def _is_set(role: str, action: OfflineAction, view: View) -> Task:
    reached = offline.offline_action(offline.definition_of(role, view)) is action
    return Task(Phase.SUCCEEDED, progress=1.0) if reached else Task(Phase.RUNNING)
