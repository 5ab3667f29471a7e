"""The data that a machine on libvirt would lack after its present run: disks from outside, and the keys of its TPM."""

from collections.abc import Iterator, Sequence

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.permits import role_of
from clusters.domain.commands import BringOnline, Command, StartRole
from clusters.domain.impacts.grades import Treatment, grade_of
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.placement.data_losses import DataLoss, data_losses
from clusters.domain.state import State
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, no
from vms.domain.commands import CloneMachine, DeleteSavedState
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed
from vms.domain.items import Power, VirtualMachine

REFRESH = "refresh-configuration"


def losses(state: State, identity: str) -> Iterator[DataLoss]:
    """A node that fails deletes nothing, so the keys of a TPM survive that."""
    machines = [state.find(VirtualMachine, identity)] if identity else state.all(VirtualMachine)
    for machine in filter(None, machines):
        for need in machine.unmet_needs:
            if need.shortfall in (Shortfall.LOST, Shortfall.LOST_ONCE) and (role := state.find(Role, machine.id)):
                message, action = _with_remedy(need, machine)
                in_drain = grade_of(state, role, Treatment.DRAINED) is not None
                in_failure = need.type is NeedKind.CURRENT_DISK
                yield DataLoss(role.id, message, in_failure=in_failure, in_drain=in_drain, action=action)


def _with_remedy(need: UnmetNeed, machine: VirtualMachine) -> tuple[Message, str]:
    """Only the first machine of a role can be refreshed, and only while it runs."""
    if need.shortfall is Shortfall.LOST_ONCE:
        return say("stop-deletes-tpm-keys-once", name=machine.name, path=need.name), ""
    if need.type is NeedKind.TPM_KEYS:
        return say("stop-deletes-tpm-keys", name=machine.name), "repair-machine"
    if "disk" in dict(machine.drift):
        return say("boot-loses-data", name=machine.name, path=need.name), REFRESH
    return say("definition-lacks-disk", name=machine.name, path=need.name), ""


def verdict_on_data(state: State, requested: Sequence[Command]) -> Verdict:
    """Return no if the commands end the run of such a machine, or let it or its clone boot from an old disk."""
    possible = data_losses(state)
    if not possible:
        return YES
    booting = {_booting_role(command, state) for command in requested}
    found = [loss for _command, loss in Assessment(requested, state).data_losses]
    found += [loss for loss in possible if loss.role in booting and loss.in_failure]
    return join(no(Limit.STORAGE, loss.message) for loss in found)


def _booting_role(command: Command, state: State) -> str:
    """Return the role from whose disks the command lets a machine boot, or "". A saved machine continues its run."""
    if isinstance(command, CloneMachine | DeleteSavedState):
        return command.role
    if not isinstance(command, StartRole | BringOnline):
        return ""
    role = role_of(state, command.subject)  # a resource brings along those that it depends on
    machine = state.find(VirtualMachine, role.id) if role else None
    return machine.id if machine and machine.power in (Power.OFF, Power.UNKNOWN) else ""
