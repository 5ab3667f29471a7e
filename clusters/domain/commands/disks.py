"""Commands for disks and shared volumes.

Disks are never deleted: a disk that leaves the cluster keeps its data, and can be added again.
"""

from clusters.domain.commands.definition import Command, OfDisk, Replay, WithTarget, WithValues, as_command
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import DiskUse
from clusters.domain.values.traits import Trait


@as_command("move-disk", Replay.CONVERGE, scenario="move-disk <object>... [to=<node>]")
class MoveDisk(WithTarget, OfDisk):
    """Change the owner node of a disk, or the coordinator of a shared volume."""

    def undo(self, before: State) -> Command | None:
        """Return how to undo a move of a shared volume. Other disks move with their role, which interrupts it."""
        disk = before.find(Disk, self.disk)
        shared = disk is not None and disk.use is DiskUse.SHARED_VOLUME and disk.owner
        return MoveDisk(self.disk, disk.owner) if disk and shared else None


@as_command("set-disk", Replay.CONVERGE)
class SetDisk(WithValues, OfDisk):
    """Change a disk: maintenance=on|off, redirected=on|off, shared=on|off (C03, C04)."""

    def undo(self, before: State) -> Command | None:
        undo = {"on": "off", "off": "on"}
        if any(name != "redirected" for name, _ in self.values):
            return None
        return SetDisk(self.disk, tuple((name, undo[value]) for name, value in self.values))


@as_command("bring-disk-online", Replay.CONVERGE)
class BringDiskOnline(OfDisk):
    """Bring a disk online that belongs to no role."""


@as_command("take-disk-offline", Replay.CONVERGE)
class TakeDiskOffline(OfDisk):
    """Take a disk offline that belongs to no role. Roles on a shared volume go offline first (C04)."""


@as_command("add-disk", Replay.ONCE, scenario="add-cluster-disk <object>...")
class AddDisk(Command):
    """Add a disk to Available Storage. `unclustered` is its id outside the cluster."""

    # Once: a second command would add a disk that was removed again.
    unclustered: str

    @property
    def subject(self) -> Key:
        return Key("disk", self.unclustered)

    def undo(self, before: State) -> Command | None:
        return RemoveDisk(self.unclustered) if _keeps_ids(before) else None


@as_command("remove-disk", Replay.ONCE, scenario="remove-cluster-disk <object>...")
class RemoveDisk(OfDisk):
    """Remove an unused disk from the cluster. Its data stays."""

    def undo(self, before: State) -> Command | None:
        return AddDisk(self.disk) if _keeps_ids(before) else None


@as_command("repair-disk", Replay.ONCE, scenario="repair-disk <object> by=<unclustered-disk>")
class RepairDisk(OfDisk):
    """Replace a failed disk by an unclustered one. Name and use of the clustered disk stay."""

    # Once: the second replacement would be another disk.
    replacement: str


@as_command("assign-disk", Replay.CONVERGE, scenario="assign-disk <object>... [to=<role>]")
class AssignDisk(OfDisk):
    """Assign a disk to a role, or to Available Storage if `assigned_role` is empty."""

    assigned_role: str = ""

    def undo(self, before: State) -> Command | None:
        disk = before.find(Disk, self.disk)
        return AssignDisk(self.disk, disk.role) if disk else None


def _keeps_ids(state: State) -> bool:
    """Return whether a disk has the same id inside and outside the cluster."""
    return Trait.WINDOWS not in state.cluster.traits
