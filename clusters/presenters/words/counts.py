"""Numbers with their objects, such as "12 roles"."""

from django.utils.functional import Promise
from django.utils.translation import ngettext_lazy as counted

COUNTED: dict[str, Promise] = {
    "roles": counted("%(count)s role", "%(count)s roles", "count"),
    "nodes": counted("%(count)s node", "%(count)s nodes", "count"),
    "storage": counted("%(count)s disk", "%(count)s disks", "count"),
    "networks": counted("%(count)s network", "%(count)s networks", "count"),
    "operations": counted("%(count)s open operation", "%(count)s open operations", "count"),
    "objects": counted("%(count)s object", "%(count)s objects", "count"),
    "volumes": counted("%(count)s shared volume", "%(count)s shared volumes", "count"),
    "machines": counted("%(count)s virtual machine", "%(count)s virtual machines", "count"),
}
"""By the URL name of the page that lists the objects, if there is one."""
KINDS = {"role": "roles", "node": "nodes", "disk": "storage", "network": "networks"}


def count_text(what: str, count: int) -> str:
    """Return the number with its objects:  "1 role", "12 roles"."""
    return str(COUNTED[what] % {"count": count})


def of_kind(kind: str, count: int) -> str:
    """Return the number of objects of one kind: "3 nodes", or "3 objects" for a kind without a page."""
    return count_text(KINDS.get(kind, "objects"), count)
