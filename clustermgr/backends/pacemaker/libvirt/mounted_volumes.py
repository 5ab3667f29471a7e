"""Finds the nodes on which the cluster has mounted the volume of a file. Pure."""

from collections.abc import Mapping

from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.instances import ACTIVE_STATES
from clusters.contract.ssh.transport import Transport


def nodes_with_file(path: str, nodes: Mapping[str, Transport], view: View) -> Mapping[str, Transport]:
    """Return the nodes that can have the file.

    A shared volume is not mounted on nodes that are paused or have just started. All nodes can have other files.
    """
    definitions = view.cib.definitions.values()
    volume = next((definition for definition in definitions if _contains(definition, path, view)), None)
    if volume is None:
        return nodes
    members = [member for unit in view.monitor.units for member in unit.members if configured_id(member) == volume.id]
    mounted = {node for member in members if member.role in ACTIVE_STATES for node in member.nodes}
    names = {node.name for node in view.monitor.nodes if node.id in mounted}
    return {name: transport for name, transport in nodes.items() if name in names}


def is_shared_volume(definition: Definition, cib: Cib) -> bool:
    """Return whether the resource mounts a folder on several nodes."""
    parent = cib.definitions.get(definition.parent)
    is_shared = parent is not None and (parent.kind == "clone" or bool(parent.parent))
    has_folder = bool(definition.params.get("directory", "").rstrip("/"))
    return is_shared and definition.agent.endswith(":Filesystem") and has_folder


def _contains(definition: Definition, path: str, view: View) -> bool:
    """Return whether this is a volume that is mounted on several nodes, and contains the file."""
    folder = definition.params.get("directory", "").rstrip("/")
    return is_shared_volume(definition, view.cib) and path.startswith(f"{folder}/")
