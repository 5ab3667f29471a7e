"""One row of texts for each action. Each module has the name of the one in `clusters/domain/actions`."""

from clusters.presenters.words.of_actions import (
    cluster,
    cluster_identity,
    disks,
    faults,
    networks,
    nodes,
    placement,
    reports,
    role_configuration,
    roles,
    start_sets,
    storage,
    updating,
    upkeep,
)

MODULES = (
    cluster,
    cluster_identity,
    disks,
    faults,
    networks,
    nodes,
    placement,
    reports,
    role_configuration,
    roles,
    start_sets,
    storage,
    updating,
    upkeep,
)
TEXTS = {name: text for module in MODULES for name, text in module.TEXTS.items()}
