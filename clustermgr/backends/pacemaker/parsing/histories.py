"""The console's copy of the operations that the CIB records for each node. Pure.

Every node has a record of every resource. Nearly all are *dormant*: they say that the resource was not found there, or
was stopped there, and they do not change for months.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from xml.sax.saxutils import quoteattr

from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING, ResourceOperation, read_operations
from clustermgr.backends.pacemaker.parsing.document import Element, UnreadableOutput, parse_xml

NOT_RUNNING = "7"  # exit code of an agent
_SPECIAL = re.compile('[&<>"\n\r\t]')


@dataclass(frozen=True, slots=True)
class Record:
    """The operations of one resource on one node. `is_idle`: the record is dormant, and its result was expected."""

    operations: tuple[ResourceOperation, ...]
    xml: str
    is_dormant: bool
    is_idle: bool


@dataclass(frozen=True, slots=True)
class History:
    """The records of one node by resource, in the order of the CIB. The records of `doubted` resources were dropped on
    a guess, which the node has to confirm."""

    records: Mapping[str, Record] = field(default_factory=dict)
    doubted: frozenset[str] = frozenset()

    def without(self, resources: Collection[str]) -> History:
        """Return the history as it would be if the records of these resources had been deleted."""
        kept = {resource: record for resource, record in self.records.items() if resource not in resources}
        return History(kept, self.doubted.union(resources))

    def newest_known(self) -> tuple[int, int]:
        """Return the call id and the time up to which all dormant records are known. Operations can end in any order,
        so the time is before the start of all that are pending."""
        dormant = [record.operations[0] for record in self.records.values() if record.is_dormant]
        others = (done for record in self.records.values() if not record.is_dormant for done in record.operations)
        pending = [int(done.at.timestamp()) - 1 for done in others if done.rc == RC_PENDING and done.at]
        newest = max((done.at for done in dormant if done.at), default=None)
        call = max((done.call or 0 for done in dormant), default=0)
        return call, min([int(newest.timestamp()) if newest else 0, *pending])


def deleted_since(old: History, new: History) -> set[str]:
    """Return the resources whose records were deleted, also if they were written again: those are now at the end."""
    deleted = set()
    remaining = iter(new.records)
    expected = next(remaining, None)
    for resource in old.records:
        if resource == expected:
            expected = next(remaining, None)
        else:
            deleted.add(resource)
    return deleted


def read_histories(text: str) -> dict[str, History]:
    """Read one or several complete <node_state> elements. Return the histories by node id. Raises UnreadableOutput."""
    top = parse_xml(text, "node_state", "xpath-query")
    return {state.get("id", ""): History(read_records(state)) for state in top.iter("node_state")}


def read_records(state: Element) -> dict[str, Record]:
    """Return the records in a <node_state> element by resource. Raises UnreadableOutput."""
    elements = state.findall("lrm/lrm_resources/lrm_resource")
    node = state.get("uname", "")
    records = {element.get("id", ""): _record(element, node) for element in elements}
    if len(records) != len(elements):
        raise UnreadableOutput("two records of one resource")
    return records


def _record(element: Element, node: str) -> Record:
    operations = tuple(read_operations(element, node))
    is_alone = len(element) == len(operations) == 1 and "shutdown-lock" not in element.attrib
    is_dormant = is_alone and _is_dormant(element[0], operations[0])
    return Record(operations, write_element(element), is_dormant, is_dormant and _is_expected(element[0]))


def _is_dormant(element: Element, operation: ResourceOperation) -> bool:
    """The same rule as in the query of `excerpts`."""
    code = element.get("rc-code")
    is_off = code == NOT_RUNNING or (code == "0" and operation.task == "stop")
    return is_off and operation.at is not None and operation.call is not None


def _is_expected(element: Element) -> bool:
    """Return whether a probe or a stop has ended with the exit code that the scheduler expected."""
    code = element.get("rc-code")
    expected = element.get("transition-key", "").split(":")[2:3]
    task = "monitor" if code == NOT_RUNNING else "stop"
    facts = element.get("operation"), element.get("op-status"), element.get("interval")
    return facts == (task, "0", "0") and expected == [code] and element.get("id", "").endswith("_last_0")


def write_element(element: Element, children: Iterable[str] | None = None) -> str:
    """Return the XML of an element, with its own children or with others. ElementTree needs five times as long."""
    if _SPECIAL.search("".join(element.attrib.values())):
        attributes = [f" {name}={quoteattr(value)}" for name, value in element.items()]
    else:
        attributes = [f' {name}="{value}"' for name, value in element.items()]
    inner = "".join(map(write_element, element) if children is None else children)
    return f"<{element.tag}{''.join(attributes)}>{inner}</{element.tag}>"
