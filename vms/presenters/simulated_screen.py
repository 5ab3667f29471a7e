"""What a simulated machine shows, in its VM console and in its small picture.

These are texts of operating systems, so they are not translated.
"""

from dataclasses import dataclass

from clusters.domain.faults import FaultType
from clusters.domain.items import ActiveFault
from clusters.domain.state import State
from vms.domain.items import Heartbeat, Power, VirtualMachine

MAX_HEADING = 14  # letters that fit in the large size


@dataclass(frozen=True, slots=True)
class SimulatedScreen:
    """The content of `vms/screen/simulated.svg`. `look` is terminal, boot, sign-in or stop."""

    look: str
    lines: tuple[str, ...]
    heading: str = ""

    @property
    def has_long_heading(self) -> bool:
        return len(self.heading) > MAX_HEADING


def simulated_screen(state: State, machine: VirtualMachine) -> SimulatedScreen | None:
    """Return the screen, or None if it is dark."""
    system = machine.guest_os or "Windows Server"
    name = machine.name
    hangs = any(fault.type == FaultType.GUEST_HANG and fault.target == machine.id for fault in state.all(ActiveFault))
    is_windows = "windows" in system.lower()
    login = f"{system} {name} tty1", "", f"{name} login: _"
    is_silent = machine.power is Power.RUNNING and machine.heartbeat is Heartbeat.NO_CONTACT
    if machine.power in (Power.OFF, Power.SAVED):
        return None
    if machine.power is Power.STARTING or (is_silent and not hangs):
        return SimulatedScreen("boot", (system, "Starting ..."))
    if machine.power is Power.STOPPING:
        return SimulatedScreen("boot", (system, "Shutting down ..."))
    if machine.heartbeat is Heartbeat.LOST and is_windows:
        return SimulatedScreen("stop", ("Your device ran into a problem.", "Stop code: DPC_WATCHDOG_VIOLATION"), ":(")
    if machine.heartbeat is Heartbeat.LOST:
        return SimulatedScreen("terminal", (*login, "", "Kernel panic - not syncing:", "softlockup: hung tasks"))
    if is_silent and is_windows:
        return SimulatedScreen("boot", (system, "Please wait ..."))
    if is_silent:
        return SimulatedScreen("terminal", (*login, "", "watchdog: BUG: soft lockup", "CPU#0 stuck for 22s!"))
    if is_windows:
        return SimulatedScreen("sign-in", (system, "Press Ctrl+Alt+Delete to sign in."), name)
    return SimulatedScreen("terminal", login)
