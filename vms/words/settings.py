"""The sections and fields of the dialog "Settings"."""

from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.presenters.words.property_headings import CLUSTER, FAILOVER, Heading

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


NEW_DISK = lazy("New disk")
NEW_ADAPTER = lazy("New network adapter")
SERVICE_NAMES = lazy("Names of services in the guest, separated by commas.")

FIELDS = {
    "memory": FieldText(MEMORY, lazy("Memory"), unit="GB"),
    "dynamic": FieldText(MEMORY, lazy("Dynamic memory"), caption=lazy("Let the memory grow and shrink")),
    "minimum": FieldText(MEMORY, lazy("Minimum"), unit="GB"),
    "maximum": FieldText(MEMORY, lazy("Maximum"), unit="GB"),
    "cpus": FieldText(MEMORY, lazy("Virtual processors")),
    "processor_compatibility": FieldText(
        MEMORY, lazy("Processor compatibility"), caption=lazy("Migrate to nodes with a different processor version")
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
    "protected_network": FieldText(
        ADAPTERS,
        lazy("Protected network"),
        lazy("If only the owner node loses this network, the virtual machine moves to another node."),
    ),
    "firmware": FieldText(FIRMWARE, lazy("Firmware")),
    "secure_boot": FieldText(
        FIRMWARE,
        lazy("Secure Boot"),
        lazy("The firmware starts only systems that are signed with the keys of this template."),
    ),
    "has_tpm": FieldText(
        FIRMWARE,
        lazy("TPM"),
        lazy("Without its TPM, a guest with BitLocker asks for its recovery key."),
        lazy("Enable Trusted Platform Module"),
        part_of=lazy("TPM"),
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
    "dvd": FieldText(FIRMWARE, lazy("DVD drive")),
    "boot": FieldText(FIRMWARE, lazy("Boot order")),
    "priority": FieldText(FAILOVER, lazy("Startup priority")),
    "monitor_heartbeat": FieldText(
        MONITORING, lazy("Heartbeat"), caption=lazy("Restart the virtual machine if its heartbeat stops")
    ),
    "monitor_applications": FieldText(
        MONITORING, lazy("Services"), caption=lazy("Restart or move it if a monitored service fails")
    ),
    "services": FieldText(MONITORING, lazy("Monitored services"), SERVICE_NAMES),
    "start_monitoring": FieldText(MONITORING, lazy("Start monitoring"), SERVICE_NAMES),
    "stop_monitoring": FieldText(MONITORING, lazy("Stop monitoring")),
    "offline_action": FieldText(
        START,
        lazy("Offline action"),
        lazy(
            "What happens when the role is moved or taken offline. Live migration, quick migration and failover do "
            "not use this setting."
        ),
    ),
    "start_action": FieldText(
        START,
        lazy("When its host starts"),
        lazy("Only while the virtual machine is not a role of the cluster: the cluster starts its roles itself."),
    ),
    "start_delay_s": FieldText(START, lazy("Automatic start delay"), unit=lazy("seconds")),
    "stop_action": FieldText(
        START,
        lazy("When its host shuts down"),
        lazy(
            "Only if the cluster could not move the virtual machine to another node first. The offline action is "
            "another setting: it applies when the role is moved or taken offline."
        ),
    ),
    "name": FieldText(
        NAME,
        lazy("Name"),
        lazy("Renames the role and the virtual machine. The computer name inside it does not change."),
    ),
    "tags": FieldText(NAME, lazy("Tags"), lazy("Separated by commas. Lists can be filtered by tags.")),
    "notes": FieldText(NAME, lazy("Notes")),
}
"""By field of the form, in the order of the dialog. Each disk, adapter and integration service has further fields."""
