"""The labels and the values of shared settings in words. They are those of the dialog "Settings"."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import cache
from itertools import permutations
from zoneinfo import ZoneInfo

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.bulk.domain.wishes import How, Wish, cleared
from clusters.domain.commands.role_settings import POSSIBLE_OWNERS, ROLE_SETTINGS
from clusters.domain.commands.setting_values import Choice, Flag, Names, Nodes
from clusters.domain.text.name_lists import split_names
from clusters.presenters.person_zone import person_zone
from clusters.presenters.words import property_headings
from clusters.presenters.words.property_headings import Heading
from clusters.presenters.words.questions import question_label
from vms.domain.hardware import BootDevice
from vms.domain.setting_specs import BootOrder
from vms.domain.shared_settings import SHARED, SWITCH, VLAN
from vms.presenters.machine_settings import BY_NAME
from vms.words.settings import ADAPTERS, FIELDS, flag_text

NONE = "–"
OWN_LABELS = {
    SWITCH.name: FIELDS["new_adapter"].label,
    VLAN.name: FIELDS["new_vlan"].label,
    "failover_threshold": lazy("Maximum failures"),
}
"""For settings that the dialog names in another way for each adapter or kind of cluster."""
QUESTIONS = {"retry_period_s": "forgets_after_s"}
WISHES = {
    How.SET: lazy("%(setting)s → %(value)s"),
    How.INCREASE: lazy("%(setting)s +%(value)s"),
    How.DECREASE: lazy("%(setting)s −%(value)s"),
    How.ADD: lazy("%(setting)s: add %(value)s"),
    How.REMOVE: lazy("%(setting)s: remove %(value)s"),
    How.CLEAR: lazy("%(setting)s: remove all"),
}


def label(setting: str) -> str:
    if setting in BY_NAME:
        return str(BY_NAME[setting].label)
    if setting in property_headings.LABELS:
        return str(property_headings.LABELS[setting][0])
    return str(OWN_LABELS.get(setting) or question_label(QUESTIONS.get(setting, setting)))


def heading(setting: str) -> Heading:
    """Return the section of the dialog that has the setting."""
    if setting in ROLE_SETTINGS:
        return property_headings.HEADINGS[ROLE_SETTINGS[setting].actions[0]]
    return FIELDS[BY_NAME[setting].field].heading if setting in BY_NAME else ADAPTERS


def value_text(setting: str, text: str | None, nodes: Mapping[str, str]) -> str:
    """Return a value that a command contains. `nodes` are the names of all nodes by id."""
    kind = SHARED[setting].kind
    if text is None:
        return _("unknown")
    if text == cleared(kind):
        return NONE
    if isinstance(kind, Flag):
        return flag_text(text)
    if setting == POSSIBLE_OWNERS and nodes and set(split_names(text)) == nodes.keys():
        return _("All nodes")
    if isinstance(kind, Names) and not isinstance(kind, BootOrder):
        names = nodes if isinstance(kind, Nodes) else {}
        return ", ".join(names.get(name, name) for name in split_names(text))
    return BY_NAME[setting].show(text) if setting in BY_NAME else text


def choices(setting: str) -> dict[str, str]:
    """Return all values of a setting with their texts; nothing if people type the value."""
    kind = SHARED[setting].kind
    offered: Sequence[str] = ()
    if isinstance(kind, BootOrder):
        offered = [",".join(order) for order in permutations(BootDevice)]
    elif isinstance(kind, Flag | Choice):
        offered = kind.offered if isinstance(kind, Choice) else ("on", "off")
    return {value: value_text(setting, value, {}) for value in offered}


def wish_text(wish: Wish, nodes: Mapping[str, str]) -> str:
    """Return a wish such as "Memory +4 GB"."""
    if wish.how is How.REPLACE:
        old, new = old_and_new(wish, nodes)
        return _("%(setting)s: replace %(old)s with %(new)s") % {"setting": label(wish.setting), "old": old, "new": new}
    is_removal = wish.how is How.CLEAR and not isinstance(SHARED[wish.setting].kind, Names)
    value = NONE if wish.how is How.CLEAR else value_text(wish.setting, wish.text, nodes)
    return str(WISHES[How.SET if is_removal else wish.how]) % {"setting": label(wish.setting), "value": value}


def old_and_new(wish: Wish, nodes: Mapping[str, str]) -> list[str]:
    return [value_text(wish.setting, text, nodes) for text in wish.text.split("\n")]


def counted(kind: str, count: int) -> str:
    """Return the number with its objects."""
    if kind == "vm":
        return ngettext("%(count)s virtual machine", "%(count)s virtual machines", count) % {"count": count}
    return ngettext("%(count)s role", "%(count)s roles", count) % {"count": count}


def first_names(names: Sequence[str], shown: int = 3) -> str:
    """Return the first names, and how many others there are."""
    if len(names) <= shown + 1:
        return ", ".join(names)
    return _("%(names)s and %(count)s more") % {"names": ", ".join(names[:shown]), "count": len(names) - shown}


def local_time(at: datetime) -> datetime:
    """Return the time in the zone of the person. It is naive, because templates would change the zone."""
    return at.astimezone(ZoneInfo(person_zone() or "UTC")).replace(tzinfo=None)


def is_placeholder(text: str) -> bool:
    """Return whether the text is a word that the console's files have instead of a value, in any language."""
    return text.strip().casefold() in _placeholders()


@cache
def _placeholders() -> frozenset[str]:
    words = set[str]()
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            words |= {_("unknown").casefold(), _("unchanged").casefold()}
    return frozenset(words)
