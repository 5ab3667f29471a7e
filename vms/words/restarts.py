"""Sentences about restarts of virtual machines."""

import json

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences
from vms.words.settings import FIELDS, SettingText

_BY_CODE = {
    "restart-never-turns-off": lazy("If the guest does not shut down, the virtual machine keeps running."),
    "restart-applies-settings": lazy("%(name)s gets its pending settings. %(changes)s."),
    "restart-could-not-start": lazy("The virtual machine might not start again. %(why)s"),
    "pending-memory-does-not-fit": lazy("%(node)s has too little free memory for its pending settings."),
    "restarts-lack-room-together": lazy(
        "With their pending memory, these virtual machines could not all start again. Select fewer."
    ),
    "waiting-role-takes-memory": lazy(
        "%(name)s waits for memory, and could take it during the restart. Make room for that role first."
    ),
    "restarts-free-memory-together": lazy(
        "%(name)s waits for memory, and could take that of these virtual machines during the restart. Select fewer."
    ),
    # Only in the stored operations of earlier versions.
    "settings-still-pending": lazy("The settings are still pending, because the node has too little free memory."),
    "no-memory-to-start": lazy("The node has too little free memory to start the virtual machine."),
    "restart-needs-rights": lazy("A restart also needs the rights to shut down and to start."),
}


def _changes(pending: str) -> str:
    """Name the settings as the dialog Settings does."""
    texts = {text.name or field: text for field, text in FIELDS.items() if isinstance(text, SettingText)}
    shown = []
    for name, value in json.loads(pending):
        text = texts.get(name)
        shown.append(f"{text.label}: {text.show(value)}" if text else f"{name}: {value}")
    return "; ".join(shown)


SENTENCES = Sentences(_BY_CODE, {("restart-applies-settings", "changes"): _changes})
