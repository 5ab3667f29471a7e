"""How each command for virtual machines is carried out on a Windows cluster."""

from importlib import import_module

from clustermgr.backends.windows.acting.handlers import handlers_in

MODULES = (
    "answer_media",
    "checkpoints",
    "cloning.clones",
    "configuring",
    "membership",
    "cancelling",
    "creating",
    "deleting",
    "discarding",
    "evacuating",
    "migrating.live_migration",
    "moving_storage",
    "offline_action",
    "power.changes",
    "power.shutdown",
    "replicating",
    "migrating.quick_migration",
)  # fmt: skip
HANDLERS = handlers_in(*(import_module(f"{__name__}.{name}") for name in MODULES))
