"""The sentences of all message codes of `clusters`, in one file for each subject.

An error says what happened, why, and what to do. A test finds codes without a sentence, and sentences without a code.
"""

from clusters.presenters.words.catalogue import (
    announced_stops,
    api,
    api_lists,
    api_tasks,
    backups,
    consequences,
    endings,
    evidence,
    faults,
    forecasts,
    harm_gate,
    incidents,
    pools,
    protections,
    refusals,
    roles,
    side_effects,
    updating,
    verdicts,
    versions,
    watching,
)
from clusters.presenters.words.sentences import register_sentences

TEXTS = register_sentences(
    announced_stops.SENTENCES,
    api.SENTENCES,
    api_lists.SENTENCES,
    api_tasks.SENTENCES,
    backups.SENTENCES,
    consequences.SENTENCES,
    endings.SENTENCES,
    evidence.SENTENCES,
    faults.SENTENCES,
    forecasts.SENTENCES,
    harm_gate.SENTENCES,
    incidents.SENTENCES,
    pools.SENTENCES,
    protections.SENTENCES,
    refusals.SENTENCES,
    roles.SENTENCES,
    side_effects.SENTENCES,
    updating.SENTENCES,
    verdicts.SENTENCES,
    versions.SENTENCES,
    watching.SENTENCES,
)
