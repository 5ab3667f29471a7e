"""All verbs for clusters."""

from clustermgr.backends.simulator.scenario import command_verbs, pool_verbs, role_verbs, setup_verbs, usage
from clustermgr.backends.simulator.scenario.forms import OWNERS, Form
from clustermgr.backends.simulator.scenario.observed import hardware_layouts as hardware
from clustermgr.backends.simulator.scenario.observed import pool_layouts
from clustermgr.backends.simulator.scenario.observed import role_layouts as roles
from clustermgr.backends.simulator.scenario.vocabulary import SetUpRows, Vocabulary
from clusters.domain.commands import COMMANDS

SETUP: SetUpRows = {
    "node": (Form(("memory", "host_memory", "cpus", "hardware", "processor", "site", "vote")), setup_verbs.node),
    "disk": (Form(("size",)), setup_verbs.disk),
    "unclustered-disk": (Form(("size",)), setup_verbs.unclustered_disk),
    "pool": (Form(("drives", "cache", "size"), max_words=1), pool_verbs.pool),
    "csv": (Form(("on", "size", "layout"), objects={"on": "node"}), setup_verbs.csv),
    "network": (Form(("use", "speed", "migration")), setup_verbs.network),
    "role": (
        Form(("on", "type", "disk", "online", *setup_verbs.POLICIES), max_words=1, objects={"on": "node", **OWNERS}),
        setup_verbs.role,
    ),
    "set-of": (
        Form((*command_verbs.START_SET, "count"), max_words=1, objects={"members": "role", "after": "set"}),
        setup_verbs.start_set,
    ),
}

LAYOUTS = (
    hardware.NETWORK, hardware.NODE, hardware.CSV, hardware.DISK, hardware.UNCLUSTERED_DISK, *pool_layouts.LAYOUTS,
    hardware.WITNESS, hardware.FAULT, roles.RULE, roles.START_SET, roles.ROLE,
)  # fmt: skip

CLUSTER = Vocabulary.of(
    SETUP,
    {**usage.rows(COMMANDS), **command_verbs.COMMANDS, **role_verbs.COMMANDS},
    {**command_verbs.TARGETS, **role_verbs.TARGETS},
    LAYOUTS,
)
