"""The texts of a difference: what changed, and its two values."""

from collections.abc import Callable
from typing import Any

from django.utils.functional import Promise
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.log import field_text
from clusters.domain.state import State
from clusters.domain.times.comparison.differences import FieldDifference
from clusters.domain.times.comparison.fields import EXISTENCE, PROPERTY, Topic
from clusters.domain.values.file_shares import FileShare
from clusters.domain.values.registries import Registry
from clusters.presenters.words import questions, values
from clusters.presenters.words.fields import FIELDS, VALUES, field_word, value_word
from clusters.presenters.words.references import REFERENCES

TOPICS: dict[Topic, Promise] = {
    Topic.SETTINGS: lazy("Settings"), Topic.NODES: lazy("Nodes"), Topic.HARDWARE: lazy("Hardware"),
    Topic.OBJECTS: lazy("Added and removed"), Topic.STATES: pgettext_lazy("comparison", "States"),
    Topic.OWNERS: pgettext_lazy("comparison", "Owners"),
}  # fmt: skip
KINDS: dict[str, tuple[str, Promise]] = {
    "cluster": ("topology-ring-3", lazy("Cluster")), "node": ("server", lazy("Node")),
    "witness": ("scale", lazy("Witness")), "network": ("network", lazy("Network")),
    "interface": ("network", lazy("Network adapter")), "disk": ("database", lazy("Disk")),
    "pool": ("stack-2", lazy("Storage pool")), "role": ("box", lazy("Role")), "resource": ("box", lazy("Resource")),
    "virtual-disk": ("database", lazy("Virtual disk")), "physical-disk": ("database", lazy("Physical disk")),
    "set": ("affiliate", lazy("Set for start order")), "rule": ("affiliate", lazy("Affinity rule")),
}  # fmt: skip
"""Icon and name of each kind."""
LABELS: dict[str, Promise] = {
    "owner": lazy("Owner Node"), "state": lazy("Status"), "status": lazy("Status"), "memory_mb": lazy("Memory"),
    "memory_min_mb": lazy("Minimum memory"), "memory_max_mb": lazy("Maximum memory"), "capacity_mb": lazy("Size"),
    "speed_mbit": lazy("Speed"), "hardware": lazy("Hardware"), "site": lazy("Site"), "profile": lazy("Version"),
    "dynamic_quorum": values.DYNAMIC_QUORUM, "anti_affinity": lazy("Anti-affinity"),
    "apart_always": lazy("Enforced anti-affinity"), "failover_period_h": lazy("Period for failures (hours)"),
    "is_alive_ms": lazy("Thorough health check interval (ms)"), "startup_count": lazy("Roles that must start"),
}  # fmt: skip
"""Fields that have no name elsewhere, or one with a unit that the value has here."""
QUESTIONS = {"AutoBalancerMode": "balancer_mode", "AutoBalancerLevel": "balancer_level"}
"""Properties of the cluster that dialogs name otherwise."""
WHEN_EMPTY: dict[str, Promise] = {
    "possible_owners": lazy("All nodes"), "preferred_owners": lazy("any node"), "failover_threshold": lazy("Default"),
    "startup_count": lazy("All"),
}  # fmt: skip
AMOUNTS = ("memory_mb", "memory_min_mb", "memory_max_mb", "capacity_mb")
CHOICES = ("assigned_vote", "rule_type", "strength", *QUESTIONS.values())

PARTS: Registry[type, Callable[[Any, Wording], str]] = Registry(
    {FileShare: lambda share, wording: f"{share.name} ({share.path})"}
)
"""By class: the text of a part in a list. `vms` adds its own."""


class Wording:
    """Writes differences between two states. The later state names objects; the earlier one those that were removed."""

    def __init__(self, *states: State) -> None:
        self._states = states[::-1]
        self._labels: dict[str, str] = {}
        self._values: dict[tuple[str, str, Any, Any], tuple[str, str]] = {}

    def name(self, kind: str, identity: str) -> str:
        """Return the name of an object, or else its id."""
        item = self._item(Key(kind, identity))
        return item.name if item else identity

    def icon(self, subject: Key) -> str:
        """Return the icon of an object."""
        item = self._item(subject)
        if isinstance(item, Role):
            return values.ROLE_ICONS.get(item.type, "box")
        return KINDS.get(subject.kind, KINDS["role"])[0]

    def what(self, difference: FieldDifference) -> str:
        """Return the name of the field, with that of the part if the object has several."""
        item = difference.item
        field = difference.field
        is_part = item.kind in KINDS and difference.subject.kind != item.kind and field != "possible_owners"
        if field == EXISTENCE:
            kind = str(KINDS.get(item.kind, KINDS["role"])[1])
            kind = values.word(values.ROLE_TYPES, item.type) if isinstance(item, Role) else kind
            return f"{kind}: {item.name}" if is_part else kind
        if field not in self._labels:
            self._labels[field] = _label(field)
        return f"{self._labels[field]} ({item.name})" if is_part else self._labels[field]

    def texts(self, difference: FieldDifference) -> tuple[str, str]:
        """Return the texts of the earlier and the later value. Thousands of differences have the same."""
        case = difference.item.kind, difference.field, difference.before, difference.after
        if case not in self._values:
            self._values[case] = self._pair(*case)
        return self._values[case]

    def _pair(self, kind: str, field: str, before: Any, after: Any) -> tuple[str, str]:
        if field == EXISTENCE:
            return ("–", _("Added")) if after else (_("Existed"), _("Removed"))
        texts = self._value(kind, field, before), self._value(kind, field, after)
        if texts[0] == texts[1] and field in AMOUNTS:
            return _("%(figure)s MB") % {"figure": before}, _("%(figure)s MB") % {"figure": after}
        return texts

    def _value(self, kind: str, field: str, value: Any) -> str:
        field = QUESTIONS.get(field.removeprefix(PROPERTY), field)
        if field in WHEN_EMPTY and (value is None or (value == () and field != "possible_owners")):
            return capfirst(str(WHEN_EMPTY[field])) or ""
        if value is None or value in ("", ()):
            return "–"
        if field in REFERENCES:
            ids = value if isinstance(value, tuple) else (value,)
            return ", ".join(self.name(REFERENCES[field], identity) for identity in ids)
        if isinstance(value, tuple):
            return ", ".join(self._part(kind, part) for part in value)
        return _single(kind, field, value)

    def _part(self, kind: str, part: Any) -> str:
        if isinstance(part, tuple):  # a setting that waits for the next start
            return f"{field_word(part[0])}: {value_word(kind, *part)}"
        return PARTS[type(part)](part, self) if type(part) in PARTS else str(part)

    def _item(self, key: Key) -> Any:
        for state in self._states:
            if item := state.kinds.get(key.kind, {}).get(key):
                return item
        return None


def _label(field: str) -> str:
    if field.startswith(PROPERTY):
        name = field.removeprefix(PROPERTY)
        return questions.question_label(QUESTIONS[name]) if name in QUESTIONS else name
    return capfirst(str(LABELS.get(field) or FIELDS.get(field) or questions.question_label(field))) or ""


def _single(kind: str, field: str, value: Any) -> str:
    if field in AMOUNTS:
        return values.size(value) if field == "capacity_mb" else values.exact_size(value)
    if field == "speed_mbit":
        return values.speed(value) if value else _("unknown")
    if field in CHOICES:
        return questions.choice_label(field, str(value))
    if isinstance(value, bool) or (kind, field) in VALUES:
        return value_word(kind, field, field_text(value))
    return str(value)
