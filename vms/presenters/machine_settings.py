"""The settings of a virtual machine, with their labels and the texts of their values."""

from collections.abc import Callable
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.commands import setting_text
from clusters.domain.items import Role
from clusters.domain.log import field_text
from clusters.presenters.words import values
from vms.domain.hardware import BootDevice, Firmware, SecureBoot
from vms.domain.items import StartAction, StopAction, VirtualMachine
from vms.words.actions import OFFLINE_ACTIONS
from vms.words.hardware import BOOT_DEVICES, FIRMWARE, SECURE_BOOT, START_ACTIONS, STOP_ACTIONS


@dataclass(frozen=True, slots=True)
class MachineSetting:
    """A setting of the machine or its role: the field of the form, its name in commands, and how it is shown.

    `read` returns the present value as the text that commands contain.
    """

    field: str
    name: str
    label: Promise
    read: Callable[[VirtualMachine, Role], str]
    show: Callable[[str], str] = str


def memory_text(text: str) -> str:
    """Return the amount so that a field for amounts reads the same from it, such as "1.5 GB" or "2000 MB"."""
    megabytes = int(text) if text.isdigit() else 0
    if megabytes * 10 % 1024:  # not exact with one decimal
        return _("%(figure)s MB") % {"figure": megabytes}
    return values.exact_memory(megabytes) if megabytes else "–"


def flag_text(text: str) -> str:
    return _("on") if text == "on" else _("off")


def _boot_order(vm: VirtualMachine, role: Role) -> str:
    """Return all devices, first those that the machine tries, as the page shows them."""
    return ",".join(dict.fromkeys((*(vm.boot_order or ()), *BootDevice)))


SETTINGS = (
    MachineSetting("name", "name", lazy("Name"), lambda vm, role: vm.name),
    MachineSetting("memory", "memory_mb", lazy("Memory"), lambda vm, role: field_text(vm.memory_mb), memory_text),
    MachineSetting("minimum", "memory_min_mb", lazy("Minimum"), lambda vm, role: str(vm.memory_min_mb), memory_text),
    MachineSetting("maximum", "memory_max_mb", lazy("Maximum"), lambda vm, role: str(vm.memory_max_mb), memory_text),
    MachineSetting("cpus", "cpus", lazy("Processors"), lambda vm, role: field_text(vm.cpus)),
    MachineSetting("dvd", "dvd", lazy("DVD drive"), lambda vm, role: vm.dvd or "", lambda text: text or _("Empty")),
    MachineSetting(
        "boot",
        "boot_order",
        lazy("Boot order"),
        _boot_order,
        lambda text: ", ".join(str(BOOT_DEVICES[BootDevice(part)]) for part in text.split(",") if part),
    ),
    MachineSetting(
        "protected_network", "protected_network", lazy("Protected network"), lambda vm, role: vm.protected_network
    ),
    MachineSetting(
        "monitor_heartbeat",
        "monitor_heartbeat",
        lazy("Heartbeat monitoring"),
        lambda vm, role: setting_text(vm.monitor_heartbeat),
        flag_text,
    ),
    MachineSetting(
        "monitor_applications",
        "monitor_applications",
        lazy("Application monitoring"),
        lambda vm, role: setting_text(vm.monitor_applications),
        flag_text,
    ),
    MachineSetting(
        "services", "monitored_services", lazy("Monitored services"), lambda vm, role: ",".join(vm.monitored_services)
    ),
    MachineSetting(
        "priority",
        "priority",
        lazy("Startup priority"),
        lambda vm, role: str(role.priority),
        lambda text: values.word(values.PRIORITIES, int(text)),
    ),
    MachineSetting(
        "offline_action",
        "offline_action",
        lazy("Offline action"),
        lambda vm, role: str(int(vm.offline_action)),
        lambda text: values.word(OFFLINE_ACTIONS, int(text)),
    ),
    MachineSetting(
        "start_action",
        "start_action",
        lazy("Automatic start action"),
        lambda vm, role: vm.start_action or "",
        lambda text: str(START_ACTIONS[StartAction(text)]),
    ),
    MachineSetting(
        "stop_action",
        "stop_action",
        lazy("Automatic stop action"),
        lambda vm, role: vm.stop_action or "",
        lambda text: str(STOP_ACTIONS[StopAction(text)]),
    ),
    MachineSetting(
        "secure_boot",
        "secure_boot",
        lazy("Secure Boot"),
        lambda vm, role: vm.secure_boot or "",
        lambda text: str(SECURE_BOOT[SecureBoot(text)]),
    ),
    MachineSetting(
        "tags", "tags", lazy("Tags"), lambda vm, role: ",".join(vm.tags), lambda text: text.replace(",", ", ")
    ),
    MachineSetting("notes", "notes", lazy("Notes"), lambda vm, role: vm.notes),
)


def _other(name: str, label: Promise, show: Callable[[str], str] = str) -> MachineSetting:
    return MachineSetting(
        name, name, label, lambda vm, role: setting_text(getattr(vm, name)), lambda text: text and show(text)
    )


OTHER_SETTINGS = (
    _other("firmware", lazy("Firmware"), lambda text: str(FIRMWARE[Firmware(text)])),
    _other("has_tpm", lazy("TPM"), flag_text),
    _other("processor_compatibility", lazy("Processor compatibility"), flag_text),
    _other("start_delay_s", lazy("Automatic start delay"), lambda text: f"{text} s"),
    _other("guest_shutdown", lazy("Operating system shutdown"), flag_text),
    _other("dirty_mb_s", lazy("Writes to memory (MB/s)")),
)
"""The settings that only some clusters have, or that only scenarios change."""
