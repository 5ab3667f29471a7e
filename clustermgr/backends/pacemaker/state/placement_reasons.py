"""The reasons why a role runs on its node, or is stopped. Pure.

Pacemaker does not report reasons. They are derived from the same state and configuration. If these do not explain its
decision, the message says so.
"""

from collections.abc import Iterator
from dataclasses import replace

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.constraints import Colocation, Order, constraints_of
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.locations import Location
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_attributes import add_scores
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.parsing.quorum_policy import QuorumPolicy
from clustermgr.backends.pacemaker.state import capacity, doubts, fencing, promotions
from clustermgr.backends.pacemaker.state.allowed_nodes import scores
from clustermgr.backends.pacemaker.state.exclusions import bans, exclusions, names_of, node_refusal
from clustermgr.backends.pacemaker.state.moves import is_console_move
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.scores import INFINITY, score_text

LOCKED_OUT = "why-node-locked-out"  # "why-locked" says the same once, for all nodes
ACTIVE_ROLES = frozenset({"Started", "Promoted", "Unpromoted", "Master", "Slave", "Migrating"})
SYNONYMS = (frozenset({"Promoted", "Master"}), frozenset({"Unpromoted", "Slave"}))
ROLE_SYNONYMS = {role: synonyms for synonyms in SYNONYMS for role in synonyms}
"""Old and new names for the roles of promotable clones."""


def explain_placement(unit: Unit, view: View, wanted: bool) -> tuple[Message, ...]:
    """Return the reasons, most important first."""
    names = names_of(unit)
    reasons: list[Message] = []
    if not unit.nodes:
        reasons += _why_stopped(unit, names, view) if wanted else _stopped_by_administrator(unit, view)
    reasons += promotions.promoted_nodes(unit, view)
    reasons += [*_constraint_reasons(names, view), *_location_reasons(names, view)]
    reasons += [*promotions.promotion_constraints(names, view), *capacity.of_role(unit, view)]
    reasons += doubts.of_role(unit, names, view) if unit.nodes else ()
    return tuple(dict.fromkeys(reasons))


def _stopped_by_administrator(unit: Unit, view: View) -> Iterator[Message]:
    stopped = next((member for member in _with_members(unit, view.cib) if _is_stopped(member, view.cib)), "")
    yield say("why-stopped-by-administrator", resource=stopped or unit.id)


def _is_stopped(resource: str, cib: Cib) -> bool:
    return cib.meta(resource, "target-role").lower() == "stopped"


def _with_members(unit: Unit, cib: Cib) -> Iterator[str]:
    yield unit.id
    yield from (member.id for member in unit.members)


def _why_stopped(unit: Unit, names: frozenset[str], view: View) -> Iterator[Message]:
    """Return the reasons why a role is not running, although it should."""
    options = {**dict(view.monitor.options), **view.cib.options}
    general = [*_cluster_reasons(options, view), *_missing_dependencies(names, view)]
    general += [say("why-locked", node=member.locked_to) for member in unit.members if member.locked_to]
    yield from general
    yield from (reason for _, reason in _refusals(unit, view, bool(general)))


def _cluster_reasons(options: dict[str, str], view: View) -> Iterator[Message]:
    """Return the reasons that stop all roles."""
    if parse_bool(options.get("stop-all-resources", "")):
        yield say("why-all-stopped")
    if parse_bool(options.get("maintenance-mode", "")):
        yield say("cluster-maintenance-mode")
    if fencing.lacks_device(view):
        yield say("no-fencing-device")
    if reason := without_quorum(view):
        yield reason


def without_quorum(view: View) -> Message:
    """Return that stopped roles do not start without quorum, or NOTHING."""
    if view.quorate is not False or view.quorum_policy is QuorumPolicy.IGNORE:
        return NOTHING
    return say("why-no-quorum", policy=view.quorum_policy.value)


def _missing_dependencies(names: frozenset[str], view: View) -> Iterator[Message]:

    granted = {ticket.id: ticket.granted is True and ticket.standby is False for ticket in view.monitor.tickets}
    for ticket in constraints_of(names, view.cib.constraints.tickets):
        if not granted.get(ticket.ticket, False):
            yield say("why-ticket-missing", ticket=ticket.ticket, constraint=ticket.id)
    for colocation in constraints_of(names, view.cib.constraints.colocations):
        if colocation.score < INFINITY or colocation.follower_role or colocation.leader in names:
            continue
        if colocation.follower in names:
            yield from _missing_partner(colocation, view)
    for order in constraints_of(names, view.cib.constraints.orders):
        earlier = order.before(names) if order.mandatory and not order.names_stop else ()
        stopped = (resource for resource in earlier if not _is_active(resource, view))
        yield from (say("why-earlier-stopped", role=resource) for resource in stopped)


def _missing_partner(colocation: Colocation, view: View) -> Iterator[Message]:
    if not _is_active(colocation.leader, view):
        yield say("why-partner-stopped", role=colocation.leader)
    elif colocation.leader_role and not _is_active(
        colocation.leader, view, ROLE_SYNONYMS.get(colocation.leader_role, frozenset({colocation.leader_role}))
    ):
        yield say("why-partner-not-in-role", role=colocation.leader, kind=colocation.leader_role)


def _is_active(resource: str, view: View, roles: frozenset[str] = ACTIVE_ROLES) -> bool:
    """Return whether a resource or a member is active in one of these roles."""
    pairs = ((unit, member) for unit in view.monitor.units for member in unit.members if member.role in roles)
    return any(member.nodes and resource in (unit.id, member.id) for unit, member in pairs)


def _refusals(unit: Unit, view: View, explained: bool) -> Iterator[tuple[ReportedNode, Message]]:
    """Return the nodes, each with the reason why it cannot run the role. `explained`: there are others."""
    excluded = {node: why for node, why in exclusions(unit, view, _no_constraint).items() if why.code != LOCKED_OUT}
    for node in view.monitor.nodes:
        reason = excluded.get(node.name) or _negative_score(node, unit, view)
        if not reason or reason.code == "why-node-too-small":
            reason = capacity.missing_capacity(unit, node, view) or reason
        reason = node_refusal(node) or reason
        yield node, reason or say("why-node-possible" if explained else "why-node-unknown", node=node.name)


def _no_constraint(identity: str) -> bool:
    return False


def _negative_score(node: ReportedNode, unit: Unit, view: View) -> Message:
    """Return that the node has a negative score, or NOTHING. Roles never start there, even if no other node is left."""
    own_scores = [scores(location, view).get(node.name, 0) for location in _locations(names_of(unit), view)]
    score = add_scores(*own_scores, view.health.get(node.id, 0))
    return say("why-node-avoided", node=node.name, score=score) if score < 0 else NOTHING


def explain_refusal(unit: Unit, node: ReportedNode, view: View, forecast: View) -> Iterator[Message]:
    """Return why a node cannot take a running role. `forecast` contains the predicted placement of all roles."""
    if reason := without_quorum(view):
        yield reason
        return
    stopped = replace(unit, members=tuple(replace(member, nodes=()) for member in unit.members))
    conflicts = list(_colocation_conflicts(node, names_of(unit), forecast))
    yield from conflicts
    reason = next(reason for other, reason in _refusals(stopped, view, False) if other is node)
    if not (conflicts and reason.code in ("why-node-unknown", "why-partner-excluded")):
        yield reason


def _colocation_conflicts(node: ReportedNode, names: frozenset[str], forecast: View) -> Iterator[Message]:
    """Return the roles that must run on the same node but do not, or that must not but do."""
    members = ((unit.id, member) for unit in forecast.monitor.units for member in unit.members)
    roles_on_node = {name for role, member in members if node.id in member.nodes for name in (role, member.id)}
    for colocation in constraints_of(names, forecast.cib.constraints.colocations):
        if colocation.follower_role or colocation.leader_role:
            continue
        is_follower = colocation.follower in names
        score = score_text(colocation.score)
        if is_follower and colocation.score >= INFINITY and colocation.leader not in names | roles_on_node:
            yield say("why-together-must", roles=colocation.leader, score=score, constraint=colocation.id)
        other = colocation.leader if is_follower else colocation.follower
        if colocation.score <= -INFINITY and other in roles_on_node - names:
            yield say("why-apart-must", roles=other, score=score, constraint=colocation.id)


def _constraint_reasons(names: frozenset[str], view: View) -> Iterator[Message]:
    yield from _colocation_reasons(names, view.cib)
    for order in constraints_of(names, view.cib.constraints.orders):
        if not order.serializes_stops and (order.is_symmetrical or not order.names_stop):
            yield from _order_reasons(order, names)
    granted = {ticket.id: ticket.granted for ticket in view.monitor.tickets}
    for ticket in constraints_of(names, view.cib.constraints.tickets):
        if granted.get(ticket.ticket):
            yield say("why-ticket-granted", ticket=ticket.ticket, constraint=ticket.id)


def _colocation_reasons(names: frozenset[str], cib: Cib) -> Iterator[Message]:
    """Return one message for each constraint, with all roles that it names."""
    roles_by_reason: dict[tuple[str, str, int, str], list[str]] = {}
    for colocation in constraints_of(names, cib.constraints.colocations):
        is_follower = colocation.follower in names
        role = colocation.leader if is_follower else colocation.follower
        instance_role = (colocation.follower_role or colocation.leader_role) if is_follower else ""
        if role not in names:
            code = _colocation_code(colocation, is_follower)
            reason = code, colocation.id, colocation.score, instance_role
            roles_by_reason.setdefault(reason, []).append(role)
    for (code, constraint, score, instance_role), roles in roles_by_reason.items():
        facts = {"roles": ", ".join(dict.fromkeys(roles)), "score": score_text(score), "constraint": constraint}
        yield say(code, **facts, **({"kind": instance_role} if instance_role else {}))


def _colocation_code(colocation: Colocation, is_follower: bool) -> str:
    score = colocation.score
    if is_follower and colocation.follower_role:
        return "why-role-follows"
    if is_follower and colocation.leader_role:
        return "why-together-in-role-must" if score >= INFINITY else "why-together-in-role"
    if colocation.follower_role or colocation.leader_role:  # applies only to instances with that role
        return "why-followed" if score > 0 else "why-apart"
    if score < 0:
        return "why-apart-must" if score <= -INFINITY else "why-apart"
    if not is_follower:
        return "why-followed"
    return "why-together-must" if score >= INFINITY else "why-together"


def _order_reasons(order: Order, names: frozenset[str]) -> Iterator[Message]:
    if before := ", ".join(order.before(names)):
        if order.mandatory and not order.is_symmetrical:
            yield say("why-after-only", roles=before, constraint=order.id)
        else:
            yield say("why-after-must" if order.mandatory else "why-after", roles=before, constraint=order.id)
    if after := ", ".join(order.after(names)):
        yield say("why-before", roles=after, constraint=order.id)


def _locations(names: frozenset[str], view: View) -> list[Location]:
    return view.locations(sorted(names))


def _location_reasons(names: frozenset[str], view: View) -> Iterator[Message]:
    """Return preferred and forbidden nodes, strongest first."""
    locations = _locations(names, view)
    for location in sorted(locations, key=lambda location: (-abs(location.score), location.node)):
        if location.unsupported_rule or not location.node:
            yield say("why-rule", constraint=location.id)
            continue
        facts = {"node": location.node, "score": score_text(location.score), "constraint": location.id}
        if is_console_move(location.id):
            yield say("why-console-move", **facts)
        elif location.score <= -INFINITY:
            yield say("why-never", **facts)
        elif location.score >= INFINITY:
            yield say("why-always", **facts)
        elif location.score:
            yield say("why-prefers" if location.score > 0 else "why-avoids", **facts)
    never = (location for location in locations if location.score <= -INFINITY)
    forbidden = {location.node for location in never if not location.unsupported_rule}
    for ban in bans(names, view):  # Pacemaker reports the nodes to which rules apply now
        if ban.node not in forbidden:
            yield say("why-never", node=ban.node, score="-INFINITY", constraint=ban.id)
    stickiness = {view.cib.meta(name, "resource-stickiness") for name in names} - {"", "0"}
    yield from (say("why-stays", score=name) for name in sorted(stickiness))
