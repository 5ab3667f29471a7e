"""The sentences of all message codes of `clusters`, in one file for each subject. Importing the package adds them.

An error says what happened, why, and what to do. A test finds codes without a sentence, and sentences without a code.
"""

from clustermgr.alerts import words as alerts
from clustermgr.approvals.words import sentences as approvals
from clustermgr.backends.pacemaker.words import causes, switching
from clustermgr.backends.pacemaker.words import cluster as pacemaker
from clustermgr.backends.pacemaker.words import drains as pacemaker_drains
from clustermgr.backends.pacemaker.words import placement_reasons as reasons
from clustermgr.backends.windows.words import acting as windows_acting
from clustermgr.backends.windows.words import checks as windows_checks
from clustermgr.backends.windows.words import endpoint
from clustermgr.backends.windows.words import limits as windows_limits
from clustermgr.backends.windows.words import moves as windows_moves
from clustermgr.backends.windows.words import nodes as windows_nodes
from clustermgr.backends.windows.words import reading as windows
from clustermgr.backends.windows.words import refusals as windows_refusals
from clustermgr.backends.windows.words import roles as windows_roles
from clustermgr.backends.windows.words import state as windows_state
from clustermgr.backends.windows.words import updates as windows_updates
from clustermgr.backends.windows.words import validation_report as windows_report
from clustermgr.connections.words import connection_tests as reaching
from clustermgr.connections.words import self_test
from clustermgr.maintenance.words import logs, patching, validation, validation_of_roles, validation_of_windows
from clustermgr.rehearsals.words import copy_differences, copy_refusals
from clustermgr.rehearsals.words import refusals as drills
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
    "alerts",
    "announced_stops",
    "api",
    "api_lists",
    "api_tasks",
    "approvals",
    "causes",
    "consequences",
    "copy_differences",
    "copy_refusals",
    "drills",
    "endings",
    "endpoint",
    "evidence",
    "faults",
    "forecasts",
    "harm_gate",
    "incidents",
    "logs",
    "pacemaker",
    "pacemaker_drains",
    "patching",
    "protections",
    "reaching",
    "reasons",
    "refusals",
    "roles",
    "self_test",
    "side_effects",
    "switching",
    "updating",
    "validation",
    "validation_of_roles",
    "validation_of_windows",
    "versions",
    "watching",
    "windows",
    "windows_acting",
    "windows_checks",
    "windows_limits",
    "windows_moves",
    "windows_nodes",
    "windows_refusals",
    "windows_report",
    "windows_roles",
    "windows_state",
    "windows_updates",
]
