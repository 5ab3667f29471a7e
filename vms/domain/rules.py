"""Adds what virtual machines need to the rules of the cluster."""

from functools import cache

from clusters.domain.editing import disk_changes
from clusters.domain.incidents import interruptions
from clusters.domain.placement import choice as placement
from clusters.domain.requests import announced_stops
from clusters.domain.versions import features as versions
from vms.domain.hosted_machines import hosted_machines
from vms.domain.versions import RULES
from vms.domain.volumes import needed_volumes, users_of, volume_of


@cache
def add_rules() -> None:
    """Add them once, however often this is called. A program without Django calls it itself."""
    versions.register(RULES)
    interruptions.VOLUMES.append(volume_of)
    placement.NEEDED_VOLUMES.append(needed_volumes)
    disk_changes.USERS.append(users_of)
    announced_stops.MACHINES.append(hosted_machines)
