"""The parts of a virtual machine: disks, network adapters and checkpoints.

They are values inside `VirtualMachine`, not objects of the cluster. Their ids are unique in their machine.
"""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

CLOUD_INIT_MEDIUM = "cloud-init.iso"
"""The name of the medium with the data for the first start of a cloud image, on libvirt."""


class Firmware(StrEnum):
    """The firmware with which a machine starts; "" if it is unknown."""

    UNKNOWN = ""
    BIOS = "bios"  # generation 1 of Hyper-V
    UEFI = "uefi"  # generation 2


class SecureBoot(StrEnum):
    """Which signed software the UEFI firmware starts. Those with a name are the templates of Hyper-V."""

    OFF = "off"
    ON = "on"  # with keys of a real cluster, which has no templates
    WINDOWS = "windows"
    UEFI_AUTHORITY = "uefi-authority"  # Linux
    SHIELDED = "shielded"


class DiskType(StrEnum):
    """How the file of a virtual hard disk takes space."""

    UNKNOWN = ""
    FIXED = "fixed"
    DYNAMIC = "dynamic"
    DIFFERENCING = "differencing"


class GuestSystem(StrEnum):
    """The operating system of a new machine, as far as the hardware depends on it."""

    OTHER = ""
    WINDOWS = "windows"


class VlanMode(StrEnum):
    ACCESS = ""  # one VLAN, or none
    TRUNK = "trunk"
    PRIVATE = "private"


class CheckpointType(StrEnum):
    """For whom Hyper-V keeps a checkpoint."""

    STANDARD = "standard"  # a person
    RECOVERY = "recovery"  # a backup
    REPLICA = "replica"
    OTHER = "other"  # planned, missing, or a newer type
    UNKNOWN = "unknown"  # the node has not reported it


class HostTie(StrEnum):
    """How a part of a machine depends on its node."""

    NOT_LIVE = "not-live"  # no live migration; whether another node can start the machine is unknown
    ONLY_STARTS = "only-starts"  # no live migration, but every node can start the machine
    DOUBTFUL = "doubtful"  # whether another node has what it needs is unknown
    PROCESSOR = "processor"  # a live migration needs the same processor
    LAYOUT = "layout"  # it names processors of the node, which an equal node has too
    TPM = "tpm"  # emulated by libvirt; its keys must be on shared storage


class NeedKind(StrEnum):
    """The things that a machine needs to start."""

    DEFINITION = "definition"  # of libvirt. Each node may have an equal copy
    CONFIGURATION = "configuration"  # a folder of Hyper-V, to which it writes
    DISK = "disk"  # a file, folder or device to which the guest writes
    FILE = "file"  # only read, so that an equal copy will do: a medium, a base image, a kernel
    HOST_FILE = "host-file"  # each node has its own: the emulator, firmware, a script, a socket
    FIRMWARE_SETTINGS = "firmware-settings"  # a live migration takes them along
    PARENTS = "parents"  # the parent disks of a disk
    NETWORK = "network"  # of libvirt
    LINK = "link"  # a bridge or an adapter of the node
    FILTER = "filter"
    SECRET = "secret"  # noqa: S105 (no password)
    POOL = "pool"
    MACHINE_TYPE = "machine-type"
    PROCESSOR_MODEL = "processor-model"
    CONNECTION = "connection"  # between the nodes
    CURRENT_DISK = "current-disk"  # the guest writes to it, so the definition must name it
    TPM_KEYS = "tpm-keys"  # the folder of an emulated TPM. A live migration takes the keys along
    TPM_EMULATOR = "tpm-emulator"
    NO_SNAPSHOTS = "no-snapshots"  # libvirt migrates no machine of which it knows snapshots
    HOST_UUID = "host-uuid"  # libvirt migrates only between hosts whose UUIDs differ
    MIGRATION_TIME = "migration-time"  # the timeout of a live migration must allow copying the memory


class Shortfall(StrEnum):
    """Why a node does not meet a need."""

    MISSING = "missing"
    LOCAL = "local"  # it is on the own storage of another node
    UNTIED = "untied"  # a resource provides it, which does not move with the machine
    DIFFERENT = "different"  # the node has something of that name, which may be another thing
    UNREAD = "unread"
    LOST = "lost"  # the next start lacks it, on whichever node
    LOST_ONCE = "lost-once"  # likewise, but the definition is right for later runs


@dataclass(frozen=True, slots=True)
class UnmetNeed:
    """Something that these nodes lack or may lack. `detail` names the resource that provides it, an error, the disks
    that the definition has instead, the nodes with the same UUID, or the allowed and the needed seconds."""

    name: str
    type: NeedKind = NeedKind.FILE
    shortfall: Shortfall = Shortfall.MISSING
    nodes: tuple[str, ...] = ()
    detail: str = ""
    is_live_only: bool = False  # a start does not need it

    def __str__(self) -> str:
        return self.name


class BootDevice(StrEnum):
    DISK = "disk"
    DVD = "dvd"
    NETWORK = "network"


@dataclass(frozen=True, slots=True)
class VirtualDisk:
    """The first disk of a machine is the one that it starts from. `volume` is the id of the cluster's disk or shared
    volume that contains the file, or "" if that is unknown."""

    id: str
    name: str
    volume: str = ""
    size_mb: int = 0  # 0: unknown
    used_mb: int | None = None
    path: str = ""
    type: DiskType = DiskType.UNKNOWN
    source: str = ""  # of a disk on a server, such as rbd:pool/image

    def __str__(self) -> str:
        size = f"{self.size_mb} MB" if self.size_mb % 1024 else f"{self.size_mb // 1024} GB"
        return f"{self.name} ({size}, {self.volume or '?'})"


@dataclass(frozen=True, slots=True)
class NewDisk:
    """A disk to add: an empty one of `size_mb`, or the file `path`. The default volume is that of the machine."""

    name: str
    size_mb: int = 0
    volume: str = ""
    path: str = ""


@dataclass(frozen=True, slots=True)
class NetworkAdapter:
    """`switch` is the virtual switch, bridge or libvirt network that it is connected to; "" if it is not connected.

    `vlan` is the number of its VLAN, or 0. `port` is the type of a special port in libvirt, such as openvswitch.
    """

    id: str
    switch: str = ""
    mac: str = ""
    vlan: int = 0
    port: str = ""
    vlan_mode: VlanMode = VlanMode.ACCESS
    addresses: tuple[str, ...] = ()  # IP addresses, as the guest reports them

    def __str__(self) -> str:
        return f"{self.id} ({self.switch or '–'}{f', VLAN {self.vlan}' if self.vlan else ''})"


@dataclass(frozen=True, slots=True)
class IntegrationService:
    """A service through which Hyper-V works with the guest. `name` is in the language of the node."""

    name: str
    is_enabled: bool = True
    is_working: bool | None = None  # None: unknown, as while the machine is off

    def __str__(self) -> str:
        return self.name


def checkpoint_name(machine: str, at: datetime) -> str:
    """Return the default name of a checkpoint. It contains the time zone, because people in other zones read it too."""
    return f"{machine[:70]} {at:%Y-%m-%d %H:%M %Z}"


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """A state to which the machine can return. `parent` is the id of the checkpoint that it continues, or ""."""

    id: str
    name: str
    parent: str = ""
    created_at: datetime | None = None
    has_memory: bool | None = False  # None: unknown
    size_mb: int | None = None
    type: CheckpointType = CheckpointType.STANDARD

    def __str__(self) -> str:
        return self.name
