"""All corrections, in the order in which they are applied."""

from clustermgr.backends.pacemaker.libvirt.acting.repairs import (
    devices,
    firmware,
    live_migration,
    media,
    migration_timeout,
    permanent_block,
    ties,
    tpm,
    transport,
)
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Situation

# The last one is refused until all nodes have the new agent, which must not hold up the others.
PARTS = (ties, devices, firmware, tpm, media, transport, live_migration, migration_timeout, permanent_block)
CORRECTIONS = tuple(one for part in PARTS for one in part.CORRECTIONS)


def needed(situation: Situation) -> tuple[str, ...]:
    """Return the codes of the corrections that the machine needs."""
    return tuple(correction.code for correction in CORRECTIONS if correction.is_needed(situation))
