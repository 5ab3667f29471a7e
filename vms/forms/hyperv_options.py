"""The fields in the settings of a machine that only real Windows clusters have.

An option that has not been read has no field.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from django import forms
from django.utils.translation import gettext as _

from clusters.domain.commands import Values, setting_text
from vms.domain.hardware import Firmware
from vms.domain.items import VirtualMachine
from vms.domain.setting_specs import MACHINE_SETTINGS
from vms.domain.windows.windows_settings import mac_digits
from vms.forms.fields import NumberField
from vms.presenters.machine_settings import HYPERV_SETTINGS

MAC = "mac-"
SERVICE = "integration-"


@dataclass(frozen=True, slots=True)
class Option:
    """A check box or a number. `field` is that of the machine, unless this is the integration service `service`."""

    field: str
    label: str
    value: bool | int
    service: str = ""


class HyperVOptions:
    """Adds the fields to a form, and returns what the user has changed in them."""

    def __init__(self, form: forms.Form, vm: VirtualMachine) -> None:
        self._form = form
        self._vm = vm
        self._options = tuple(_options_of(vm))
        for option in self._options:
            form.fields[option.field] = _field(option)
        for adapter in vm.adapters:
            form.fields[MAC + adapter.id] = forms.CharField(max_length=30, required=False)
        form.fields["tpm_confirmed"] = forms.BooleanField(required=False)
        for name in ("start_monitoring", "stop_monitoring"):
            form.fields[name] = forms.CharField(max_length=2000, required=False)

    @property
    def service_fields(self) -> dict[str, str]:
        """The names of the integration services, by field."""
        return {option.field: option.service for option in self._options if option.service}

    def changed(self) -> Iterator[tuple[Option, str]]:
        """Yield the changed options with their new values, as commands contain them."""
        for option in self._options:
            entered = self._form.cleaned_data.get(option.field)
            if entered is not None and entered != option.value:
                yield option, setting_text(entered)

    @property
    def values(self) -> Values:
        return tuple((option.field, text) for option, text in self.changed() if not option.service)

    @property
    def integration_services(self) -> Values:
        return tuple((option.service, text) for option, text in self.changed() if option.service)

    @property
    def macs(self) -> Values:
        entered = ((adapter.id, self._form.cleaned_data.get(MAC + adapter.id)) for adapter in self._vm.adapters)
        return tuple((adapter, text) for adapter, text in entered if text)

    @property
    def monitored(self) -> Values:
        started, stopped = (self._services(field) for field in ("start_monitoring", "stop_monitoring"))
        return (*((name, "on") for name in started.values()), *((name, "off") for name in stopped.values()))

    def check(self) -> None:
        """Add errors to the form."""
        for adapter, text in self.macs:
            if not mac_digits(text):
                self._form.add_error(MAC + adapter, _("Enter a MAC address such as 00-15-5D-01-02-03."))
        if self._services("start_monitoring").keys() & self._services("stop_monitoring").keys():
            self._form.add_error("stop_monitoring", _("Enter each service in only one of the two fields."))
        if ("has_tpm", "on") in self.values and not self._form.cleaned_data.get("tpm_confirmed"):
            self._form.add_error("tpm_confirmed", _("Confirm this to turn on the TPM."))

    def _services(self, field: str) -> dict[str, str]:
        names = (name.strip() for name in self._form.cleaned_data.get(field, "").replace(";", ",").split(","))
        return {name.casefold(): name for name in names if name}


def _options_of(vm: VirtualMachine) -> Iterator[Option]:
    for setting in HYPERV_SETTINGS:
        value = getattr(vm, setting.name)
        lacks_uefi = setting.name == "has_tpm" and vm.firmware is not Firmware.UEFI
        if value is not None and not lacks_uefi:
            yield Option(setting.name, str(setting.label), value)
    for service in vm.integration_services:
        yield Option(SERVICE + service.name.encode().hex(), service.name, service.is_enabled, service.name)


def _field(option: Option) -> forms.Field:
    if isinstance(option.value, bool):
        return forms.BooleanField(required=False, initial=option.value)
    return NumberField(MACHINE_SETTINGS[option.field].kind, required=False, initial=option.value)
