"""The sentences of all message codes of `clusters`, in one file for each subject. Importing the package adds them.

An error says what happened, why, and what to do. A test finds codes without a sentence, and sentences without a code.
"""

from clusters.presenters.words.catalogue import (
    announced_stops,
    api,
    api_lists,
    api_tasks,
    consequences,
    endings,
    evidence,
    faults,
    forecasts,
    harm_gate,
    incidents,
    protections,
    refusals,
    roles,
    side_effects,
    updating,
    versions,
    watching,
)

__all__ = [
    "announced_stops",
    "api",
    "api_lists",
    "api_tasks",
    "consequences",
    "endings",
    "evidence",
    "faults",
    "forecasts",
    "harm_gate",
    "incidents",
    "protections",
    "refusals",
    "roles",
    "side_effects",
    "updating",
    "versions",
    "watching",
]
