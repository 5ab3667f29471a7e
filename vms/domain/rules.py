"""What virtual machines add to the rules of the cluster, and to the classes that can be stored."""

from clusters.domain import codec
from clusters.domain.editing import disk_changes
from clusters.domain.incidents import interruptions
from clusters.domain.placement import choice as placement
from clusters.domain.requests import announced_stops
from clusters.domain.versions import features
from vms.domain import versions
from vms.domain.commands import COMMANDS
from vms.domain.hosted_machines import hosted_machines
from vms.domain.items import ITEMS
from vms.domain.volumes import needed_volumes, users_of, volume_of

RULES = (
    features.COMMAND_RULES.plus(versions.RULES),
    interruptions.VOLUMES.plus(volume_of),
    placement.NEEDED_VOLUMES.plus(needed_volumes),
    disk_changes.USERS.plus(users_of),
    announced_stops.MACHINES.plus(hosted_machines),
)
"""A program that runs the simulator without Django installs these itself, and `STORED_CLASSES`."""

STORED_CLASSES = codec.classes_plus(*ITEMS, *COMMANDS)
