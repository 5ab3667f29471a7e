"""The sections and fields of the dialog "Settings". A setting has all its texts in the entry of its field."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.presenters.words import values
from clusters.presenters.words.property_headings import CLUSTER, FAILOVER, Heading
from vms.words import hardware
from vms.words.actions import OFFLINE_ACTIONS

HARDWARE = lazy("Hardware")
MANAGEMENT = pgettext_lazy("group of settings", "Management")

MEMORY = Heading("memory", lazy("Memory and processors"), "cpu", HARDWARE, 10, ("memory", "memory_mb"))
DISKS = Heading("disks", lazy("Disks"), "database", HARDWARE, 20)
ADAPTERS = Heading("adapters", lazy("Network adapters"), "network", HARDWARE, 30)
FIRMWARE = Heading("firmware", lazy("Firmware and boot order"), "list-details", HARDWARE, 40, ("firmware",))
MONITORING = Heading(
    "monitoring", lazy("Monitoring"), "heartbeat", CLUSTER, 70, ("monitor_heartbeat", "monitor_applications")
)
START = Heading("start", lazy("Start and stop"), "power", MANAGEMENT, 80, ("action", "offline_action"))
INTEGRATION = Heading("integration", lazy("Integration services"), "adjustments", MANAGEMENT, 90)
NAME = Heading("name", lazy("Name and notes"), "file-text", MANAGEMENT, 100, ("name",))

HEADINGS = {"set-machine": MEMORY, "set-monitoring": MONITORING, "set-offline-action": START}


@dataclass(frozen=True, slots=True)
class FieldText:
    """`caption` is shown beside a check box. Fields that are `part_of` the same thing are one change."""

    heading: Heading
    label: Promise | str
    hint: Promise | str = ""
    caption: Promise | str = ""
    unit: Promise | str = ""
    part_of: Promise | str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SettingText(FieldText):
    """The field of a spec in `vms.domain.setting_specs`."""

    name: str = ""  # of that spec, if the field has another one
    alone: Promise | str = ""  # the label outside its section, if that is another one
    word: Promise | str = ""  # in sentences and in the history, unless the core has one
    show: Callable[[str], str] = str  # returns the text of a value that a command contains


def memory_text(text: str) -> str:
    """Return the amount so that a field for amounts reads the same from it, such as "1.5 GB" or "2000 MB"."""
    return values.exact_size(int(text) if text.isdigit() else 0)


def flag_text(text: str) -> str:
    return text and (_("on") if text == "on" else _("off"))


def _one_of(words: Mapping[Any, Promise]) -> Callable[[str], str]:
    """The keys are an enumeration, which raises ValueError for another text."""
    return lambda text: text and str(words[type(next(iter(words)))(text)])


def _boot_order(text: str) -> str:
    return ", ".join(map(_one_of(hardware.BOOT_DEVICES), filter(None, text.split(","))))


NEW_DISK = lazy("New disk")
NEW_ADAPTER = lazy("New network adapter")
SERVICE_NAMES = lazy("Names of services in the guest, separated by commas.")

FIELDS = {
    "memory": SettingText(MEMORY, lazy("Memory"), unit="GB", name="memory_mb", show=memory_text),
    "dynamic": FieldText(MEMORY, lazy("Dynamic memory"), caption=lazy("Let the memory grow and shrink")),
    "minimum": SettingText(
        MEMORY, lazy("Minimum"), unit="GB", name="memory_min_mb", word=lazy("minimum memory (MB)"), show=memory_text
    ),
    "maximum": SettingText(
        MEMORY, lazy("Maximum"), unit="GB", name="memory_max_mb", word=lazy("maximum memory (MB)"), show=memory_text
    ),
    "cpus": SettingText(MEMORY, lazy("Virtual processors"), alone=lazy("Processors")),
    "processor_compatibility": SettingText(
        MEMORY,
        lazy("Processor compatibility"),
        caption=lazy("Migrate to nodes with a different processor version"),
        word=lazy("processor compatibility"),
        show=flag_text,
    ),
    "new_disk": FieldText(DISKS, lazy("Name"), part_of=NEW_DISK),
    "new_file": FieldText(DISKS, lazy("Content"), part_of=NEW_DISK),
    "new_size": FieldText(DISKS, lazy("Size"), unit="GB", part_of=NEW_DISK),
    "new_volume": FieldText(DISKS, lazy("Volume"), part_of=NEW_DISK),
    "new_adapter": FieldText(ADAPTERS, lazy("Virtual switch"), part_of=NEW_ADAPTER),
    "new_vlan": FieldText(
        ADAPTERS,
        lazy("VLAN"),
        lazy("An adapter without a VLAN number uses the untagged network of its switch."),
        part_of=NEW_ADAPTER,
    ),
    "protected_network": SettingText(
        ADAPTERS,
        lazy("Protected network"),
        lazy("If only the owner node loses this network, the virtual machine moves to another node."),
        word=lazy("protected network"),
    ),
    "firmware": SettingText(FIRMWARE, lazy("Firmware"), word=lazy("firmware"), show=_one_of(hardware.FIRMWARE)),
    "secure_boot": SettingText(
        FIRMWARE,
        lazy("Secure Boot"),
        lazy("The firmware starts only systems that are signed with the keys of this template."),
        word=lazy("Secure Boot"),
        show=_one_of(hardware.SECURE_BOOT),
    ),
    "has_tpm": SettingText(
        FIRMWARE,
        lazy("TPM"),
        lazy("Without its TPM, a guest with BitLocker asks for its recovery key."),
        lazy("Enable Trusted Platform Module"),
        part_of=lazy("TPM"),
        word=lazy("TPM"),
        show=flag_text,
    ),
    "tpm_confirmed": FieldText(
        FIRMWARE,
        lazy("Certificates of the TPM"),
        lazy(
            "The key of a new TPM is only on the owner node. The virtual machine cannot move or fail over until both "
            "certificates in Shielded VM Local Certificates are on all nodes."
        ),
        lazy("I will copy these certificates to all nodes"),
        part_of=lazy("TPM"),
    ),
    "dvd": SettingText(FIRMWARE, lazy("DVD drive"), word=lazy("DVD drive"), show=lambda text: text or _("Empty")),
    "boot": SettingText(FIRMWARE, lazy("Boot order"), name="boot_order", word=lazy("boot order"), show=_boot_order),
    "priority": SettingText(
        FAILOVER, lazy("Startup priority"), show=lambda text: values.word(values.PRIORITIES, int(text))
    ),
    "monitor_heartbeat": SettingText(
        MONITORING,
        lazy("Heartbeat"),
        caption=lazy("Restart the virtual machine if its heartbeat stops"),
        alone=lazy("Heartbeat monitoring"),
        word=lazy("heartbeat monitoring"),
        show=flag_text,
    ),
    "monitor_applications": SettingText(
        MONITORING,
        lazy("Services"),
        caption=lazy("Restart or move it if a monitored service fails"),
        alone=lazy("Application monitoring"),
        word=lazy("application monitoring"),
        show=flag_text,
    ),
    "services": SettingText(
        MONITORING,
        lazy("Monitored services"),
        SERVICE_NAMES,
        name="monitored_services",
        word=lazy("monitored services"),
    ),
    "start_monitoring": FieldText(MONITORING, lazy("Start monitoring"), SERVICE_NAMES),
    "stop_monitoring": FieldText(MONITORING, lazy("Stop monitoring")),
    "offline_action": SettingText(
        START,
        lazy("Offline action"),
        lazy(
            "What happens when the role is moved or taken offline. Live migration, quick migration and failover do "
            "not use this setting."
        ),
        show=lambda text: values.word(OFFLINE_ACTIONS, int(text)),
    ),
    "start_action": SettingText(
        START,
        lazy("When its host starts"),
        lazy("Only while the virtual machine is outside the cluster: the cluster starts its roles itself."),
        alone=lazy("Automatic start action"),
        word=lazy("automatic start action"),
        show=_one_of(hardware.START_ACTIONS),
    ),
    "start_delay_s": SettingText(
        START,
        lazy("Automatic start delay"),
        unit=lazy("seconds"),
        word=lazy("automatic start delay (s)"),
        show=lambda text: text and f"{text} s",
    ),
    "stop_action": SettingText(
        START,
        lazy("When its host shuts down"),
        lazy(
            "Only if the cluster could not move the virtual machine to another node first. The offline action is "
            "another setting: it applies when the role is moved or taken offline."
        ),
        alone=lazy("Automatic stop action"),
        word=lazy("automatic stop action"),
        show=_one_of(hardware.STOP_ACTIONS),
    ),
    "name": SettingText(
        NAME,
        lazy("Name"),
        lazy("Renames the role and the virtual machine. The computer name inside it does not change."),
    ),
    "tags": SettingText(
        NAME,
        lazy("Tags"),
        lazy("Separated by commas. Lists can be filtered by tags."),
        word=lazy("tags"),
        show=lambda text: text.replace(",", ", "),
    ),
    "notes": SettingText(NAME, lazy("Notes"), word=lazy("notes")),
}
"""By field of the form, in the order of the dialog. Each disk, adapter and integration service has further fields."""

OF_SCENARIOS = {
    "guest_shutdown": SettingText(INTEGRATION, lazy("Operating system shutdown"), show=flag_text),
    "dirty_mb_s": SettingText(MEMORY, lazy("Writes to memory (MB/s)")),
}
"""The dialog does not have these settings."""

WORDS: dict[str, Any] = {
    text.name or field: text.word
    for field, text in FIELDS.items()
    if isinstance(text, SettingText) and isinstance(text.word, Promise)
}
