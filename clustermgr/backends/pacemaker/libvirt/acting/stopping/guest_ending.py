"""Finds out whether a guest has shut down itself, or was killed. Pure.

libvirt forgets a machine of the cluster when it ends, so only its events say how.
"""

from dataclasses import dataclass

from clustermgr.backends.pacemaker.parsing.monitor import Fencing
from clustermgr.backends.pacemaker.parsing.node_views import View

BY_GUEST = "Shutdown Finished after guest request"
# The first one follows a signal to QEMU, such as that of an unmount.
KILLED = ("Shutdown Finished after host request", "Stopped Destroyed", "Stopped Failed", "Stopped Crashed")


@dataclass(slots=True)
class GuestEnding:
    """What is known about the machine with that name in libvirt. `node` is the name of the last one that ran it."""

    name: str
    earlier_fencings: tuple[Fencing, ...] = ()
    node: str = ""
    has_shut_down: bool = False
    was_killed: bool = False
    has_second_process: bool = False  # during a live migration, at whose end one of the two stops

    def read_event(self, line: str) -> None:
        event = line.partition(f"'lifecycle' for domain '{self.name}': ")[2].strip()
        if event == BY_GUEST:
            self.has_shut_down = True
        elif event == "Started Migrated":
            self.has_second_process = True
        elif self.has_second_process:
            self.has_second_process = not event.startswith("Stopped")
        elif event in KILLED and not self.has_shut_down:
            self.was_killed = True

    def read_view(self, view: View) -> None:
        """Notice the loss of its node, which sends no event."""
        new = (fencing for fencing in view.monitor.fencings if fencing not in self.earlier_fencings)
        is_fenced = any(fencing.target == self.node and fencing.status == "success" for fencing in new)
        if is_fenced and not self.has_shut_down:
            self.was_killed = True
