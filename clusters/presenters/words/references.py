"""Decides which values are ids of objects, and shows their names instead.

Real clusters number their nodes, so "4" is a node only in a field that refers to nodes.
"""

from collections.abc import Mapping

from clusters.domain.values.legible import legible

FIELDS_BY_KIND = {
    "node": "node nodes owner current_host source target side voters preferred_owners possible_owners "
    "unreachable_from LowerQuorumPriorityNodeId",
    "role": "role assigned_role members",
    "resource": "resource depends_on depends_on_any",
    "disk": "disk volume replacement free_disk role_disk unclustered",
    "network": "network networks protected_network",
    "set": "providers",
}
REFERENCES = {field: kind for kind, fields in FIELDS_BY_KIND.items() for field in fields.split()}
"""Fields of objects and commands, and questions, that contain ids: the kind of their objects."""
PLAIN_LISTS = frozenset({"anti_affinity", "apart_always", "boot_order", "monitored_services", "tags"})
"""Fields with several values that are no ids. Commands write them without spaces."""
OF_ANY_KIND = frozenset({"object", "subject"})
OBJECT_PARAMETERS = frozenset({*REFERENCES, *OF_ANY_KIND, "roles", "resources", "machine", "host", "behind", "by"})
"""Parameters of messages that contain ids or names of objects."""


def field_with_names(field: str, text: str, names: Mapping[str, str]) -> str:
    """Return the value of a field or the answer to a question. If it is a list of ids, return their names."""
    if field not in REFERENCES:
        return ", ".join(part.strip() for part in text.split(",")) if field in PLAIN_LISTS else text
    return ", ".join(_name(field, part.strip(), names) or part.strip() for part in text.split(","))


def parameter_with_name(parameter: str, text: str, names: Mapping[str, str]) -> str:
    """Return a value in a message or an event. Their parameters have many names, so each may contain an id."""
    return _name(parameter, text, names) or legible(text)


def _name(field: str, identity: str, names: Mapping[str, str]) -> str | None:
    is_figure = identity.isdecimal() and REFERENCES.get(field) != "node" and field not in OF_ANY_KIND
    return None if is_figure else names.get(identity)
