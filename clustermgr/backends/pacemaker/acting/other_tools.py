"""Commands for which administrators of Pacemaker clusters use other tools, with the reason that the console shows."""

from collections.abc import Mapping

from clusters.domain import commands
from clusters.domain.messages import Message, say

DISK_COMMANDS = (
    commands.BringDiskOnline,
    commands.TakeDiskOffline,
    commands.AddDisk,
    commands.RemoveDisk,
    commands.RepairDisk,
    commands.AssignDisk,
)
REASONS: Mapping[type, Message] = {
    **dict.fromkeys(DISK_COMMANDS, say("disks-are-resources")),
    commands.MoveCore: say("no-core-resources"),
    commands.StartUpdating: say("updating-needs-role"),
    commands.RenameCluster: say("name-set-in-corosync"),
}
