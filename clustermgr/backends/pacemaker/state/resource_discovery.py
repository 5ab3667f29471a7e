"""The nodes on which Pacemaker checks whether a resource is running. Location constraints can exclude some
(resource-discovery). Pure.
"""

from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.node_views import View

NEVER = "never"
EXCLUSIVE = "exclusive"


def is_probed(resource: str, node: str, view: View) -> bool:
    """Return whether Pacemaker checks for the resource on that node (by name). Constraints of a group apply to its
    members."""
    locations = view.locations(_with_parents(resource, view))
    settings = {location.discovery for location in locations if location.node == node}
    if any(location.discovery == EXCLUSIVE for location in locations if location.node):
        return EXCLUSIVE in settings
    return NEVER not in settings


def _with_parents(resource: str, view: View) -> Iterator[str]:
    seen: set[str] = set()
    while resource and resource not in seen:  # stop at circular references
        seen.add(resource)
        yield resource
        definition = view.cib.definitions.get(resource)
        resource = definition.parent if definition else ""
