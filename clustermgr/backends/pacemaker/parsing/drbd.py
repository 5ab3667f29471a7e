"""Reads the state of DRBD's copies from the promotion scores that its agent sets. Pure.

The parameter `adjust_master_score` has four scores: for data that is only consistent, for good data that only a peer
has, for good data without contact to some peer, and for data that is certainly current. A node without a disk gets one
less than one of the last two.
"""

from collections.abc import Iterator, Mapping

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_bool, parse_number
from clustermgr.backends.pacemaker.parsing.monitor import Monitor, Unit
from clustermgr.backends.pacemaker.parsing.node_attributes import Attributes
from clusters.domain.pools.mirrors import CopyState, Mirror, MirrorCopy, group_copies

AGENT = "ocf:linbit:drbd"
DEFAULT_SCORES = "5 10 1000 10000"


def read_mirrors(monitor: Monitor, cib: Cib, attributes: Attributes) -> tuple[Mirror, ...]:
    """Return the running mirrors, named after their resources. The peer of a single instance is in another cluster."""
    clones = (unit for unit in monitor.units if unit.kind == "clone" and cib.meta(unit.id, "clone-max") != "1")
    online = {node.id for node in monitor.nodes if node.online is True}
    return group_copies(copy for clone in clones for copy in _copies(clone, cib, attributes) if copy.node in online)


def _copies(clone: Unit, cib: Cib, attributes: Attributes) -> Iterator[MirrorCopy]:
    for member in clone.members:
        if member.agent != AGENT:
            continue
        resource = member.id.partition(":")[0]
        definition = cib.definitions.get(resource)
        for node in member.nodes:
            values = attributes.get(node, {})
            score = parse_number(values.get(f"master-{member.id}") or values.get(f"master-{resource}")) or 0
            yield MirrorCopy(resource, node, _copy_state(score, definition.params if definition else {}))


def _copy_state(score: int, parameters: Mapping[str, str]) -> CopyState:
    scores = [parse_number(word) or 0 for word in (parameters.get("adjust_master_score") or DEFAULT_SCORES).split()]
    if len(scores) != len(DEFAULT_SCORES.split()):
        return CopyState.UNREPORTED
    consistent, remote, local, best = scores
    is_withheld = not score and parse_bool(parameters.get("remove_master_score_if_peer_primary", ""))
    if is_withheld or best <= max(consistent, remote, 0):
        return CopyState.UNREPORTED
    if score >= best:
        return CopyState.CURRENT
    if score <= max(consistent, remote, 0):
        return CopyState.BEHIND
    if score == local:
        return CopyState.DISCONNECTED
    return CopyState.DISKLESS if score + 1 in (local, best) else CopyState.UNREPORTED
