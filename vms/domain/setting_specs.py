"""The spec of each setting of a virtual machine. Commands, editors, clones, history and comparison follow from it."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from enum import Enum, StrEnum, auto
from typing import Any

from clusters.domain.commands.role_settings import MAX_INT, PRIORITY, SettingSpec
from clusters.domain.commands.setting_values import GB, Choice, Flag, Megabytes, Names, Number, Text
from clusters.domain.times.comparison.fields import Topic
from vms.domain.hardware import BootDevice, Firmware, SecureBoot
from vms.domain.items import OfflineAction, StartAction, StopAction

MIN_MEMORY_MB = 32
MAX_MEMORY_GB = 12 * 1024
MAX_CPUS = 2048
MAX_DELAY_SECONDS = 999_999_999


class Applied(Enum):
    """When a running machine gets a new value."""

    IMMEDIATELY = auto()
    AT_NEXT_START = auto()  # Hyper-V stores nothing for later, so there the machine must be off
    BY_VERSION = auto()  # `live_changes` decides
    WHILE_OFF_ON_HYPERV = auto()


class Known(Enum):
    """When the console knows the value."""

    ALWAYS = auto()
    UNLESS_NONE = auto()
    WITH_HARDWARE = auto()
    ON_HYPERV = auto()  # elsewhere it is None, because the machine has no such setting


@dataclass(frozen=True, slots=True, kw_only=True)
class MachineSettingSpec(SettingSpec):
    """The definition of one setting of a virtual machine."""

    applied: Applied = Applied.IMMEDIATELY
    known: Known = Known.ALWAYS
    topic: Topic | None = Topic.SETTINGS  # without one, a change is no part of the history
    in_libvirt: bool = False  # machines on Pacemaker have it, too
    in_bulk: bool = True  # the bulk editor and the CSV file offer it
    inherited: bool = False  # a clone gets the value of its original


@dataclass(frozen=True, slots=True)
class BootOrder(Names):
    max_characters: int = 100
    is_ordered: bool = True

    def read(self, text: str) -> tuple[BootDevice, ...]:
        return tuple(BootDevice(part.lower()) for part in super().read(text)) or (BootDevice.DISK,)


def _one_of(values: type[StrEnum]) -> Choice:
    return Choice(values, tuple(value.value for value in values if value))


MEMORY = Megabytes(MIN_MEMORY_MB, MAX_MEMORY_GB * GB)
MEMORY_LIMIT = Megabytes(MIN_MEMORY_MB, MAX_MEMORY_GB * GB, may_be_zero=True)
OFFLINE_ACTION = Choice(lambda text: OfflineAction(int(text)), ("1", "2", "3", "0"))  # in the order of FCM's tab
HARDWARE = Topic.HARDWARE

SPECS = (
    MachineSettingSpec("name", Text(100), in_bulk=False),
    MachineSettingSpec(
        "memory_mb", MEMORY, applied=Applied.BY_VERSION, known=Known.UNLESS_NONE, topic=HARDWARE, in_libvirt=True
    ),
    *(
        MachineSettingSpec(
            name,
            MEMORY_LIMIT,
            applied=Applied.BY_VERSION,
            known=Known.WITH_HARDWARE,
            topic=HARDWARE,
            in_libvirt=True,
            inherited=True,
        )
        for name in ("memory_min_mb", "memory_max_mb")
    ),
    MachineSettingSpec(
        "cpus",
        Number(1, MAX_CPUS),
        applied=Applied.AT_NEXT_START,
        known=Known.UNLESS_NONE,
        topic=HARDWARE,
        in_libvirt=True,
        inherited=True,
    ),
    MachineSettingSpec(
        "processor_compatibility",
        Flag(),
        applied=Applied.WHILE_OFF_ON_HYPERV,
        known=Known.ON_HYPERV,
        topic=HARDWARE,
        inherited=True,
    ),
    MachineSettingSpec(
        "firmware",
        _one_of(Firmware),
        applied=Applied.AT_NEXT_START,
        topic=HARDWARE,
        in_libvirt=True,
        in_bulk=False,
        inherited=True,
    ),
    MachineSettingSpec("dvd", Text(1024), known=Known.UNLESS_NONE, topic=HARDWARE, in_libvirt=True),
    MachineSettingSpec(
        "boot_order",
        BootOrder(),
        applied=Applied.AT_NEXT_START,
        known=Known.UNLESS_NONE,
        topic=HARDWARE,
        in_libvirt=True,
        inherited=True,
    ),
    # Not in bulk: the certificates of each new TPM must be copied to all nodes.
    MachineSettingSpec(
        "has_tpm",
        Flag(),
        applied=Applied.WHILE_OFF_ON_HYPERV,
        known=Known.ON_HYPERV,
        topic=HARDWARE,
        in_bulk=False,
        inherited=True,
    ),
    MachineSettingSpec("protected_network", Text(255), known=Known.WITH_HARDWARE),
    MachineSettingSpec("monitor_heartbeat", Flag()),
    MachineSettingSpec("monitor_applications", Flag()),
    MachineSettingSpec("monitored_services", Names(max_characters=2000, longest=2000)),
    # A field of the role, which has its history.
    MachineSettingSpec("priority", Choice(Number(0, MAX_INT).read, PRIORITY.offered), topic=None, in_libvirt=True),
    MachineSettingSpec("offline_action", OFFLINE_ACTION, in_libvirt=True, inherited=True),
    MachineSettingSpec("start_action", _one_of(StartAction), known=Known.UNLESS_NONE),
    MachineSettingSpec("start_delay_s", Number(0, MAX_DELAY_SECONDS, "s"), known=Known.ON_HYPERV),
    MachineSettingSpec(
        "stop_action", _one_of(StopAction), applied=Applied.WHILE_OFF_ON_HYPERV, known=Known.UNLESS_NONE
    ),
    MachineSettingSpec(
        "secure_boot",
        _one_of(SecureBoot),
        applied=Applied.AT_NEXT_START,
        known=Known.UNLESS_NONE,
        topic=HARDWARE,
        inherited=True,
    ),
    # Not inherited, because tags give permissions.
    MachineSettingSpec("tags", Names(max_characters=1000, longest=50, ignores_case=True), in_libvirt=True),
    MachineSettingSpec("notes", Text(10_000, has_lines=True), in_libvirt=True),
    # Only scenarios change these.
    MachineSettingSpec("guest_shutdown", Flag(), topic=None, in_bulk=False, inherited=True),
    MachineSettingSpec("dirty_mb_s", Number(0, MAX_INT), topic=None, in_bulk=False, inherited=True),
)

MACHINE_SETTINGS: Mapping[str, MachineSettingSpec] = {spec.name: spec for spec in SPECS}
"""Every setting that `SetMachine.values` may contain."""

READERS: Mapping[str, Callable[[str], Any]] = {spec.name: spec.kind.read for spec in SPECS}
TOPICS = {spec.name: spec.topic for spec in SPECS if spec.topic}
RECORDED = (*TOPICS, "disks", "adapters", "checkpoints", "pending")
"""The fields whose former and new values the history shows, with the operation that changed them."""


def applied(name: str) -> Applied:
    """Return when a running machine gets this setting. Disks and adapters have no spec."""
    return MACHINE_SETTINGS[name].applied if name in MACHINE_SETTINGS else Applied.IMMEDIATELY
