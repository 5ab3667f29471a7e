"""Writes a CIB for which `crm_mon` reports the same as for the complete one, but much sooner. Pure.

For each record, `crm_mon` searches the list of all resources. An idle record does not change what it finds, except for
- clones, bundles and resources that are no longer configured, whose instances are numbered by their records;
- connections to remote nodes, whose records tell whether the node is shutting down;
- source and target of a live migration, whose records tell how it ended;
- a resource with failures on that node, which are only reported together with a record.
"""

from collections.abc import Iterator, Mapping

from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.document import Element
from clustermgr.backends.pacemaker.parsing.excerpts import Excerpt
from clustermgr.backends.pacemaker.parsing.histories import History, write_element

FAIL_COUNT = "fail-count-"
REMOTE_AGENT = "ocf:pacemaker:remote"


def write_short_cib(configuration: str, cib: Cib, excerpt: Excerpt) -> str:
    """Return the document. `configuration` is the XML that `cib` was read from."""
    plain = {name for name, definition in cib.definitions.items() if _is_plain(definition, cib.definitions)}
    migrated: dict[str, set[str]] = {}
    for resource, node in _migrations(excerpt.histories):
        migrated.setdefault(node.lower(), set()).add(resource)

    def write_part(part: Element) -> str:
        if part.tag != "node_state":
            return write_element(part)
        omitted = plain - migrated.get(part.get("uname", "").lower(), set()) - _failed(part)
        return _write_node(part, excerpt.histories[part.get("id", "")], omitted)

    status = excerpt.top[0]
    return write_element(excerpt.top, (configuration, write_element(status, map(write_part, status))))


def _is_plain(definition: Definition, definitions: Mapping[str, Definition]) -> bool:
    """Return whether the resource is a primitive, alone or in a group that is not cloned, and no connection."""
    parent = definitions.get(definition.parent)
    is_cloned = parent is not None and (parent.kind != "group" or bool(parent.parent))
    return definition.kind == "primitive" and not is_cloned and definition.agent != REMOTE_AGENT


def _migrations(histories: Mapping[str, History]) -> Iterator[tuple[str, str]]:
    """Return resources with the names of the nodes that took part in their live migrations."""
    for history in histories.values():
        for operation in (
            done for record in history.records.values() if not record.is_idle for done in record.operations
        ):
            if operation.task.startswith("migrate"):
                yield from ((operation.resource, operation.source), (operation.resource, operation.target))


def _failed(state: Element) -> set[str]:
    names = (pair.get("name", "") for pair in state.iter("nvpair"))
    return {name.removeprefix(FAIL_COUNT).partition("#")[0] for name in names if name.startswith(FAIL_COUNT)}


def _write_node(state: Element, history: History, omitted: set[str]) -> str:
    kept = (record.xml for resource, record in history.records.items() if not (record.is_idle and resource in omitted))
    records = f"<lrm_resources>{''.join(kept)}</lrm_resources>"
    return write_element(state, (write_element(part, [records] if part.tag == "lrm" else None) for part in state))
