"""The texts of virtual machines, in Microsoft's terms."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.actions.current_values import KNOWN, PROPOSALS, READS, UNREAD
from clusters.presenters.words.action_texts import OperationText
from clusters.presenters.words.actions import ACTIONS, OTHER_OPERATIONS
from clusters.presenters.words.catalogue.eventlog import EVENTS
from clusters.presenters.words.comparison import PARTS
from clusters.presenters.words.events import CATEGORIES, LOGS, SOURCES
from clusters.presenters.words.fields import FIELDS, VALUES
from clusters.presenters.words.property_headings import HEADINGS
from clusters.presenters.words.questions import CHOICES, QUESTIONS
from clusters.presenters.words.sentences import register_sentences
from vms.words import (
    actions,
    answer_files,
    backups,
    causes,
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
    restarts,
    sentences,
    settings,
)

TEXTS = (
    *register_sentences(
        lifecycle_sentences.SENTENCES, loss_sentences.SENTENCES, needs.SENTENCES, repairs.SENTENCES, sentences.SENTENCES
    ),
    *register_sentences(backups.SENTENCES, answer_files.SENTENCES, restarts.SENTENCES, causes.SENTENCES),
    *cloning.TEXTS,
    ACTIONS.register(of_actions.TEXTS),
    OTHER_OPERATIONS.register({"open-screen": OperationText(lazy("Connect to the screen"))}),
    QUESTIONS.register(actions.QUESTIONS | lifecycle_actions.QUESTIONS),
    CHOICES.register(actions.CHOICES | lifecycle_actions.CHOICES),
    *replicas.TEXTS,
    HEADINGS.register(settings.HEADINGS),
    KNOWN.register(actions.KNOWN | lifecycle_actions.KNOWN),
    READS.register(actions.READS | lifecycle_actions.READS),
    PROPOSALS.register(lifecycle_actions.PROPOSALS),
    UNREAD.register(actions.UNREAD),
    FIELDS.register(hardware.FIELDS | settings.WORDS | events.FIELDS),
    VALUES.register(actions.VALUES | hardware.VALUES),
    PARTS.register(comparison.PARTS),
    EVENTS.register(events.EVENTS),
    LOGS.register(events.LOGS),
    SOURCES.register(events.SOURCES),
    CATEGORIES.register(events.CATEGORIES),
)
