"""Makes the form field of a setting from its spec, and the value that the field shows."""

from django import forms

from clusters.domain.commands.setting_values import Choice, Flag, Megabytes, Names, Number, ValueKind
from clusters.presenters.words.values import gigabytes
from vms.domain.setting_specs import BootOrder, Known
from vms.forms.fields import field_for
from vms.presenters.machine_settings import MachineSetting


def field_of(setting: MachineSetting) -> forms.Field:
    kind = setting.spec.kind
    match kind:
        case Flag():
            return forms.BooleanField(required=False)
        case Choice():
            choices = [(value, setting.show(value)) for value in kind.offered]
            return forms.ChoiceField(choices=choices, required=setting.spec.known is Known.ALWAYS)
        case Megabytes():
            return field_for(kind, required=not kind.may_be_zero)
        case Number():
            return field_for(kind, required=not kind.may_be_empty)
    return field_for(kind)


def initial_value(kind: ValueKind, text: str) -> object:
    """Return what the field shows for the text of a command."""
    match kind:
        case Flag():
            return text == "on"
        case Megabytes():
            return gigabytes(int(text))
        case BootOrder():
            return text.split(",")
        case Names():
            return text.replace(",", ", ")
    return text
