"""The conditions that prevent Pacemaker from recovering roles."""

from clusters.domain.items import Node, Resource
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.outage import Manner

NOTHING_STARTS = frozenset({"cluster-maintenance-mode", "no-fencing-device", "why-all-stopped", "node-fencing-failed"})
"""Codes in `ClusterInfo.hint` or `remarks`: the cluster starts no role."""
UNCLEAN = frozenset({"node-unclean", "node-unclean-online", "node-unreachable-for-nodes"})
"""Codes in `Node.information`: Pacemaker will fence the node, and starts no role until that has succeeded."""
NOT_FENCEABLE = "node-not-fenceable"
"""A code in `Node.remarks`: no fencing device can cut its power."""
FENCING_UNKNOWN = ("node-fencing-unknown", "node-fencing-device-failed")
"""Codes in `Node.remarks`: only an attempt would show whether a device can."""
BLOCKED = frozenset({"migration-blocked", "resource-blocked"})
"""Codes in `Resource.information`: it could not be stopped or migrated. It has failed, and may still run."""


def starts_refusal(state: State) -> Message:
    """Return why the cluster starts no role anywhere, or NOTHING."""
    notes = (state.cluster.hint, *state.cluster.remarks)
    return next((note for note in notes if note.code in NOTHING_STARTS), NOTHING)


def doubt_about_starts(state: State) -> Message:
    """Return why it is unknown when the cluster starts roles again, or NOTHING."""
    return next((node.information for node in state.nodes() if node.information.code in UNCLEAN), NOTHING)


def recovery_refusal(state: State, node: Node, manner: Manner) -> Message:
    """Return why the roles of the node would start nowhere else, or NOTHING."""
    if refusal := starts_refusal(state):
        return refusal
    return unfenceable_refusal(node) if manner is Manner.FAIL else NOTHING


def unfenceable_refusal(node: Node) -> Message:
    """Return why the failure of just this node would not be recovered from, or NOTHING."""
    return _remark(node, NOT_FENCEABLE)


def doubt_about_recovery(node: Node, manner: Manner) -> Message:
    """Return why it is unknown whether the node can be fenced, or NOTHING."""
    return _remark(node, *FENCING_UNKNOWN) if manner is Manner.FAIL else NOTHING


def unmanaged_and_blocked_roles(state: State) -> tuple[frozenset[str], frozenset[str]]:
    """Return the roles that the cluster leaves alone, and those that it does not touch until their node is fenced."""
    if Trait.MAINTENANCE not in state.cluster.traits:
        return frozenset(), frozenset()
    locked = [resource for resource in state.all(Resource) if resource.locked]
    blocked = frozenset(resource.role for resource in locked if resource.information.code in BLOCKED)
    return frozenset(resource.role for resource in locked) - blocked, blocked


def why_unmanaged() -> Message:
    return say("verdict-role-unmanaged")


def _remark(node: Node, *codes: str) -> Message:
    return next((remark for remark in node.remarks if remark.code in codes), NOTHING)
