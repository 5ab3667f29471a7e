"""Which events belong to an object: also those of its parts, such as the resources of a role."""

from clusters.domain.items import Interface, VolumeAccess, key_of
from clusters.domain.keys import Key
from clusters.domain.state import State


def event_subjects(state: State, key: Key) -> tuple[Key, ...]:
    """Return the object and its parts. Events that a node wrote about other objects are not found this way."""
    match key.kind:
        case "role":
            parts = [key_of(resource) for resource in state.resources_of(key.id)]
        case "disk":
            # Resources of disks have the same id as the disk.
            access = [key_of(access) for access in state.all(VolumeAccess) if access.disk == key.id]
            parts = [Key("resource", key.id), *access]
        case "network":
            parts = [key_of(adapter) for adapter in state.all(Interface) if adapter.network == key.id]
        case _:
            parts = []
    return key, *parts
