"""Compares configurations of a cluster, to find what a test has not restored."""

import re
from collections import Counter
from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.document import Element, parse_xml

LABEL = re.compile(r'"(console-[^"]*)"')
CONTAINERS = frozenset(
    {"instance_attributes", "meta_attributes", "utilization", "cluster_property_set", "acls", "op_defaults"}
)
"""Elements that are ignored when they are empty, because Pacemaker keeps them."""
IGNORED_OPTION = "last-lrm-refresh"
"""Pacemaker writes this option at each clean-up."""


def lines(cib: str) -> Counter[str]:
    """Return one line for each configured element: its path, then its attributes. The order of elements does not
    matter."""
    configuration = parse_xml(cib, "cib").find("configuration")
    assert configuration is not None
    return Counter(line for section in configuration for line in _below(section, ""))


def labels(cib: str) -> set[str]:
    """Return all ids, names and values that the console has written, also those in the status."""
    return set(LABEL.findall(cib))


def differences(before: str, after: str) -> list[str]:
    """Return added lines with a plus and removed ones with a minus."""
    had, has = lines(before), lines(after)
    changes = [f"- {line}" for line in (had - has).elements()] + [f"+ {line}" for line in (has - had).elements()]
    return sorted(changes, key=lambda line: line[2:]) + sorted(f"+ {label}" for label in labels(after) - labels(before))


def _below(element: Element, parent_path: str) -> Iterator[str]:
    if element.get("name") == IGNORED_OPTION or (element.tag in CONTAINERS and not len(element)):
        return
    path = f"{parent_path}/{element.tag}" + (f"[{element.get('id')}]" if element.get("id") else "")
    attributes = (f'{name}="{value}"' for name, value in sorted(element.items()) if name != "id")
    yield " ".join([path, *attributes, *filter(None, [(element.text or "").strip()])])
    for child in element:
        yield from _below(child, path)
