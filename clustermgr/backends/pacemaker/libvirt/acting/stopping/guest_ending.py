"""Finds out whether a guest has shut down itself, or was killed. Pure.

libvirt forgets a machine of the cluster when it ends, so only its events say how.
"""

from collections import Counter
from dataclasses import dataclass, field

from clustermgr.backends.pacemaker.parsing.monitor import Fencing
from clustermgr.backends.pacemaker.parsing.node_views import View

BY_GUEST = "Shutdown Finished after guest request"
# libvirt also reports the first one after a signal to QEMU, such as that of an unmount.
ENDS = ("Stopped Shutdown", "Stopped Destroyed", "Stopped Failed", "Stopped Crashed")


@dataclass(slots=True)
class GuestEnding:
    """What is known about the machine with that name in libvirt. `node` is the name of the last one that ran it."""

    name: str
    earlier_fencings: tuple[Fencing, ...] = ()
    node: str = ""
    has_lost_node: bool = False
    events: Counter[str] = field(default_factory=Counter)  # counted, because those of two nodes come in any order

    @property
    def has_shut_down(self) -> bool:
        return BY_GUEST in self.events

    @property
    def was_killed(self) -> bool:
        """Whether a process has ended that was neither shut down nor the target of a failed live migration."""
        failed_migrations = max(0, self.events["Started Migrated"] - self.events["Stopped Migrated"])
        ends = sum(self.events[event] for event in ENDS)
        return self.has_lost_node or ends > self.events[BY_GUEST] + failed_migrations

    def read_event(self, line: str) -> None:
        if event := line.partition(f"'lifecycle' for domain '{self.name}': ")[2].strip():
            self.events[event] += 1

    def read_view(self, view: View) -> None:
        """Notice the loss of its node, which sends no event."""
        new = (fencing for fencing in view.monitor.fencings if fencing not in self.earlier_fencings)
        is_fenced = any(fencing.target == self.node and fencing.status == "success" for fencing in new)
        if is_fenced and not self.has_shut_down:
            self.has_lost_node = True
