"""Constraints that run a machine only where its shared volumes are mounted, and start it after them. Pure.

The order is optional: a required one would restart the machine when the volume is mounted on another node.
"""

from collections.abc import Iterable, Iterator
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.state.overrides import Argv

WITH = "console-with-"
AFTER = "console-after-"


def are_written(role: str, cib: Cib) -> bool:
    """Return whether the console has tied the machine to volumes."""
    return any(True for _ in _present(role, cib))


def programs(role: str, volumes: Iterable[str], cib: Cib) -> Iterator[Argv]:
    """Return the programs that tie a machine to these volumes, and to no others."""
    wanted: dict[str, Element] = {}
    for clone in sorted({_clone_of(volume, cib) for volume in volumes} - {""}):
        near = f"{WITH}{clone}--{role}"
        after = f"{AFTER}{clone}--{role}"
        wanted[near] = Element("rsc_colocation", {"id": near, "rsc": role, "with-rsc": clone, "score": "INFINITY"})
        wanted[after] = Element("rsc_order", {"id": after, "first": clone, "then": role, "kind": "Optional"})
    present = set(_present(role, cib))
    if missing := wanted.keys() - present:
        top = Element("configuration")
        SubElement(top, "constraints").extend(wanted[identity] for identity in sorted(missing))
        text = tostring(top, encoding="unicode")
        yield ("cibadmin", "--modify", "--allow-create", "--sync-call", "-o", "configuration", "--xml-text", text)
    for old in sorted(present - wanted.keys()):
        yield ("cibadmin", "--delete-all", "--force", "--sync-call", "--xpath", f"//constraints/*[@id='{old}']")


def _present(role: str, cib: Cib) -> Iterator[str]:
    mentions = cib.constraints.references.get(role, ())
    return (mention.id for mention in mentions if mention.id.startswith((WITH, AFTER)))


def _clone_of(volume: str, cib: Cib) -> str:
    """Return the clone that mounts the volume on all nodes."""
    definition = cib.definitions.get(volume)
    while definition and definition.parent:
        definition = cib.definitions.get(definition.parent)
    return definition.id if definition else ""
