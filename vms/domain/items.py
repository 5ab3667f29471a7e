"""The items that virtual machines add to a cluster: the machine of a role, services that are clustered in guests, and
what the hosts offer for new machines.

A role of the type virtual-machine (`clusters.domain.items.Role`) and its machine have the same id. The cluster moves
the role, and the machine is what runs.
"""

from dataclasses import dataclass
from datetime import datetime
from enum import IntEnum, StrEnum
from typing import Any, ClassVar

from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.values.legible import Named
from vms.domain.hardware import (
    BootDevice,
    Checkpoint,
    Firmware,
    IntegrationService,
    NetworkAdapter,
    SecureBoot,
    UnmetNeed,
    VirtualDisk,
)

VOLUME_TIES = "volume-ties"
"""The repair of a machine that would not leave a node before its shared volumes are unmounted there."""
PERMANENT_BLOCK = "permanent-block"
"""The repair of a machine that would lose its high availability after a failed live migration."""


SERVICES_UNREAD = say("monitored-services-unread")
"""A remark of a machine whose guest was asked for its monitored services in vain."""
UNKNOWN_OFFLINE_ACTION = say("offline-action-unknown")
"""A warning of a machine. Its `offline_action` is then the last known one or Save, because programs expect a value."""


class OfflineAction(IntEnum):
    """The resource property OfflineAction, with the numbers of Windows. Save is the default (F18)."""

    TURN_OFF = 0
    SAVE = 1
    SHUT_DOWN = 2
    SHUT_DOWN_FORCED = 3


class StartAction(StrEnum):
    """What a machine outside the cluster does when its host starts. The cluster itself starts its roles."""

    NOTHING = "nothing"
    IF_IT_RAN = "if-it-ran"
    ALWAYS = "always"


class StopAction(StrEnum):
    """What a machine does when its host shuts down, and the cluster has not moved it before."""

    SAVE = "save"
    SHUT_DOWN = "shut-down"
    TURN_OFF = "turn-off"


class Power(StrEnum):
    """State of a virtual machine."""

    RUNNING = "running"
    OFF = "off"
    SAVED = "saved"
    PAUSED = "paused"
    STARTING = "starting"
    STOPPING = "stopping"
    SAVING = "saving"
    RESTORING = "restoring"
    PAUSED_CRITICAL = "paused-critical"
    UNKNOWN = "unknown"


class MachineCondition(StrEnum):
    """What Hyper-V calls the status of a machine."""

    UNKNOWN = ""
    NORMAL = "normal"
    IN_SERVICE = "in-service"  # its host works on it, as in a migration or a backup
    DEGRADED = "degraded"


class Heartbeat(StrEnum):
    OK = "ok"
    APPLICATIONS_HEALTHY = "ok-applications-healthy"
    APPLICATION_CRITICAL = "application-critical"
    NO_CONTACT = "no-contact"
    LOST = "lost"
    NONE = "none"  # not running, or not monitored


class MigrationState(IntEnum):
    """`MigrationState` of the VM resource."""

    NONE = 0
    SETUP = 1
    TRANSFER = 2
    MOVE = 3
    CANCELLED = 4
    FAILED = 5


@dataclass(frozen=True, slots=True)
class VirtualMachine(Named):
    """A setting that is None is unknown."""

    kind: ClassVar[str] = "vm"
    id: str  # the role's id
    name: str
    role: str
    uuid: str = ""
    power: Power = Power.OFF
    owner: str = ""
    memory_mb: int | None = 0
    cpus: int | None = 1
    dirty_mb_s: int = 0  # how fast the guest writes to its memory; only known in the simulator
    disk: str = ""  # the disk or shared volume with its files
    offline_action: OfflineAction = OfflineAction.SAVE
    heartbeat: Heartbeat = Heartbeat.NONE
    monitor_heartbeat: bool = True
    monitor_applications: bool = True
    monitored_services: tuple[str, ...] = ()
    protected_network: str = ""  # the machine moves if only its owner loses this network (P21)
    guest_shutdown: bool | None = True  # the guest can be asked to shut down
    migration: MigrationState = MigrationState.NONE
    migration_progress: int | None = None
    migration_round: int = 0
    migration_left_mb: int = 0
    blackout_ms: int | None = None  # of the last live migration
    migration_failure: Message = NOTHING
    # Changes outside the cluster since the last refresh: field, new value (F21)
    drift: tuple[tuple[str, str], ...] = ()
    started_at: datetime | None = None
    guest_os: str = ""
    created_at: datetime | None = None
    disks: tuple[VirtualDisk, ...] = ()  # empty: unknown
    adapters: tuple[NetworkAdapter, ...] = ()
    checkpoints: tuple[Checkpoint, ...] = ()
    checkpoint: str = ""  # the one that the present state continues
    memory_min_mb: int = 0  # of dynamic memory
    memory_max_mb: int = 0  # 0: the memory is static
    firmware: Firmware = Firmware.UNKNOWN
    boot_order: tuple[BootDevice, ...] | None = (BootDevice.DISK,)
    dvd: str | None = ""  # the file in its DVD drive
    files: tuple[str, ...] = ()  # other files that it needs, such as settings of its firmware or a kernel
    notes: str = ""
    tags: tuple[str, ...] = ()
    # Settings that are applied at the next start: field and new value, as in the command `SetMachine`.
    pending: tuple[tuple[str, str], ...] = ()
    repairs: tuple[str, ...] = ()  # codes of the corrections that `RepairMachine` would make
    start_action: StartAction | None = StartAction.IF_IT_RAN  # only Hyper-V has these two
    stop_action: StopAction | None = StopAction.SAVE
    secure_boot: SecureBoot | None = SecureBoot.OFF
    is_hardware_known: bool = True  # False: disks, adapters, checkpoints and dynamic memory have not been read yet
    computer_name: str = ""  # as the guest reports it
    start_delay_s: int | None = None  # of `start_action`
    has_tpm: bool | None = None
    processor_compatibility: bool | None = None  # it can migrate to nodes with another version of the processor
    integration_services: tuple[IntegrationService, ...] = ()
    integration_version: str = ""  # of the integration services in the guest
    remarks: tuple[Message, ...] = ()  # other information from its host: replication, running jobs
    warnings: tuple[Message, ...] = ()  # likewise, but somebody should look at it
    ip_addresses: tuple[str, ...] = ()  # as the guest reports them, after `usable_addresses`; empty: none are known
    startup_mb: int = 0  # of dynamic memory on real clusters, where `memory_mb` is what the machine takes
    tpm_certificates: tuple[str, ...] | None = ()  # thumbprints of those that its TPM needs on Hyper-V
    folder: str = ""  # with its configuration, as Hyper-V reports it
    condition: MachineCondition = MachineCondition.UNKNOWN
    host_parts: tuple[tuple[str, str], ...] | None = ()  # that depend on its node: name and `HostTie`
    unmet_needs: tuple[UnmetNeed, ...] = ()  # by the reports of the nodes. Paths of Windows are judged without them
    are_nodes_asked: bool = False  # `unmet_needs` covers its files, networks and connections
    parent_disks: tuple[str, ...] = ()  # of its differencing disks on Hyper-V
    other_folders: tuple[str, ...] = ()  # for its checkpoints on Hyper-V
    default_move: MoveMethod | None = None  # DefaultMoveType. None: its priority decides

    @property
    def is_offline_action_known(self) -> bool:
        return UNKNOWN_OFFLINE_ACTION not in self.warnings

    @property
    def known_memory_mb(self) -> int:
        """The memory that it certainly has."""
        return self.memory_mb or 0

    def setting(self, name: str) -> Any:
        """Return the configured value of a field. That of the memory is the startup memory."""
        return self.startup_mb if name == "memory_mb" and self.startup_mb else getattr(self, name)


@dataclass(frozen=True, slots=True)
class GuestService(Named):
    """A service or application clustered inside VMs: a guest cluster whose nodes are VMs (F20)."""

    kind: ClassVar[str] = "guest-service"
    id: str
    name: str
    guest_cluster: str
    nodes: tuple[str, ...] = ()  # VM ids
    owner: str = ""  # VM id
    state: str = "online"  # online, pending, failed, offline
    restarts: int = 0
    failovers: int = 0
    information: Message = NOTHING


class FileType(StrEnum):
    TEMPLATE = "template"  # a disk image with an operating system, to be copied
    DISK = "disk"  # a disk that no machine uses
    ISO = "iso"  # an installation medium
    INCOMPLETE = "incomplete"  # a new disk of a machine whose creation has not ended


@dataclass(frozen=True, slots=True)
class StoredFile(Named):
    """A file on a shared volume that a new machine can use. The id is its path."""

    kind: ClassVar[str] = "file"
    id: str
    name: str
    type: FileType
    volume: str = ""
    size_mb: int = 0  # of the disk in it
    guest_os: str = ""
    cloud_init: bool = False  # its first start creates a user


@dataclass(frozen=True, slots=True)
class UnclusteredMachine(Named):
    """A machine outside the cluster, which can be made highly available with `AddMachine`.

    `config` is the value for that command, or "" while the creation of the machine is incomplete. `machine` has what is
    known of it.
    """

    kind: ClassVar[str] = "unclustered-vm"
    id: str
    name: str
    config: str
    machine: VirtualMachine
    node: str = ""


@dataclass(frozen=True, slots=True)
class HostOffer(Named):
    """What a node offers to new machines. It has the same id as the node."""

    kind: ClassVar[str] = "host-offer"
    id: str
    name: str
    switches: tuple[str, ...] = ()  # virtual switches, bridges or libvirt networks
    firmware: tuple[Firmware, ...] = ()
    machine_types: tuple[str, ...] = ()  # of libvirt; the first is the usual one
    # Tested connections for live migrations: the other node, and why it is not reached, or "".
    connections: tuple[tuple[str, str], ...] = ()
    has_tpm: bool = False  # for new machines, with keys that all nodes have
    local_switches: tuple[str, ...] = ()  # those of `switches` that are separate on each node: internal, private, NAT
    shared_folders: tuple[str, ...] = ()  # where it has mounted file systems such as NFS, with or without the cluster
    tpm_certificates: tuple[str, ...] | None = ()  # thumbprints of those with a private key; None: not read
    vlan_switches: tuple[str, ...] = ()  # the networks of libvirt that use Open vSwitch
    migrates_at_shutdown: bool | None = None  # systemd stops Pacemaker before libvirt; None: not read


@dataclass(frozen=True, slots=True)
class UnconnectedClone(Named):
    """A clone that has never been on a network. No backend reports it. The id is the key of its operation."""

    kind: ClassVar[str] = "unconnected-clone"
    id: str
    name: str  # that it was given
    original: str  # its name
    role: str = ""  # once it has appeared
    identity: str = ""  # once it has been read


ITEMS = (VirtualMachine, GuestService, StoredFile, UnclusteredMachine, HostOffer, UnconnectedClone)


def has_lost_heartbeat(machine: object) -> bool:
    """Return whether the guest has stopped responding. Without any contact, it may just lack integration services."""
    return isinstance(machine, VirtualMachine) and machine.heartbeat is Heartbeat.LOST
