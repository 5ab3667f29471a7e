"""How each command is carried out on a Windows cluster. Those for virtual machines are in `hyperv`."""

from importlib import import_module

from clustermgr.backends.windows.acting.handlers import handlers_in

MODULES = (
    "role_moves",
    "affinity_rules",
    "dependencies",
    "disk_assignment",
    "disk_membership",
    "disk_modes",
    "disk_moves",
    "new_resources",
    "new_roles",
    "resource_states",
    "role_removal",
    "role_settings",
    "shares",
    "start_sets",
    "cluster_settings",
    "nodes.drains",
    "nodes.evictions",
    "nodes.failbacks",
    "networks",
    "nodes.settings",
    "nodes.shutdowns",
    "nodes.starts",
    "nodes.stops",
    "nodes.storage_maintenance",
    "nodes.updates",
    "updating",
    "validation_report",
    "witnesses",
    "role_states",
)  # fmt: skip
HANDLERS = handlers_in(*(import_module(f"{__name__}.{name}") for name in MODULES))
