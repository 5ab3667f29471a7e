"""The texts of patching, validation and logs."""

from clustermgr.maintenance.words import (
    logs,
    patching,
    schedules,
    validation,
    validation_of_machines,
    validation_of_roles,
    validation_of_windows,
)
from clusters.presenters.words.sentences import register_sentences

TEXTS = register_sentences(
    logs.SENTENCES,
    patching.SENTENCES,
    schedules.SENTENCES,
    validation.SENTENCES,
    validation_of_machines.SENTENCES,
    validation_of_roles.SENTENCES,
    validation_of_windows.SENTENCES,
)
