"""Cmdlets for the power of virtual machines, with the states, questions and fallbacks of Microsoft's module."""

from clusters.domain.commands import Command
from clusters.domain.items import ActiveFault
from tests.winlab import errors
from tests.winlab.commands.call import Call, translates
from tests.winlab.commands.machines import role_of
from tests.winlab.commands.objects import find
from tests.winlab.commands.refusals import hyperv_error
from tests.winlab.tables.hardware import service_status
from vms.domain import commands
from vms.domain.items import Power, VirtualMachine

PAUSED = (Power.PAUSED, Power.PAUSED_CRITICAL)
CHANGES = {
    "Save-VM": (commands.SaveMachine, (Power.RUNNING, *PAUSED), (Power.SAVED,)),
    "Suspend-VM": (commands.PauseMachine, (Power.RUNNING,), PAUSED),
    "Resume-VM": (commands.ResumeMachine, PAUSED, (Power.RUNNING,)),
    "Remove-VMSavedState": (commands.DeleteSavedState, (Power.SAVED,), (Power.OFF,)),
    "Restart-VM": (commands.ResetMachine, (Power.RUNNING,), ()),
    "Stop-VM": (commands.TurnOffMachine, (Power.RUNNING, *PAUSED, Power.SAVED), (Power.OFF,)),
}
"""The command, the states that the cmdlet accepts, and those in which it only warns. It refuses all others."""
WORKS = 2


@translates("Machine", "Save-VM", "Suspend-VM", "Resume-VM", "Remove-VMSavedState")
def change(call: Call) -> Command | None:
    command, accepted, reached = CHANGES[call.cmdlet]
    if call.item.power in reached:
        return None
    if call.item.power not in accepted:
        raise hyperv_error(call.cmdlet, "InvalidState", call.lab.is_german)
    return (commands.DeleteSavedState if call.item.power is Power.SAVED else command)(role_of(call))


@translates("Machine", "Restart-VM")
def reset(call: Call, force: bool = False) -> Command | None:
    _ask(call, force)
    return change(call)


@translates("Machine", "Stop-VM")
def stop(call: Call, turn_off: bool = False, force: bool = False) -> Command | None:
    """With -Force, a guest that does not shut down is turned off. The lab does not wait five minutes for that."""
    machine = call.item
    if turn_off or machine.power is Power.OFF:
        return change(call)
    if not _has_shutdown_service(machine):
        _ask(call, force)
        return change(call)
    if force and _ignores_shutdown(call, machine):
        return change(call)
    if machine.id in call.state.locked_guests and not force:
        raise hyperv_error(call.cmdlet, "OperationFailed", call.lab.is_german)
    return commands.ShutDownMachine(role_of(call), force)


@translates("", "Stop-WsfcGuest")
def ask_guest(call: Call, id: str, force: bool = False) -> Command | None:  # noqa: A002 (the name of the parameter)
    """It returns when the guest has the request. A guest that ignores it keeps running."""
    machine = find(call, "Machine", id).item
    if machine.power in (Power.OFF, Power.STOPPING):
        return None
    if not _has_shutdown_service(machine):
        raise errors.of_module("WsfcGuestSilent", "The shutdown service of the guest is disabled or does not answer.")
    if machine.id in call.state.locked_guests and not force:
        raise errors.of_module("WsfcGuestLocked", "Hyper-V refused InitiateShutdown: 32781.")
    return None if _ignores_shutdown(call, machine) else commands.ShutDownMachine(machine.role, force)


def _ask(call: Call, force: bool) -> None:
    """-Force answers the cmdlet's question with yes. -Confirm:$false does not, and the session has nobody to ask."""
    if not force:
        raise hyperv_error(call.cmdlet, "Unspecified", call.lab.is_german)


def _has_shutdown_service(machine: VirtualMachine) -> bool:
    return bool(machine.guest_shutdown) and service_status(machine) == WORKS


def _ignores_shutdown(call: Call, machine: VirtualMachine) -> bool:
    return call.facts.find(ActiveFault, f"guest-deaf:{machine.role}") is not None
