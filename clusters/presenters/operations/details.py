"""Tabs of an operation and of a cluster event."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC

from django.db.models import QuerySet
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import codec
from clusters.domain.values.legible import legible
from clusters.domain.values.registries import Registry
from clusters.models import LogEntry, Operation, Transition
from clusters.presenters.current_state import state_of
from clusters.presenters.details.details import TabSpec, TabSubject, register_tabs
from clusters.presenters.details.tables import FACTS, table_tab
from clusters.presenters.lists.definition import Cell, Column
from clusters.presenters.lists.facts import Fact, Facts, Note
from clusters.presenters.operations.description import describe, with_moves
from clusters.presenters.operations.pane import present_op
from clusters.presenters.past_records import happened
from clusters.presenters.words import events, states
from clusters.presenters.words.fields import field_word, value_word
from clusters.presenters.words.names import Names
from clusters.presenters.words.references import field_with_names
from clusters.presenters.words.sentences import original_message, sentence

Remedy = tuple[str, str]
"""URL and label of an action."""

REMEDIES: Registry[str, Callable[[str, codec.Json], Remedy]] = Registry()
"""By command name: what else helps after a failure, from the cluster's slug and the stored command."""


def operation_facts(subject: TabSubject) -> Facts:
    """Return who requested the operation, when and why, and its result."""
    operation: Operation = subject.item
    op = present_op(operation, subject.names, subject.slug)
    left = [
        Fact(_("Requested by"), op.who),
        Fact(_("Requested"), at=operation.requested_at, show="wall", slug=subject.slug),
    ]
    if operation.ended_at:
        left.append(Fact(_("Ended"), at=operation.ended_at, show="wall", slug=subject.slug))
    right = [Fact(_("Why"), operation.reason or "–"), Fact(_("Object"), op.subject, op.href)]
    own = Operation.objects.filter(cluster=subject.cluster, pk=operation.pk)
    # At an earlier moment, an open operation has not reached its node yet.
    moved = with_moves(own).first() if operation.ended_at else None
    if lines := describe(moved or operation, state_of(subject.cluster), subject.names).lines:
        right.append(Fact(_("Details"), "\n".join(lines), long=True, has_lines=True))
    tone = {"failed": "crit", "lost": "warn", "unknown": "warn", "refused": "warn"}.get(operation.status, "")
    text = sentence(operation.message, subject.names)
    remedy = REMEDIES.get(operation.action) if tone and operation.status != "refused" else None
    href, label = remedy(subject.slug, operation.command) if remedy else ("", "")
    notes = (Note(op.mark.word, text, tone, href, label),) if text else ()
    if original := original_message(operation.message):
        right.insert(0, Fact(_("Original message"), original, long=True, has_lines=True))
    return Facts((tuple(left), tuple(right)), notes)


def _changes(subject: TabSubject) -> QuerySet[Transition]:
    return Transition.objects.filter(
        happened(subject.cluster), cluster=subject.cluster, operation=subject.item
    ).order_by("-at", "-id")[:100]


def _before_and_after(change: Transition, names: Names) -> str:
    texts = (value_word(change.kind, change.what, value) for value in (change.before, change.after))
    return " → ".join(field_with_names(change.what, text, names) for text in texts)


def _figure(subject: TabSubject, name: str, value: str) -> Fact:
    if name == "text":  # the message of Windows
        return Fact(capfirst(field_word(name)), legible(" ".join(value.split())), long=True)
    return Fact(capfirst(field_word(name)), events.parameter_text(name, value, subject.names))


@dataclass(frozen=True, slots=True)
class EventDetails:
    """The content of `clusters/details/_event.html`. `text` is what *Copy* copies."""

    facts: Facts
    text: str


def event_details(subject: TabSubject) -> EventDetails:
    """Return the facts of an event, and the same as a text for mails and tickets."""
    entry: LogEntry = subject.item
    lines = (
        (_("Cluster"), subject.cluster.name),
        (_("Level"), states.mark(states.LEVEL, entry.level).word),
        (_("Date and Time"), f"{entry.at.astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC"),
        (_("Event ID"), str(entry.code)),
        (_("Node"), subject.names.get(entry.node, entry.node) or "–"),
        (_("Task Category"), events.category_name(entry.code)),
        (_("Source"), events.source_name(entry.code)),
        (_("Description"), events.event_text(entry, subject.names)),
    )
    return EventDetails(event_facts(subject), "\n".join(f"{label}: {text}" for label, text in lines))


def event_facts(subject: TabSubject) -> Facts:
    """Return the description of the event and its parameters."""
    entry: LogEntry = subject.item
    params = entry.params if isinstance(entry.params, dict) else dict(entry.params)
    mark = states.mark(states.LEVEL, entry.level)
    tone = {"warn": "warn", "crit": "crit"}.get(mark.tone, "")
    return Facts(
        (
            (
                Fact(_("Event ID"), str(entry.code), hint=events.entry_name(entry)),
                Fact(_("When"), at=entry.at, slug=subject.slug),
                Fact(_("Node"), subject.names.get(entry.node, entry.node) or "–"),
                Fact(_("Task Category"), events.category_name(entry.code)),
                Fact(_("Source"), events.source_name(entry.code)),
            ),
            tuple(_figure(subject, name, str(value)) for name, value in sorted(params.items())),
        ),
        (Note(mark.word, events.event_text(entry, subject.names), tone),),
    )


TABS = (
    register_tabs(
        "operation",
        TabSpec("summary", lazy("Summary"), FACTS, operation_facts),
        table_tab(
            "effects",
            lazy("Changes"),
            _changes,
            Column("at", lazy("When"), lambda change, names: Cell(at=change.at)),
            Column("object", lazy("Object"), lambda change, names: names.get(change.key, change.key), css="name"),
            Column("property", lazy("Property"), lambda change, names: field_word(change.what)),
            Column("values", lazy("From → to"), _before_and_after),
            empty=lazy("No changes recorded yet."),
        ),
    ),
    register_tabs("event", TabSpec("summary", lazy("General"), "clusters/details/_event.html", event_details)),
)
