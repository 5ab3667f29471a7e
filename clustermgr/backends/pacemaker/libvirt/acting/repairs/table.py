"""All corrections, in the order in which they are applied."""

from clustermgr.backends.pacemaker.libvirt.acting.repairs import devices, firmware, media, ties, transport
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Situation

CORRECTIONS = tuple(one for part in (ties, devices, firmware, media, transport) for one in part.CORRECTIONS)


def needed(situation: Situation) -> tuple[str, ...]:
    """Return the codes of the corrections that the machine needs."""
    return tuple(correction.code for correction in CORRECTIONS if correction.is_needed(situation))
