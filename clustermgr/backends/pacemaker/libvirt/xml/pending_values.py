"""The settings that wait for the next start, and how the description of a snapshot keeps them. Pure.

libvirt stores the definition for the next start (`inactiveDomain`) only for persistent machines, and those of
Pacemaker are transient.
"""

from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain, read_domain
from clustermgr.backends.pacemaker.libvirt.xml.memory_edits import set_memory
from vms.domain.setting_specs import READERS

TAG = "pending"
"""The console's element in the description of a snapshot. libvirt does not know it."""
MEMORY = ("memory_max_mb", "memory_mb")


def setting_of(domain: Domain, name: str) -> str:
    """Return a setting as text, in the form of the command `SetMachine`."""
    if name == "cpus":
        return str(domain.cpus)
    value = getattr(domain.hardware, "startup_mb" if name == "memory_mb" else name, "")
    return ",".join(map(str, value)) if isinstance(value, tuple) else str(value)


def keep(definition: Element, description: Element) -> None:
    """Add the pending settings of a definition to the description of a snapshot."""
    domain = _domain(definition)
    names = set(domain.hardware.pending)
    if names.intersection(MEMORY):  # they are valid only together
        names.update(MEMORY)
    SubElement(
        description, TAG, {name: setting_of(domain, name) for name in (*MEMORY, *edits.SETTERS) if name in names}
    )


def restore(description: Element, definition: Element) -> None:
    """Give the definition of a reverted machine the settings that were pending in the snapshot. Raises Refused."""
    kept = description.find(TAG)
    texts = {} if kept is None else kept.attrib
    running = _domain(definition)
    changed = [name for name, text in texts.items() if text != setting_of(running, name)]
    if set(changed).intersection(MEMORY):
        set_memory(definition, int(texts["memory_mb"]), int(texts["memory_max_mb"]))
    for name, setter in edits.SETTERS.items():
        if name in changed:
            setter(definition, READERS[name](texts[name]))
    edits.set_own(definition, "pending", [" ".join(changed)] if changed else [])


def _domain(definition: Element) -> Domain:
    return read_domain(tostring(definition, encoding="unicode"))
