"""One row of texts for each action. Each module has the name of the one in `vms/domain/actions`."""

from vms.words.of_actions import checkpoints, cloning, membership, moves, power, replication, settings, storage

MODULES = (checkpoints, cloning, membership, moves, power, replication, settings, storage)
TEXTS = {name: text for module in MODULES for name, text in module.TEXTS.items()}
