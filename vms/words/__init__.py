"""The texts of virtual machines, in Microsoft's terms."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.actions.current_values import KNOWN, READS, UNREAD
from clusters.presenters.words.action_texts import OperationText
from clusters.presenters.words.actions import ACTIONS, OTHER_OPERATIONS
from clusters.presenters.words.catalogue.eventlog import EVENTS
from clusters.presenters.words.comparison import PARTS
from clusters.presenters.words.events import CATEGORIES, LOGS, SOURCES
from clusters.presenters.words.fields import FIELDS, VALUES
from clusters.presenters.words.property_headings import HEADINGS
from clusters.presenters.words.questions import CHOICES, QUESTIONS
from clusters.presenters.words.sentences import catalogue_plus
from vms.words import (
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
    of_actions,
    repairs,
    replicas,
    sentences,
    settings,
)

TEXTS = (
    *catalogue_plus(
        lifecycle_sentences.SENTENCES, loss_sentences.SENTENCES, needs.SENTENCES, repairs.SENTENCES, sentences.SENTENCES
    ),
    *catalogue_plus(backups.SENTENCES, answer_files.SENTENCES),
    *cloning.TEXTS,
    ACTIONS.plus(of_actions.TEXTS),
    OTHER_OPERATIONS.plus({"open-screen": OperationText(lazy("Connect to the screen"))}),
    QUESTIONS.plus(actions.QUESTIONS | lifecycle_actions.QUESTIONS),
    CHOICES.plus(actions.CHOICES),
    *replicas.TEXTS,
    HEADINGS.plus(settings.HEADINGS),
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
