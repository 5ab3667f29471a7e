"""The sentences for the messages of Windows clusters."""

from clustermgr.backends.windows.words import (
    acting,
    checks,
    endpoint,
    gaps,
    limits,
    machine_files,
    machine_settings,
    machines,
    migrations,
    moves,
    nodes,
    reading,
    refusals,
    roles,
    screens,
    state,
    updates,
    validation_report,
)
from clusters.presenters.words.sentences import catalogue_plus

TEXTS = catalogue_plus(
    acting.SENTENCES,
    checks.SENTENCES,
    endpoint.SENTENCES,
    gaps.SENTENCES,
    limits.SENTENCES,
    machine_files.SENTENCES,
    machine_settings.SENTENCES,
    machines.SENTENCES,
    migrations.SENTENCES,
    moves.SENTENCES,
    nodes.SENTENCES,
    reading.SENTENCES,
    refusals.SENTENCES,
    roles.SENTENCES,
    screens.SENTENCES,
    state.SENTENCES,
    updates.SENTENCES,
    validation_report.SENTENCES,
)
