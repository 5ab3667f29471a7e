"""Commands that pause, save, restart and turn off virtual machines."""

from datetime import datetime

from clusters.domain.commands import Command, OfRole, Replay, RestartOfRole, as_command
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.states import RoleState
from vms.domain.items import Power, VirtualMachine

GUEST_IS_GONE = "guest-not-known"
"""What a role says whose host responds, and no longer has its guest: libvirt forgets one that has shut down."""


@as_command("save-vm", Replay.CONVERGE, scenario="save <object>...", time_limit_h=2)
class SaveMachine(OfRole):
    """Save the memory to disk and turn the machine off."""


@as_command("shut-down-vm", Replay.CONVERGE, scenario="shut-down <object>... [forced]", time_limit_h=6)
class ShutDownMachine(OfRole):
    """Ask the guest to shut down. `forced` does not wait for slow processes (F11, F12)."""

    forced: bool = False


@as_command("restart-vm", Replay.ONCE, scenario="restart-vm <object>...", time_limit_h=6)
class RestartMachine(RestartOfRole):
    """Shut the guest down, wait until the machine is off, and start it with its pending settings."""

    stops_with = ShutDownMachine

    def may_repeat_stop(self, state: State, sent_at: datetime, *, is_overdue: bool) -> bool | None:
        role, machine = state.find(Role, self.role), state.find(VirtualMachine, self.role)
        if role is None or machine is None or role.state is RoleState.FAILED:  # the cluster restarts a failed one
            return False
        if machine.power in (Power.OFF, Power.STOPPING) or role.information.code == GUEST_IS_GONE:
            return True
        if machine.power is Power.UNKNOWN:
            return None
        is_same_run = machine.started_at is not None and machine.started_at < sent_at
        return machine.power is Power.RUNNING and is_same_run and not is_overdue


@as_command("turn-off-vm", Replay.ONCE, scenario="turn-off <object>...")
class TurnOffMachine(OfRole):
    """Turn off the machine without a shutdown."""

    # Once: sent again after a restart of the console, it could turn off a machine that was started meanwhile.


@as_command("pause-vm", Replay.CONVERGE, scenario="pause-vm <object>...")
class PauseMachine(OfRole):
    """Stop the processors of a running machine. Its memory stays in use."""

    def undo(self, before: State) -> Command:
        return ResumeMachine(self.role)


@as_command("resume-vm", Replay.CONVERGE, scenario="resume-vm <object>...")
class ResumeMachine(OfRole):
    """Let a paused machine continue."""


@as_command("reset-vm", Replay.ONCE, scenario="reset <object>...")
class ResetMachine(OfRole):
    """Restart the machine without a shutdown, like the reset button of a computer."""


@as_command("delete-saved-state", Replay.CONVERGE, scenario="delete-saved-state <object>...")
class DeleteSavedState(OfRole):
    """Delete the saved memory, so that the machine is off and starts from its disk."""
