"""The entries of the audit log as rows of its page and as lines of a CSV file."""

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from django.utils.translation import gettext_lazy as lazy

from clustermgr.auditlog.words import event_label, way_label
from clusters.domain.audit.entry import AuditRecord, Detail, time_text
from clusters.domain.audit.events import ALARMING

COLUMNS = ("number", "at", "event", "person", "way", "token", "address", "cluster", "subject", "details", "seal")
LABELS = {
    "before": lazy("Before"),
    "after": lazy("After"),
    "added": lazy("Added"),
    "removed": lazy("Removed"),
    "replaced": lazy("Replaced"),
    "action": lazy("Action"),
    "actions": lazy("Action"),
    "chosen": lazy("Chosen action"),
    "result": lazy("Result"),
    "offline_action": lazy("Offline action"),
    "cause": lazy("Cause"),
    "reason": lazy("Reason"),
    "settings": lazy("Settings"),
    "values": lazy("Values"),
    "objects": lazy("Objects"),
    "names": lazy("Names"),
    "nodes": lazy("Nodes"),
}
"""The details that a row shows in this order. The others open on request."""
OBJECTS = ("role", "node", "resource", "disk", "network", "rule", "start_set")
SUMMARY = ("object", "change", "list", "method", "second_factor", "decision", "count", "belongs_to")


@dataclass(frozen=True, slots=True)
class Row:
    """`summary` says in a few words what was done with the subject."""

    entry: AuditRecord
    event: str
    way: str
    is_alarming: bool
    summary: str
    facts: tuple[tuple[str, str], ...]
    more: tuple[tuple[str, str], ...]


def present_entry(entry: AuditRecord) -> Row:
    """Return the row. Details stay as they were stored, so that the search finds what the page shows."""
    details = entry.details if isinstance(entry.details, dict) else {"details": str(entry.details)}
    summary = " · ".join(_text(details[name]) for name in SUMMARY if name in details)
    shown = [name for name in LABELS if name in details and not (name == "values" and _has_words(details))]
    facts = tuple((str(LABELS[name]), _text(details[name])) for name in shown)
    others = sorted(details.keys() - {*SUMMARY, *shown})
    more = (("at", time_text(entry.at)), *((name.replace("_", " "), _text(details[name])) for name in others))
    return Row(entry, event_label(entry.event), way_label(entry.way), entry.event in ALARMING, summary, facts, more)


def _has_words(details: Mapping[str, Detail]) -> bool:
    """Return whether other parts of the entry say what its values say for programs. The subject names the object."""
    values = details["values"]
    # A condition that is not set has no words.
    stated = [value for value in values if not value.endswith(": false")] if isinstance(values, list) else []
    is_object = len(stated) == 1 and stated[0].partition(":")[0] in OBJECTS
    return "settings" in details or "chosen" in details or is_object


def audit_lines(entries: Iterable[AuditRecord]) -> Iterator[list[str]]:
    """Yield the headings and the entries. Both are the same in all languages, because programs read them."""
    yield list(COLUMNS)
    for entry in entries:
        texts = {
            "number": str(entry.number or ""),
            "at": time_text(entry.at),
            "details": json.dumps(entry.details, ensure_ascii=False),
        }
        yield [texts[name] if name in texts else getattr(entry, name) for name in COLUMNS]


def _text(value: Detail) -> str:
    if isinstance(value, list):
        return "; ".join(map(str, value)) or "–"
    if isinstance(value, bool):
        return "yes" if value else "no"
    return "–" if value in (None, "") else str(value)
