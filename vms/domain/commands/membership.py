"""Commands that create and delete virtual machines, and add them to the cluster."""

from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.commands import Command, CopyOfRole, OfCluster, OfRole, Replay, as_command
from clusters.domain.keys import Key
from clusters.domain.states import Priority
from vms.domain.hardware import Firmware, GuestSystem
from vms.domain.items import OfflineAction


@as_command("add-vm", Replay.CONVERGE)
class AddMachine(OfCluster):
    """Make an existing machine a role. `config` names it as in `UnclusteredMachine`: on real clusters, with the file on
    shared storage that defines it."""

    config: str


@as_command("remove-vm", Replay.CONVERGE, scenario="remove <object>...")
class RemoveMachine(OfRole):
    """Remove the role. The machine itself does not change (`Remove-ClusterGroup -RemoveResources`)."""


class DiskSource(StrEnum):
    """What the first disk of a new machine is made from."""

    TEMPLATE = "template"  # a copy of a template image
    EMPTY = "empty"
    EXISTING = "existing"  # a disk file that is not used by another machine


@dataclass(frozen=True, slots=True)
class WindowsSetup:
    """The content of an answer file. `key` is random, and names the password, which is stored apart."""

    key: str
    computer_name: str
    time_zone: str = ""
    locale: str = ""
    ip_address: str = ""  # with the length of its prefix; "": DHCP
    gateway: str = ""
    dns_servers: tuple[str, ...] = ()

    def texts(self) -> dict[str, str]:
        """Return the settings that have a value, as people enter them."""
        names = ("computer_name", "time_zone", "locale", "ip_address", "gateway")
        values = {name: getattr(self, name) for name in names} | {"dns_servers": ", ".join(self.dns_servers)}
        return {name: value for name, value in values.items() if value}


@as_command("create-vm", Replay.CONVERGE, time_limit_h=6)
class CreateMachine(Command):
    """Create a disk and a machine, make it a role, and start it.

    After a restart of the console it continues with the first step that is not done. `image` is the template image or
    the existing disk file. Empty fields mean: the best volume, node or virtual switch, the usual firmware, and no
    installation medium. With `memory_max_mb`, the machine has dynamic memory. `user`, `ssh_key` and `password_hash` are
    for the first start of a cloud image, and `windows` is for that of a Windows template.
    """

    machine: str
    memory_mb: int = 2048
    cpus: int = 2
    source: DiskSource = DiskSource.EMPTY
    image: str = ""
    size_mb: int = 0  # of the disk; 0: the size of the image
    volume: str = ""
    switch: str = ""
    node: str = ""
    offline_action: OfflineAction = OfflineAction.SAVE
    priority: int = Priority.MEDIUM
    start: bool = True
    memory_min_mb: int = 0
    memory_max_mb: int = 0
    firmware: Firmware = Firmware.UNKNOWN
    dvd: str = ""
    user: str = ""
    ssh_key: str = ""
    password_hash: str = ""
    system: GuestSystem = GuestSystem.OTHER
    windows: WindowsSetup | None = None
    vlan: int = 0
    unplugged: bool = False  # on Pacemaker, where a machine without `switch` is otherwise connected to the usual one
    shown_node: str = ""  # without `node`: the one that the form has shown as the best. It counts while it fits

    @property
    def subject(self) -> Key:
        # The role that will exist, so that no other operation can create or change it meanwhile.
        return Key("role", self.machine)


@as_command("clone-vm", Replay.CONVERGE, time_limit_h=24)
class CloneMachine(CopyOfRole):
    """Create the machine and role `machine` with copies of the disks of `role`, which must be off and is only read.

    The clone has its own id, MAC addresses and TPM, and no checkpoints. A clone that cannot be completed is removed.
    Empty fields mean the best volume and node. With `connect`, its adapters use the switches of the original.
    With `new_identity`, cloud-init gives the guest its own name and address.
    """

    machine: str
    volume: str = ""
    node: str = ""
    connect: bool = False
    start: bool = False
    new_identity: bool = False

    @property
    def copy(self) -> Key:
        return Key("role", self.machine)


@as_command("remove-answer-file", Replay.CONVERGE, scenario="remove-answer-file <object>...")
class RemoveAnswerFile(OfRole):
    """Eject and delete the medium that `CreateMachine` has written for a Windows guest."""


@as_command("discard-vm", Replay.CONVERGE, scenario="discard <name>...")
class DiscardMachine(Command):
    """Remove what an incomplete creation or clone has left. An existing disk that it would have used stays."""

    machine: str
    volume: str = ""

    @property
    def subject(self) -> Key:
        return Key("role", self.machine)


@as_command("delete-vm", Replay.CONVERGE, scenario="delete <object>...")
class DeleteMachine(OfRole):
    """Remove the role, and delete the machine with its disks and checkpoints. It must be off."""
