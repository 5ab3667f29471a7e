"""The folder and the files of a virtual machine on Windows, and which names they can have."""

import re
from dataclasses import dataclass

from clusters.domain.messages import NOTHING, Message, say
from vms.domain.hardware import VirtualDisk
from vms.domain.items import MachineCondition, VirtualMachine

FORBIDDEN = re.compile(r'[\\/:*?"<>|\[\]`\x00-\x1f]')
"""By Windows. Cmdlets take brackets and the backtick in a path for a pattern."""
DEVICE = re.compile(r"(CON|PRN|AUX|NUL|(COM|LPT)[0-9¹²³]) *(\..*)?", re.IGNORECASE)
MAX_NAME = 80  # it is twice in the path of a checkpoint, which has at most 260 characters
TEMPLATE_FOLDERS = ("templates", "images")
CHECKPOINT_FILE = re.compile(r"(_[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})?\.a(vhdx?)\Z", re.IGNORECASE)
ON_SHARE = re.compile(r"(?:unc|\\)\\([^\\]+\\[^\\]+)(\\.+)")  # in a compared path: server and share, and the rest
PART = ".part"  # a file that is still being written
SEED = "console-seed.iso"
ANSWER_MEDIUM = "console-answers.iso"
SEEDS = (SEED, ANSWER_MEDIUM)  # for the first start of one machine, and never offered to others
# One of these is in the folder of a new machine until it is a role. The nodes write only disks and ISO files.
MARK_OF_NEW_DISK = "console-incomplete.iso"
MARK_OF_EXISTING_DISK = "console-incomplete-existing-disk.iso"
MARK_OF_CLONE = "console-incomplete-clone.iso"
MARKS = (MARK_OF_NEW_DISK, MARK_OF_EXISTING_DISK, MARK_OF_CLONE)
CONVERTING = ("console-converting.part.vhd", "console-converting.part.vhdx")  # Hyper-V writes no file that ends in PART
MAX_CLONED_DISKS = 64  # a new machine has one SCSI controller


@dataclass(frozen=True, slots=True)
class MachineFolder:
    """The folder of a new machine. `root` is the path of its volume."""

    root: str
    machine: str

    @property
    def path(self) -> str:
        return joined(self.root, self.machine)

    def file(self, name: str) -> str:
        return joined(self.path, name)

    def disk(self, template: str = "", number: int = 1) -> str:
        """Return the path of a new disk. A copy keeps the format of its template."""
        name = self.machine if number == 1 else f"{self.machine}-{number}"
        return self.file(name + (".vhd" if is_old_format(template) else ".vhdx"))

    def created(self, mark: str) -> tuple[str, ...]:
        """Return the files that a creation with this mark may write, apart from the mark."""
        if mark == MARK_OF_CLONE:
            copies = (self.disk(kind, number + 1) for number in range(MAX_CLONED_DISKS) for kind in ("", ".vhd"))
            return (*map(self.file, CONVERTING), *(path + ending for path in copies for ending in ("", PART)))
        disks = (self.disk(), self.disk(".vhd")) if mark == MARK_OF_NEW_DISK else ()
        return tuple(path + ending for path in (*disks, *map(self.file, SEEDS)) for ending in ("", PART))


def name_refusal(name: str) -> Message:
    """Return why a new machine cannot have this name, which is also that of its folder, or NOTHING."""
    if found := FORBIDDEN.search(name):
        return say("name-has-forbidden-character", character=found[0])
    if name.endswith((".", " ")):
        return say("name-ends-with-dot")
    if DEVICE.fullmatch(name) or name.casefold() in TEMPLATE_FOLDERS:
        return say("name-is-reserved", name=name)
    return say("name-too-long-for-folder", most=MAX_NAME) if len(name) > MAX_NAME else NOTHING


def folder_name(name: str) -> str:
    """Return a name for the folder of an existing machine, which may have any name."""
    legal = FORBIDDEN.sub("_", name)[: MAX_NAME - 1].rstrip(". ")
    return f"_{legal}" if not legal or name_refusal(legal) else legal


def joined(folder: str, name: str) -> str:
    return folder.rstrip("\\") + "\\" + name


def folder_of(path: str) -> str:
    return path.rpartition("\\")[0]


def name_of(path: str) -> str:
    return path.rstrip("\\").rpartition("\\")[2]


def compared(path: str) -> str:
    """Return a path in the form in which Windows compares it."""
    return path.replace("/", "\\").removeprefix("\\\\?\\").rstrip("\\").lower()


def is_in(path: str, folder: str) -> bool:
    """Return whether the path is this folder, or anywhere in it."""
    return f"{compared(path)}\\".startswith(f"{compared(folder)}\\")


def is_on_share(path: str) -> bool:
    return ON_SHARE.fullmatch(compared(path)) is not None


def may_be_same(one: str, other: str) -> bool:
    """Return whether two paths can mean one file. A server can have several names, and share any of its folders."""
    (share, rest), (other_share, other_rest) = _split_share(one), _split_share(other)
    if share == other_share:
        return rest == other_rest
    return bool((share and other_rest.endswith(rest)) or (other_share and rest.endswith(other_rest)))


def _split_share(path: str) -> tuple[str, str]:
    found = ON_SHARE.fullmatch(compared(path))
    return (found[1], found[2]) if found else ("", compared(path))


def is_old_format(path: str) -> bool:
    """Return whether only machines of generation 1 can use this disk."""
    return path.lower().endswith(".vhd")


def is_template(path: str) -> bool:
    return name_of(folder_of(path)).casefold() in TEMPLATE_FOLDERS


def without_checkpoint(path: str) -> str:
    """Return the disk that the file of a checkpoint usually continues. Other paths stay as they are."""
    return CHECKPOINT_FILE.sub(r".\3", path) if ".avhd" in path.lower() else path  # the search is slow


def unmerged_disks(machine: VirtualMachine) -> list[VirtualDisk]:
    """Return the disks that write to the file of a checkpoint that no longer exists. Backups leave such files."""
    if machine.checkpoints or not machine.is_hardware_known or machine.condition is MachineCondition.IN_SERVICE:
        return []
    return [disk for disk in machine.disks if disk.path.casefold().endswith((".avhd", ".avhdx"))]
