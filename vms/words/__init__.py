"""The texts of virtual machines, in Microsoft's terms."""

from clusters.presenters.actions.current_values import KNOWN, READS, UNREAD
from clusters.presenters.words.actions import ACTIONS, CHOICES, OPERATIONS, QUESTIONS
from clusters.presenters.words.catalogue.eventlog import EVENTS
from clusters.presenters.words.comparison import PARTS
from clusters.presenters.words.events import CATEGORIES, LOGS, SOURCES
from clusters.presenters.words.fields import FIELDS, VALUES
from clusters.presenters.words.property_headings import HEADINGS
from clusters.presenters.words.sentences import catalogue_plus
from clusters.presenters.words.submenus import HINTS
from vms.words import (
    action_descriptions,
    actions,
    answer_files,
    backups,
    cloning,
    comparison,
    events,
    hardware,
    lifecycle_actions,
    lifecycle_sentences,
    loss_sentences,
    needs,
    repairs,
    replicas,
    sentences,
    settings,
)

TEXTS = (
    *catalogue_plus(
        lifecycle_sentences.SENTENCES, loss_sentences.SENTENCES, needs.SENTENCES, repairs.SENTENCES, sentences.SENTENCES
    ),
    *catalogue_plus(backups.SENTENCES),
    *cloning.TEXTS,
    *action_descriptions.TEXTS,
    ACTIONS.plus(actions.ACTIONS | lifecycle_actions.ACTIONS | repairs.ACTIONS),
    OPERATIONS.plus(actions.OPERATIONS | lifecycle_actions.OPERATIONS | repairs.OPERATIONS),
    QUESTIONS.plus(actions.QUESTIONS | lifecycle_actions.QUESTIONS),
    CHOICES.plus(actions.CHOICES),
    *replicas.TEXTS,
    *answer_files.TEXTS,
    HEADINGS.plus(settings.HEADINGS),
    HINTS.plus(actions.HINTS),
    KNOWN.plus(actions.KNOWN | lifecycle_actions.KNOWN),
    READS.plus(actions.READS | lifecycle_actions.READS),
    UNREAD.plus(actions.UNREAD),
    FIELDS.plus(hardware.FIELDS | settings.WORDS | events.FIELDS),
    VALUES.plus(actions.VALUES | hardware.VALUES),
    PARTS.plus(comparison.PARTS),
    EVENTS.plus(events.EVENTS),
    LOGS.plus(events.LOGS),
    SOURCES.plus(events.SOURCES),
    CATEGORIES.plus(events.CATEGORIES),
)
