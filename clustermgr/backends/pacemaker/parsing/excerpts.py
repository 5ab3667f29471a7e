"""An excerpt of the CIB's status: everything except the dormant records that the console has already. Pure.

One XPath query selects it, so all its parts belong to the same version. The query also checks the console's copy:
Pacemaker appends new records, so none of a node was deleted if the last known one is still in its place.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from clustermgr.backends.pacemaker.parsing.document import Element, UnreadableOutput, parse_xml
from clustermgr.backends.pacemaker.parsing.histories import NOT_RUNNING, History, read_records

MAX_CHANGED = 100  # records of one node in an excerpt; with more, it is cheaper for Pacemaker to send the whole node
STATES = "/cib/status/node_state"
WITH_CONTENT = "descendant-or-self::*"
# The answer is a flat list in the order of the CIB. Each element belongs to the last one with the tag of its parent.
PARENTS = {
    "status": "cib",
    "tickets": "status",
    "ticket_state": "tickets",
    "node_state": "status",
    "transient_attributes": "node_state",
    "instance_attributes": "transient_attributes",
    "nvpair": "instance_attributes",
    "lrm": "node_state",
    "lrm_resources": "lrm",
    "lrm_resource": "lrm_resources",
    "lrm_rsc_op": "lrm_resource",
}


@dataclass(frozen=True, slots=True)
class Excerpt:
    """`top` is the <cib> element without its configuration. `histories` are complete, by node id. The histories of the
    `unconfirmed` nodes cannot be derived from the console's copy."""

    top: Element
    histories: dict[str, History]
    unconfirmed: tuple[str, ...]


def size_path(records: int) -> str:
    """Return the XPath that selects something only if the CIB has at least that many records."""
    return f"/cib[count(status/node_state/lrm/lrm_resources/lrm_resource)>={records}]"


def nodes_path(nodes: Iterable[str]) -> str:
    """Return the XPath of the status of these nodes. Raises UnreadableOutput."""
    return f"{STATES}[{' or '.join(f'@id={_literal(node)}' for node in nodes)}]"


def excerpt_path(known: Mapping[str, History]) -> str:
    """Return the XPath of the excerpt. Raises UnreadableOutput."""
    frame = (
        "/cib|/cib/status",
        f"/cib/status/*[not(self::node_state)]/{WITH_CONTENT}",
        STATES,
        f"{STATES}/*[not(self::lrm)]/{WITH_CONTENT}",
        f"{STATES}/lrm[lrm_resources/lrm_resource[1]]",
    )
    return "|".join((*frame, *(_changes_path(node, history) for node, history in known.items())))


def _changes_path(node: str, history: History) -> str:
    """Return the XPath of <lrm_resources> and the records that may have changed, if no known record was deleted."""
    count = len(history.records)
    (call, time) = history.newest_known()
    in_place = f"[lrm_resource[{count}]/@id={_literal(list(history.records)[-1])}]" if count else "[lrm_resource[1]]"
    records = f"{nodes_path([node])}/lrm/lrm_resources{in_place}"
    is_off = f'@rc-code="{NOT_RUNNING}" or @rc-code="0" and @operation="stop"'
    is_known = f"*[({is_off}) and @call-id<={call} and @last-rc-change<={time}]"
    reasons = [f"position()>={count}", "*[2]", "@shutdown-lock", f"not({is_known})"]
    if history.doubted:
        reasons.append(f'contains({_literal(" ".join(["", *sorted(history.doubted), ""]))},concat(" ",@id," "))')
    return f"{records}|{records}/lrm_resource[{' or '.join(reasons)}][position()<={_limit(history)}]/{WITH_CONTENT}"


def _limit(history: History) -> int:
    return sum(not record.is_dormant for record in history.records.values()) + MAX_CHANGED


def _literal(text: str) -> str:
    """Return a text for an XPath, which has no escape character."""
    if '"' in text:
        raise UnreadableOutput("quotation mark in an id")
    return f'"{text}"'


def read_excerpt(text: str, known: Mapping[str, History]) -> Excerpt:
    """Read the answer to the query for these histories. Raises UnreadableOutput."""
    top = _nested(parse_xml(text, "xpath-query"))
    states = top.findall("status/node_state")
    found = {state.get("id", ""): _history(state, known.get(state.get("id", ""))) for state in states}
    if len(found) != len(states):
        raise UnreadableOutput("two states of one node")
    histories = {node: history for node, history in found.items() if history is not None}
    return Excerpt(top, histories, tuple(node for node in found if node not in histories))


def _nested(answer: Element) -> Element:
    if len(answer) < 2 or (answer[0].tag, answer[1].tag) != ("cib", "status"):
        raise UnreadableOutput("no <status>")
    path = [answer[0]]
    for element in answer[1:]:
        while path and path[-1].tag != PARENTS.get(element.tag):
            path.pop()
        if not path or len(element):
            raise UnreadableOutput(f"unexpected <{element.tag}>")
        path[-1].append(element)
        path.append(element)
    return answer[0]


def _history(state: Element, known: History | None) -> History | None:
    """Return the complete history of a node, or None if the excerpt and the known history do not add up to it."""
    if state.find("lrm") is None:
        return History()
    if known is None or state.find("lrm/lrm_resources") is None:
        return None
    sent = read_records(state)
    order = list(sent)
    last = list(known.records)[-1:]
    if len(sent) >= _limit(known) or not sent.keys() >= set(last):
        return None
    end = order.index(last[0]) + 1 if last else 0
    is_same_order = known.records.keys() >= set(order[:end]) and known.records.keys().isdisjoint(order[end:])
    is_complete = all(record.is_dormant or resource in sent for resource, record in known.records.items())
    return History({**known.records, **sent}) if is_same_order and is_complete else None
