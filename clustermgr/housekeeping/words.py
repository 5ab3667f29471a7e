"""The texts of housekeeping."""

from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clustermgr.housekeeping.domain.findings import FindingKind
from clusters.presenters.words import values
from clusters.presenters.words.sentences import Sentences


@dataclass(frozen=True, slots=True)
class KindText:
    one: Promise
    several: Promise
    rule: Promise
    icon: str


KINDS = {
    FindingKind.OLD_CHECKPOINT: KindText(
        lazy("Old checkpoint"), lazy("Old checkpoints"), lazy("older than 7 days"), "history"
    ),
    FindingKind.UNUSED_FILE: KindText(
        lazy("Unused disk file"), lazy("Unused disk files"), lazy("no machine of their cluster uses them"), "file-text"
    ),
    FindingKind.OVERSIZED: KindText(
        lazy("Oversized machine"), lazy("Oversized machines"), lazy("peak below half of their memory"), "stack-2"
    ),
    FindingKind.UNDERSIZED: KindText(
        lazy("Undersized machine"), lazy("Undersized machines"), lazy("demand above their memory"), "activity"
    ),
    FindingKind.IDLE: KindText(
        lazy("Idle machine"), lazy("Idle machines"), lazy("processor below 2 percent all week"), "moon"
    ),
    FindingKind.UNMERGED_DISK: KindText(
        lazy("Unmerged disk"), lazy("Unmerged disks"), lazy("left by a backup or a checkpoint"), "history"
    ),
}
ADVICE = {
    FindingKind.OLD_CHECKPOINT: lazy(
        "If you delete the checkpoint, the machine can no longer return to it. Merging its changes can take extra "
        "space on the volume for a while."
    ),
    FindingKind.UNUSED_FILE: lazy(
        "Check the file before you delete it yourself. A machine that no node knows, such as an exported one, may "
        "need it."
    ),
    FindingKind.OVERSIZED: lazy("A week does not show monthly work, so ask the owner before you reduce the memory."),
    FindingKind.UNDERSIZED: lazy("More memory for this machine leaves less room for a failover."),
    FindingKind.IDLE: lazy("A machine with little work can still be needed, so ask the owner before you shut it down."),
    FindingKind.UNMERGED_DISK: lazy("Never delete this file: it has the newest data of the machine."),
}
ACTION_LABELS = {
    "delete-checkpoint": lazy("Delete checkpoint…"),
    "set-machine": lazy("Settings…"),
    "shut-down": lazy("Shut down…"),
}


def _memory(megabytes: str) -> str:
    return values.exact_memory(int(megabytes)) if megabytes.isdecimal() else megabytes


TEXTS = {
    "housekeeping-old-checkpoint": lazy("“%(label)s” is %(days)s days old."),
    "housekeeping-left-by-backup": lazy("“%(label)s” was left by a backup, and is %(days)s days old."),
    "housekeeping-file-unused": lazy("No virtual machine of this cluster uses the file."),
    "housekeeping-file-unwritten": lazy(
        "No virtual machine of this cluster uses the file. The file was not written in this period."
    ),
    "housekeeping-file-may-be-parent": lazy("The file could be the parent of an unattached differencing disk."),
    "housekeeping-file-shared": lazy("Another cluster with access to this storage could use the file."),
    "housekeeping-file-named-elsewhere": lazy(
        "A virtual machine of another cluster has a disk with this name, and may use this file."
    ),
    "housekeeping-idle": lazy(
        "Processor use was %(cpu)s %% in the busiest quarter of an hour. Readings cover %(measured)s %% of the week."
    ),
    "housekeeping-oversized": lazy(
        "Has %(has)s, and needed at most %(needed)s. Readings cover %(measured)s %% of the week."
    ),
    "housekeeping-undersized": lazy("Can get %(has)s, but needed %(needed)s for a quarter of an hour."),
    "housekeeping-no-response": lazy("All findings, because the cluster does not respond."),
    "housekeeping-limited": lazy("Files and virtual machines outside your rights."),
    "housekeeping-hardware-unread": lazy(
        "Virtual machines whose disks and checkpoints have not been read: %(count)s. Any file may be theirs."
    ),
    "housekeeping-checkpoints-undated": lazy("Checkpoints of unknown age: %(count)s."),
    "housekeeping-states-unknown": lazy("Virtual machines in an unknown state: %(count)s."),
    "housekeeping-week-incomplete": lazy(
        "Oversized and idle machines, until there is a week of readings. Days left: %(days)s."
    ),
    "housekeeping-readings-missing": lazy("Running machines with too few readings in this week: %(count)s."),
    "housekeeping-processor-use-coarse": lazy(
        "Running machines whose processor readings are too coarse to tell whether they are idle: %(count)s. The "
        "console needs a week of exact readings. The Connection page says if a node does not deliver them."
    ),
    "housekeeping-demand-unknown": lazy("Running machines whose memory demand is unknown: %(count)s."),
    "housekeeping-volumes-offline": lazy("Files on volumes that are not online: %(names)s."),
    "housekeeping-files-unchecked": lazy("Unused disk files, until the console has checked them."),
    "housekeeping-files-need-actions": lazy(
        "Unused disk files. On Windows, the console lists files only if actions are allowed."
    ),
    "housekeeping-check-incomplete": lazy("Disk files that could not be checked. %(why)s"),
    "housekeeping-files-left": lazy("Disk files that have not been checked yet: %(count)s."),
    "housekeeping-files-recent": lazy(
        "Disk files without a virtual machine that were written in the last day: %(count)s."
    ),
    "housekeeping-loose-checkpoint-files": lazy("Files of checkpoints (.avhdx) that belong to no virtual machine."),
    "housekeeping-finding-gone": lazy("This finding no longer exists. Reload the page."),
}
SENTENCES = Sentences(
    TEXTS,
    {
        (code, name): _memory
        for code in ("housekeeping-oversized", "housekeeping-undersized")
        for name in ("has", "needed")
    },
)
