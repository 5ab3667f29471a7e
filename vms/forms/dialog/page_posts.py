"""Reads what is posted to the released URL `…/settings/<key>`.

Its form has the fields of the dialog. It omits check boxes that are not selected, and sends the values that it showed
as commands contain them, such as memory in MB.
"""

from contextlib import suppress

from django import forms
from django.core.exceptions import ValidationError
from django.http import QueryDict

from clusters.domain.text.amounts import amount
from clusters.presenters.actions.conflicts import SEEN
from clusters.presenters.properties.edits import WITH_OWN_FIELDS
from vms.forms.dialog.entries import NEVER_EMPTY, field_text
from vms.forms.fields import GigabytesField
from vms.forms.settings import SWITCH, VLAN, MachineSettingsForm, initial_values
from vms.presenters.machine_settings import SETTINGS

RELEASED_SETTINGS = frozenset(
    "name memory minimum maximum cpus dvd boot protected_network monitor_heartbeat monitor_applications services "
    "priority offline_action start_action stop_action secure_boot tags notes".split()
)
"""Never add to these. A program that omits a later setting does not know it, and must not reset it."""


def as_from_dialog(shown: MachineSettingsForm, posted: QueryDict) -> QueryDict:
    """Return the same entries as the dialog would post them."""
    seen = initial_values(_seen_settings(shown, posted))
    options = shown.hyperv.option_fields if shown.hyperv else ()
    later = {setting.field for setting in SETTINGS} - RELEASED_SETTINGS
    converted = QueryDict(mutable=True)
    converted[WITH_OWN_FIELDS] = "on"
    for name, field in shown.fields.items():
        if name in (*options, *later) and SEEN + name not in posted:
            continue  # that form did not have it
        if name.startswith(NEVER_EMPTY) and not posted.get(name):
            continue
        if name in ("minimum", "maximum") and not posted.get("dynamic"):
            continue  # that form ignores them for static memory
        text = field_text(field, seen.get(name, shown[name].initial))
        if name in options or name.startswith((SWITCH, VLAN)):
            text = posted.get(SEEN + name, text)
        converted[SEEN + name] = "" if name.startswith(VLAN) and text == "0" else text
        if isinstance(field, forms.BooleanField):
            converted[name] = field_text(field, field.to_python(posted.get(name)))
        elif name in posted or field.required:
            converted.setlist(name, posted.getlist(name, [""]))
        if isinstance(field, GigabytesField) and name in posted:
            with suppress(ValidationError):  # "1536 MB" is no change of "1.5"
                if field.to_python(posted[name]) == field.to_python(text):
                    converted[name] = text
    return converted


def _seen_settings(shown: MachineSettingsForm, posted: QueryDict) -> dict[str, str]:
    """Return the values that the form showed, or the stored one for what is not a value of its setting."""
    seen = dict(shown.stored)
    for setting in SETTINGS:
        text = posted.get(SEEN + setting.field, seen[setting.field])
        with suppress(ValueError):
            setting.show(text)
            seen[setting.field] = str(amount(text)) if setting.name.endswith("_mb") else text
    return seen
