"""Whether the virtual machine of a role is being backed up."""

from enum import StrEnum


class Backup(StrEnum):
    NONE = ""  # there is no sign of one
    REPORTED = "reported"  # by Hyper-V, which then does not move the machine
    PRESUMED = "presumed"  # from a young recovery checkpoint: Hyper-V need not report a backup while data is copied
