"""The folders whose files are gone when a resource for storage stops. Pure."""

from collections.abc import Iterable

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.monitor import Instance
from clustermgr.backends.pacemaker.parsing.providers import BLOCK_STORAGE
from clustermgr.backends.pacemaker.state.clones import configured_id

DEVICES = "/dev"
EVERYTHING = "/"


def folders_of(resources: Iterable[Instance], cib: Cib) -> frozenset[str]:
    """Return the folders that these resources provide; all folders for storage whose folder is not known."""
    return frozenset(filter(None, (_folder(resource, cib) for resource in resources)))


def _folder(resource: Instance, cib: Cib) -> str:
    agent = resource.agent.rpartition(":")[2]
    if agent == "Filesystem":
        definition = cib.definitions.get(configured_id(resource))
        return (definition.params.get("directory") if definition else "") or EVERYTHING
    if agent == "ZFS" or (resource.agent.startswith("systemd:") and agent.endswith(".mount")):
        return EVERYTHING
    return DEVICES if agent in BLOCK_STORAGE else ""
