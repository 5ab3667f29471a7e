"""Finds the fields that the user has changed.

The dialog sends the text that each field had when it was opened. A field that still has this text is never part of
the command, so that two people can change different settings of a machine at the same time.
"""

from collections.abc import Iterable, Mapping
from functools import cached_property

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext as _

from clusters.presenters.actions.conflicts import CHOSEN, SEEN, STORED
from vms.forms.hyperv_options import MAC, SERVICE
from vms.forms.settings import DETACH, DISK_SIZE, SWITCH, UNPLUG, VLAN, MachineSettingsForm, plain_lines

NEVER_EMPTY = ("name", "start_delay_s", DISK_SIZE)
"""Beginnings of the fields that the form would leave as they are if they were emptied."""


class Entries:
    """The texts of the fields by name: all `stored` ones, and the changed ones as they were `entered`."""

    def __init__(self, shown: MachineSettingsForm, posted: QueryDict, omitted: Iterable[str]) -> None:
        self.shown = shown
        self.stored = {name: field_text(field, shown[name].initial) for name, field in shown.fields.items()}
        self.entered = changed_texts(posted, self.stored.keys() - omitted)
        self.conflicts = {
            name for name, text in self.entered.items() if self.stored[name] not in (text, _plain(posted[SEEN + name]))
        }

    @cached_property
    def form(self) -> MachineSettingsForm:
        """The form with these changes."""
        entered = {name: self._value(name, text) for name, text in self.entered.items()}
        return self.shown.with_entries(entered)

    @cached_property
    def errors(self) -> Mapping[str, str]:
        if not self.entered:
            return {}
        emptied = (name for name, text in self.entered.items() if not text and name.startswith(NEVER_EMPTY))
        required = dict.fromkeys(emptied, str(forms.Field.default_error_messages["required"]))
        return required | self._without_effect() | {name: str(errors[0]) for name, errors in self.form.errors.items()}

    def _without_effect(self) -> dict[str, str]:
        if "dynamic" in self.entered or self.stored["dynamic"] == "on":
            return {}
        limits = self.entered.keys() & {"minimum", "maximum"}
        return dict.fromkeys(sorted(limits), _("Switch on dynamic memory, or undo this change."))

    def _value(self, name: str, text: str) -> object:
        if isinstance(self.shown.fields[name], forms.BooleanField):
            return text == "on"
        return text.split(",") if name == "boot" else text


def changed_texts(posted: QueryDict, names: Iterable[str]) -> dict[str, str]:
    """Return those of these fields that differ from what the dialog showed."""
    sent = (name for name in names if name in posted and SEEN + name in posted and posted.get(CHOSEN + name) != STORED)
    texts = {name: ",".join(posted.getlist(name)) if name == "boot" else _plain(posted[name]) for name in sent}
    return {name: text for name, text in texts.items() if text != _plain(posted[SEEN + name])}


def changed_device_fields(posted: QueryDict) -> set[str]:
    """Return the changed fields of disks, adapters and integration services, whether or not these still exist."""
    beginnings = DISK_SIZE, DETACH, SWITCH, UNPLUG, VLAN, MAC, SERVICE
    return set(changed_texts(posted, (name for name in posted if name.startswith(beginnings))))


def field_text(field: forms.Field, value: object) -> str:
    """Return an initial value as a browser sends it."""
    if isinstance(field, forms.BooleanField):
        return "on" if value else "off"
    if isinstance(value, list):
        return ",".join(value)
    return "" if value is None else _plain(value)


def _plain(text: object) -> str:
    return plain_lines(text).replace("\r", "\n").strip()
