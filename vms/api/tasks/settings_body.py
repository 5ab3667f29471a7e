"""The body of a request that changes the settings of a virtual machine."""

from typing import Annotated

from pydantic import Field, ValidationInfo, field_validator

from clusters.api.acting.impact_values import SentImpact
from clusters.api.priorities import ChangedPriority
from clusters.api.schemas import Input
from clusters.domain.commands.setting_values import GB, Number, ValueKind
from clusters.presenters.words.sentences import sentence
from vms.api.tasks.choices import OfflineActionName
from vms.domain.hardware import BootDevice, SecureBoot
from vms.domain.items import StartAction, StopAction
from vms.domain.setting_specs import MACHINE_SETTINGS, MAX_CPUS, MAX_DELAY_SECONDS, MAX_MEMORY_GB
from vms.domain.vlans import MAX_VLAN, VLAN_NUMBER
from vms.forms.new_machine import MAX_DISK_GB

Text = Annotated[str, Field(max_length=1000)]
Texts = Annotated[list[Text], Field(max_length=100)]
Memory = Annotated[int, Field(ge=0, le=MAX_MEMORY_GB * GB)]
Size = Annotated[int, Field(ge=1, le=MAX_DISK_GB * GB)]
Vlan = Annotated[int, Field(ge=0, le=MAX_VLAN)]


def _within(kind: ValueKind, value: object) -> object:
    """Refuse a value with the reason that the pages give."""
    if type(value) is (int if isinstance(kind, Number) else str) and (refusal := kind.limit_refusal(value)):
        raise ValueError(sentence(refusal))
    return value


class ChangedDisk(Input):
    id: Text = Field(description="Its id or name.")
    size_mb: Size | None = Field(None, description="A disk can grow but not shrink.")
    detach: bool = Field(False, description="Its file stays.")


class ChangedAdapter(Input):
    id: Text
    switch: Text | None = None
    vlan: Vlan | None = Field(None, description="0: none.")
    mac: Text | None = Field(None, description="Only on Hyper-V.")
    remove: bool = False

    @field_validator("vlan", mode="before")
    @classmethod
    def _check_vlan(cls, value: object) -> object:
        return value and _within(VLAN_NUMBER, value)


class AddedDisk(Input):
    """Nothing is added if the machine has exactly this disk. A different disk with its name is refused."""

    name: Text = ""
    size_mb: Size | None = None
    volume: Text = Field("", description="Without it: that of the machine.")
    file: Text = Field("", description="An existing disk file, instead of an empty disk.")


class AddedAdapter(Input):
    """Each request adds one."""

    switch: Text
    vlan: Vlan = 0


class ChangedIntegrationService(Input):
    name: Text
    enabled: bool


class ChangedSettings(Input):
    """A setting that is left out, or null, stays as it is."""

    name: Text | None = None
    memory_mb: Memory | None = None
    memory_min_mb: Memory | None = None
    memory_max_mb: Memory | None = Field(None, description="0 makes the memory static.")
    cpus: int | None = Field(None, ge=1, le=MAX_CPUS)
    dvd: Text | None = Field(None, description="The name or path of an ISO file. Empty: none.")
    boot_order: list[BootDevice] | None = Field(None, min_length=1, max_length=3, description="Others follow.")
    protected_network: Text | None = None
    monitor_heartbeat: bool | None = None
    monitor_applications: bool | None = None
    monitored_services: Texts | None = Field(None, description="Replaces the list. Not on Hyper-V.")
    start_monitoring: Texts | None = Field(None, description="Services of the guest. Only on Hyper-V.")
    stop_monitoring: Texts | None = Field(None, description="Services of the guest. Only on Hyper-V.")
    priority: ChangedPriority = None
    offline_action: OfflineActionName | None = None
    start_action: StartAction | None = None
    stop_action: StopAction | None = None
    secure_boot: SecureBoot | None = None
    start_delay_s: int | None = Field(None, ge=0, le=MAX_DELAY_SECONDS, description="Only on Hyper-V.")
    has_tpm: bool | None = Field(None, description="Only on Hyper-V. Turning it on needs `tpm_confirmed`.")
    tpm_confirmed: bool = Field(False, description="Each node needs the certificates of the TPM to start the machine.")
    processor_compatibility: bool | None = Field(None, description="Only on Hyper-V.")
    integration_services: list[ChangedIntegrationService] = Field([], max_length=100, description="Only on Hyper-V.")
    tags: Texts | None = Field(None, description="Replaces the list.")
    notes: str | None = Field(None, max_length=10_000)
    disks: list[ChangedDisk] = Field([], max_length=300, description="Others stay as they are.")
    adapters: list[ChangedAdapter] = Field([], max_length=100, description="Others stay as they are.")
    new_disk: AddedDisk | None = None
    new_adapter: AddedAdapter | None = None
    reason: str = Field("", max_length=500)
    impact: SentImpact = ""

    @field_validator("memory_mb", "memory_min_mb", "memory_max_mb", "cpus", "start_delay_s", "notes", mode="before")
    @classmethod
    def _check_limits(cls, value: object, info: ValidationInfo) -> object:
        return _within(MACHINE_SETTINGS[info.field_name or ""].kind, value)
