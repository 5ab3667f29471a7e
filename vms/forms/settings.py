"""The form that checks the settings of one virtual machine, for its dialog and for the API."""

from collections.abc import Mapping
from dataclasses import replace
from functools import cached_property
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext as _

from clusters.domain.commands import setting_text
from clusters.domain.commands.setting_values import Choice
from clusters.domain.items import Network, Role, key_of
from clusters.domain.state import State
from clusters.domain.unread import has_unread_services
from clusters.domain.values.traits import Trait
from clusters.domain.versions.features import known_priorities, not_in_version
from clusters.forms.host_addresses import parse_name
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.values import gigabytes
from vms.domain.commands import SetMachine
from vms.domain.hardware import BootDevice, NewDisk, SecureBoot
from vms.domain.items import Power, StoredFile, VirtualMachine
from vms.domain.new_devices import disk_name_refusal
from vms.domain.setting_specs import BootOrder
from vms.domain.settings import refusal
from vms.domain.versions import secure_boot_choices
from vms.domain.vlans import VLAN_NUMBER, can_have_vlan
from vms.domain.windows.windows_settings import is_real_windows
from vms.forms.fields import GigabytesField, NumberField, SettingField
from vms.forms.hyperv_options import HyperVOptions
from vms.forms.new_machine import MAX_DISK_GB, choices_of
from vms.forms.setting_fields import field_of, initial_value
from vms.presenters.machine_settings import SETTINGS, MachineSetting
from vms.words.hardware import BOOT_DEVICES, SECURE_BOOT

DISK_SIZE = "size-"
DETACH = "detach-"
SWITCH = "switch-"
UNPLUG = "unplug-"
VLAN = "vlan-"
"""Beginnings of field names. The id of the disk or adapter follows."""


class MachineSettingsForm(forms.Form):
    """All settings of a machine. Each gets a field from its spec, unless it needs one of those declared here."""

    name = forms.CharField(max_length=100, required=False)  # only offered if machines can be renamed
    dynamic = forms.BooleanField(required=False)
    dvd = forms.ChoiceField(required=False)
    boot = forms.MultipleChoiceField(
        required=False, choices=[(device.value, BOOT_DEVICES[device]) for device in BootDevice]
    )
    protected_network = forms.ChoiceField(required=False)
    new_disk = forms.CharField(max_length=100, required=False)
    new_size = GigabytesField(most_gb=MAX_DISK_GB, required=False)
    new_volume = forms.ChoiceField(required=False)
    new_file = forms.ChoiceField(required=False)
    new_adapter = forms.ChoiceField(required=False)
    new_vlan = NumberField(VLAN_NUMBER, required=False)

    def __init__(self, state: State, vm: VirtualMachine, role: Role, data: QueryDict | None = None) -> None:
        self.state = state
        self.vm = vm
        self.role = role
        self._named = set[str]()
        super().__init__(data, initial=initial_values(self.stored))
        for setting in SETTINGS:
            self.fields.setdefault(setting.field, field_of(setting))
        self.order_fields([setting.field for setting in SETTINGS])  # the API reports the first error
        self._add_hardware_fields()
        self.hyperv = HyperVOptions(self, vm) if is_real_windows(state) else None
        offered = choices_of(state)
        media = dict(offered["medium"])
        networks = {network.name: network.name for network in state.all(Network)}
        if self.hyperv:  # Hyper-V protects the adapters on a virtual switch
            networks = {adapter.switch: adapter.switch for adapter in vm.adapters if adapter.switch}
        for name, choices in {
            "dvd": {**media, "": _("Empty"), **({vm.dvd: vm.dvd} if vm.dvd and vm.dvd not in media else {})},
            "priority": {
                str(priority): values.word(values.PRIORITIES, priority)
                for priority in known_priorities(state, role.priority)
            },
            "protected_network": {"": _("None"), **networks, vm.protected_network: vm.protected_network or _("None")},
            "secure_boot": {kind.value: str(SECURE_BOOT[kind]) for kind in secure_boot_choices(state, vm)},
            "new_volume": {**dict(offered["volume"]), "": _("That of the virtual machine")},
            "new_file": {"": _("New, empty disk"), **dict(offered["file"])},
            "new_adapter": {"-": _("No new adapter"), **dict(offered["switch"])},
        }.items():
            field = self.fields[name]
            assert isinstance(field, forms.ChoiceField)
            field.choices = list(choices.items())

    def with_entries(self, entered: Mapping[str, object]) -> MachineSettingsForm:
        """Return the form with these values by field. All other settings stay exactly as they are."""
        data = QueryDict(mutable=True)
        for field, value in {**{field: self[field].initial for field in self.fields}, **entered}.items():
            if isinstance(value, list):
                data.setlist(field, value)
            else:
                data[field] = "" if value is None else str(value)
        form = MachineSettingsForm(self.state, self.vm, self.role, data)
        form._named = {*entered, *(("minimum", "maximum") if "dynamic" in entered else ())}
        # A wrong value that is stored already must not prevent other changes, or its own correction.
        for name, unchanged in form.fields.items():
            if isinstance(unchanged, SettingField) and name not in entered:
                unchanged.is_checked = name in form._named and form.data.get("dynamic") == "True"
        return form

    @property
    def has_definition_file(self) -> bool:
        """Return whether the machine is defined by a file for libvirt.

        Such a machine keeps its name and firmware, and has no actions for the start and stop of its host.
        """
        return Trait.MACHINE_FILES in self.state.cluster.traits

    @property
    def has_unread_services(self) -> bool:
        """Return whether the console does not read the monitored services."""
        return has_unread_services(self.state)

    @property
    def must_be_off_for_some(self) -> bool:
        """Return whether the cluster refuses some changes now that other clusters store for the next start."""
        return self.hyperv is not None and self.vm.power is not Power.OFF

    @property
    def shows_memory_in_use(self) -> bool:
        """Return whether the memory is what Hyper-V has assigned now, and not that at the start."""
        is_in_use = self.must_be_off_for_some and bool(self.vm.memory_max_mb) and self.vm.power is not Power.SAVED
        return is_in_use and not self.vm.startup_mb

    @property
    def why_no_secure_boot(self) -> str:
        """Return why Secure Boot cannot be changed, or ""."""
        if self.has_definition_file:
            return _("Chosen when the virtual machine is created.")
        on = SetMachine(self.vm.id, (("secure_boot", SecureBoot.WINDOWS.value),))
        off = self.state.with_changes([(key_of(self.vm), replace(self.vm, power=Power.OFF))])
        return sentence(not_in_version(off, on) or refusal(off, on), names_of(self.state))

    def clean_name(self) -> str:
        """Raises ValidationError for invisible characters."""
        entered = str(self.cleaned_data["name"])
        return parse_name(entered) if entered and not self.has_definition_file else ""

    @cached_property
    def stored(self) -> Mapping[str, str]:
        """The present values by field, as the text that commands contain. Values for the next start count already."""
        return {setting.field: setting.last_entered(self.vm, self.role) for setting in SETTINGS}

    @cached_property
    def entered(self) -> Mapping[str, str]:
        """The entered values, in the same form. Only for a valid form."""
        cleaned = self.cleaned_data
        texts = {}
        for setting in SETTINGS:
            text = setting_text(cleaned[setting.field])
            cannot_be_cleared = isinstance(setting.spec.kind, Choice | BootOrder) or setting.field == "name"
            texts[setting.field] = self.stored[setting.field] if cannot_be_cleared and not text else text
        for limit in ("minimum", "maximum"):
            texts[limit] = str(cleaned[limit] or cleaned["memory"]) if cleaned["dynamic"] else "0"
        if self.hyperv:  # its services are changed one by one
            texts["services"] = self.stored["services"]
        return texts

    def changed(self) -> tuple[MachineSetting, ...]:
        """Return the settings that the user has changed."""
        named = (setting for setting in SETTINGS if setting.field in self._named)
        return tuple(setting for setting in named if self.entered[setting.field] != self.stored[setting.field])

    def clean(self) -> dict[str, Any]:
        """Check what depends on several fields."""
        cleaned: dict[str, Any] = super().clean() or {}
        if cleaned.get("dynamic") and cleaned.get("memory"):
            self._check_memory(cleaned["memory"], cleaned.get("minimum"), cleaned.get("maximum"))
        for disk in self.vm.disks:
            if (cleaned.get(DISK_SIZE + disk.id) or disk.size_mb) < disk.size_mb:
                self.add_error(DISK_SIZE + disk.id, _("A disk can grow but not shrink."))
        new = NewDisk(cleaned.get("new_disk", ""), cleaned.get("new_size") or 0, cleaned.get("new_volume", ""))
        if file := self.state.find(StoredFile, cleaned.get("new_file", "")):
            self._check_existing_disk(new, file)
        else:
            self._check_empty_disk(new)
        if cleaned.get("new_vlan") and cleaned.get("new_adapter") == "-":
            self.add_error("new_vlan", _("Choose the switch of the new adapter."))
        if self.hyperv:
            self.hyperv.check()
        return cleaned

    def _check_memory(self, memory_mb: int, least_mb: int | None, most_mb: int | None) -> None:
        if (least_mb or 0) > memory_mb:
            self.add_error("minimum", _("The minimum cannot be more than the memory at the start."))
        if (most_mb or memory_mb) < memory_mb:
            self.add_error("maximum", _("The maximum cannot be less than the memory at the start."))

    def _check_empty_disk(self, new: NewDisk) -> None:
        if new.name and (reason := disk_name_refusal(self.state, self.vm, new)):
            self.add_error("new_disk", sentence(reason))
        elif new.name and not new.size_mb:
            self.add_error("new_size", _("Enter the size of the new disk."))
        elif new.size_mb and not new.name:
            self.add_error("new_disk", _("Enter the name of the new disk."))

    def _check_existing_disk(self, new: NewDisk, file: StoredFile) -> None:
        """On real clusters, a disk has the name of its file."""
        is_real = self.hyperv or self.has_definition_file
        if is_real and new.name not in ("", file.name, file.name.rpartition(".")[0]):
            self.add_error("new_disk", _("An existing disk keeps the name of its file. Leave the name empty."))
        if new.size_mb not in (0, file.size_mb):
            self.add_error("new_size", _("An existing disk keeps its size. Leave the size empty."))
        if new.volume not in ("", file.volume):
            self.add_error("new_volume", _("An existing disk stays on its volume."))

    def _add_hardware_fields(self) -> None:
        for disk in self.vm.disks:
            size = gigabytes(disk.size_mb) if disk.size_mb else ""  # unknown
            self.fields[DISK_SIZE + disk.id] = GigabytesField(most_gb=MAX_DISK_GB, required=False, initial=size)
            self.fields[DETACH + disk.id] = forms.BooleanField(required=False)
        switches = dict(choices_of(self.state)["switch"])
        for adapter in self.vm.adapters:
            choices = list({adapter.switch: adapter.switch or _("Not connected"), **switches}.items())
            switch = forms.ChoiceField(choices=choices, required=False, initial=adapter.switch)
            self.fields[SWITCH + adapter.id] = switch
            self.fields[UNPLUG + adapter.id] = forms.BooleanField(required=False)
            if can_have_vlan(self.state, adapter):
                vlan = NumberField(VLAN_NUMBER, required=False, initial=adapter.vlan or None)
                self.fields[VLAN + adapter.id] = vlan


def initial_values(stored: Mapping[str, str]) -> dict[str, Any]:
    """Return what the fields show for these values, which are texts as in commands."""
    is_dynamic = stored["maximum"] != "0"
    if not is_dynamic:
        stored = {**stored, "minimum": stored["memory"], "maximum": stored["memory"]}
    shown = {setting.field: initial_value(setting.spec.kind, stored[setting.field]) for setting in SETTINGS}
    return shown | {"dynamic": is_dynamic, "new_adapter": "-"}


def plain_lines(text: object) -> str:
    """Return the text with plain line ends: browsers send two characters for each."""
    return str(text).replace("\r\n", "\n")
