"""The fields of a machine's form as settings of the dialog."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import cast

from django import forms
from django.utils.translation import gettext as _

from clusters.presenters.actions.fields import Field, in_order
from clusters.presenters.actions.targets import TargetOption
from clusters.presenters.properties.sections import Setting, with_unit
from clusters.presenters.words import values
from vms.forms.dialog.entries import Entries
from vms.forms.dialog.times import time_of_field
from vms.forms.fields import GigabytesField, NumberField
from vms.forms.settings import MachineSettingsForm
from vms.words.hardware import FIRMWARE, SECURE_BOOT
from vms.words.settings import FIELDS, FieldText

WIDGETS: Mapping[type, str] = {
    forms.BooleanField: "flag",
    forms.ChoiceField: "select",
    forms.MultipleChoiceField: "ordered",
    forms.IntegerField: "number",
    NumberField: "number",
    GigabytesField: "number",
}


class Lines:
    """`refusal` returns why the user cannot change a field now."""

    def __init__(self, entries: Entries, refusal: Callable[[str], str]) -> None:
        self.form = entries.shown
        self._entries = entries
        self._refusal = refusal

    def general(self) -> Iterator[Setting]:
        """Yield the settings in `FIELDS` that this machine has."""
        form = self.form
        fixed = {name: fixed_setting(name, text, why) for name, text, why in _fixed(form)}
        absent = set(_absent(form))
        for name, text in FIELDS.items():
            if name == "memory" and form.shows_memory_in_use:
                hint = _("This much is assigned now. The startup memory is shown while the virtual machine is off.")
                yield self.setting(name, replace(text, hint=hint))
            elif name in fixed:
                yield fixed[name]
            elif name in form.fields and name not in absent:
                yield self.setting(name, text)

    def setting(self, name: str, text: FieldText) -> Setting:
        """Return one field with its stored value, and with what the user has entered."""
        entries = self._entries
        stored = entries.stored[name]
        value = entries.entered.get(name, stored)
        widget = "lines" if name == "notes" else WIDGETS.get(type(self.form.fields[name]), "text")
        options = _options(self.form.fields[name], stored, value)
        field = Field(name, str(text.label), widget, value, options, hint=str(text.hint), stored=(stored,))
        before, after = (_text(field, one, str(text.unit)) for one in (stored, value))
        is_changed = name in entries.entered
        error = entries.errors.get(name, "")
        return Setting(
            replace(field, conflict=(before, after) if name in entries.conflicts else ()),
            before,
            initial=stored,
            entered=after if is_changed else None,
            unit=str(text.unit),
            caption=str(text.caption),
            reason=self._refusal(name),
            error=error,
            when=time_of_field(entries.form, name) if is_changed else "",
            part_of=str(text.part_of),
        )


def fixed_setting(name: str, text: str, why: str = "") -> Setting:
    """Return a setting that is only shown."""
    field = Field(name, str(FIELDS[name].label), "unread", hint=why)
    return Setting(field, text, part_of=str(FIELDS[name].part_of))


def _fixed(form: MachineSettingsForm) -> Iterator[tuple[str, str, str]]:
    """Yield the fields that this cluster cannot change, with their value and the reason."""
    vm = form.vm
    yield "firmware", str(FIRMWARE[vm.firmware]), ""
    if why := form.why_no_secure_boot:
        yield "secure_boot", str(SECURE_BOOT[vm.secure_boot]) if vm.secure_boot else "–", why
    if form.has_unread_services:
        yield "services", ", ".join(vm.monitored_services) or str(values.NOT_READ), ""
    if form.has_definition_file:
        yield "name", vm.name, _("Pacemaker cannot rename a resource.")
        why = _("The bridge or network decides about the VLAN. Adapters of Open vSwitch can have one of their own.")
        yield "new_vlan", "–", why


def _absent(form: MachineSettingsForm) -> Iterator[str]:
    if form.has_definition_file:
        yield from ("start_action", "stop_action")
    if form.vm.has_tpm or "has_tpm" not in form.fields:
        yield "tpm_confirmed"


def _options(field: forms.Field, stored: str, value: str) -> tuple[TargetOption, ...]:
    """Return the choices. Without the stored and the entered value among them, a browser would select another."""
    if not isinstance(field, forms.ChoiceField):
        return ()
    labels = {str(choice): str(label) for choice, label in cast("list[tuple[object, object]]", field.choices)}
    if isinstance(field, forms.MultipleChoiceField):
        return in_order([TargetOption(choice, label) for choice, label in labels.items()], value.split(","))
    labels |= {choice: choice or "–" for choice in (stored, value) if choice not in labels}
    return tuple(TargetOption(choice, label, selected=choice == value) for choice, label in labels.items())


def _text(field: Field, value: str, unit: str) -> str:
    labels = {option.value: option.label for option in field.options}
    if field.widget == "flag":
        return _("Yes") if value == "on" else _("No")
    if field.widget == "ordered":
        return ", ".join(labels.get(one, one) for one in value.split(","))
    return labels.get(value) or with_unit(value, unit)
