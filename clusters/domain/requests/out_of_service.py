"""Says why nodes cannot be taken out of service, and why a patching run cannot begin."""

from collections.abc import Collection
from dataclasses import replace

from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import PatchNode
from clusters.domain.items import Node, Role, VolumeAccess, key_of
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.role_needs import without_paths
from clusters.domain.quorum import MEMBER_STATES
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.verdicts import recovery
from clusters.domain.verdicts.emptied_nodes import is_emptied
from clusters.domain.verdicts.loses import ROLE_PENDING, OutageAnalysis, loses
from clusters.domain.verdicts.outage import drain, restart, stop
from clusters.domain.verdicts.pools import UNREAD_POOL
from clusters.domain.verdicts.storage import PATH_HIDDEN, hides_paths
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict, join
from clusters.domain.versions.windows_versions import windows_version

NO_DRAIN = "drain-not-in-version"
MUST_BE_KNOWN = frozenset({
    "verdict-witness-unknown", "verdict-witness-path-unknown", "volume-access-unknown", PATH_HIDDEN, ROLE_PENDING,
    *UNREAD_POOL,
})  # fmt: skip


def refusal(state: State, node: str, leaving: Collection[str] = (), analysis: OutageAnalysis | None = None) -> Message:
    """Return why the node cannot be taken out of service now, or NOTHING. The `leaving` nodes are counted as down,
    because they may restart at any moment. An `analysis` of the state makes the check of many nodes faster."""
    if reason := ACTIONS["pause-drain"].check(ActionContext(_without(state, leaving)), Key("node", node)):
        # A node that was drained before the run is ready, if its restart costs nothing.
        member = state.find(Node, node)
        is_empty = reason.code == NO_DRAIN and member is not None and is_emptied(state, member)
        return restart_refusal(state, node, leaving) if is_empty or reason.code == "already-drained" else reason
    return reason_to_wait(state, node, patching_verdict(state, node, leaving, analysis))


def patching_verdict(
    state: State, node: str, leaving: Collection[str] = (), analysis: OutageAnalysis | None = None
) -> Verdict:
    """Return whether the node can be drained, and then restarted, while the `leaving` ones are away."""
    analysis = analysis or OutageAnalysis(state)
    if (question := (node, *leaving)) not in analysis.patching:
        analysis.patching[question] = _drain_and_restart(analysis.copy(), node, leaving)
    return analysis.patching[question]


def _drain_and_restart(analysis: OutageAnalysis, node: str, leaving: Collection[str]) -> Verdict:
    analysis.apply_outage(restart(*leaving))
    drained = analysis.apply_outage(drain(node))
    restarted = analysis.apply_outage(restart(node))
    # Roles that cannot leave keep the node from being restarted. What the restart would do to them does not matter.
    reasons = tuple(reason for reason in restarted.reasons if not (drained.reasons and _is_about_roles(reason)))
    return join((replace(restarted, reasons=reasons), drained))


def restart_refusal(state: State, node: str, leaving: Collection[str] = ()) -> Message:
    """Return what the cluster would lose without this node and the `leaving` ones, or NOTHING."""
    return reason_to_wait(state, node, loses(state, restart(node), after=[restart(*leaving)]))


def _is_about_roles(reason: Reason) -> bool:
    """Return whether it is about the roles of the node itself."""
    return reason.message.code.startswith("verdict-roles-")


def reason_to_wait(state: State, node: str, verdict: Verdict) -> Message:
    """Return the reason to wait. A drain shows whether its roles find a node. Before a restart, the gate asks the
    hypervisor. No later step finds out about votes, paths and copies, and a drain would hang with a stuck role."""
    if state.cluster.has_quorum is not True:
        return say("no-quorum")
    if not verdict.reasons:
        needed = MUST_BE_KNOWN - {PATH_HIDDEN} if _drain_shows_paths(state, node) else MUST_BE_KNOWN
        return next((reason.message for reason in verdict.missing if reason.message.code in needed), NOTHING)
    first = verdict.reasons[0]
    if first.limit is Limit.QUORUM:
        return say("patching-costs-quorum", node=node)
    if first.limit is Limit.OTHER_MACHINES:  # as the gate says it, with the remedy
        return say("machines-still-run", node=node, machines=dict(first.message.params)["machines"])
    role = state.find(Role, first.roles[0]) if _is_about_roles(first) else None
    if role and first.cause == recovery.why_unmanaged():
        return say("patching-roles-held", node=node, role=role.name, count=len(first.roles))
    if role:
        return say("patching-roles-without-target", node=node, role=role.name, count=len(verdict.lost_roles))
    return first.message


def _drain_shows_paths(state: State, node: str) -> bool:
    """A drain gives each volume a coordinator that has a path. It is not tried while any path is known to be lost."""
    member = state.find(Node, node)
    return member is not None and not member.paused and not without_paths(state)


def is_about_paused_volume(state: State, reason: Message) -> bool:
    """Return whether the reason is about a volume that is paused for a moment, as after a drain or a failback."""
    paused = (access.disk for access in state.all(VolumeAccess) if hides_paths(access))
    return any(reason == say("volume-access-unknown", disk=volume) for volume in paused)


def immediate_restart_refusal(state: State, node: Node, verdict: Verdict) -> Message:
    """Return why a person must not restart a drained node now, or NOTHING. `verdict` is that on its restart."""
    return reason_to_wait(state, node.id, verdict) if node.paused else say("patching-resumed", node=node.id)


def run_refusal(state: State, nodes: Collection[str]) -> Message:
    """Return why a run over these nodes could never continue, or NOTHING."""
    version = version_without_drain(state)
    can_begin = all(is_emptied(state, node) for node in state.nodes() if node.id in nodes)
    return say("patching-without-drain", version=version) if version and not can_begin else NOTHING


def version_without_drain(state: State) -> str:
    """Return the name of the cluster's version if it cannot drain nodes, as Windows Server 2008 R2, otherwise ""."""
    version = windows_version(state.cluster)
    return version.label if version and not version.drain else ""


def command_refusal(state: State, nodes: Collection[str]) -> Message:
    """Return why the patch command can run on none of these nodes, or NOTHING."""
    refusals = Refusals(state)
    reasons = [refusals.reason(PatchNode, Key("node", node)) for node in nodes]
    return reasons[0] if reasons and all(reasons) else NOTHING


def _without(state: State, nodes: Collection[str]) -> State:
    """Return the state in which these nodes are down. Their roles are still assigned to them."""
    members = [node for node in state.nodes() if node.id in nodes and node.state in MEMBER_STATES]
    return state.with_changes((key_of(node), replace(node, state=NodeState.DOWN)) for node in members)


def stranded_roles(state: State, node: str) -> tuple[Role, ...]:
    """Return the running roles of the node that no other node takes, or only by taking other roles offline."""
    analysis = OutageAnalysis(state, counts_votes=False)
    running = {role.id for role in analysis.failover.hosted.get(node, ())}
    stopped = analysis.copy().apply_outage(stop(node))
    preempts = any(remark.code == "verdict-roles-preempted" for remark in stopped.remarks)
    lost = analysis.apply_outage(drain(node)).lost_roles + stopped.lost_roles if stopped.reasons or preempts else ()
    return tuple(role for role in state.roles_on(node) if role.id in lost and role.id in running)
