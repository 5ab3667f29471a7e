"""Where the analysis cannot know what Pacemaker would do after a node's failure, the plan of its scheduler decides.

The backend asks the scheduler, and notes the answer among the remarks of the node. The remark names the facts on
which the answer rests, so it does not count for a state with other facts, such as one with a larger machine.
"""

from dataclasses import replace
from hashlib import sha256

from clusters.domain.affinity import AffinityRule
from clusters.domain.items import Node, Resource, Role
from clusters.domain.messages import Message, from_parameter, say, to_parameter
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.role_needs import LACKS_CAPACITY, NOT_UNDERSTOOD
from clusters.domain.verdicts.any_order import ABOUT_ORDER
from clusters.domain.verdicts.overfilling import MEMORY_IGNORED
from clusters.domain.verdicts.verdict import Limit, Verdict, join, no

DECIDED_BY_PLAN = frozenset({*NOT_UNDERSTOOD, LACKS_CAPACITY, MEMORY_IGNORED.code, *ABOUT_ORDER})
PLAN_FITS = "failure-plan-fits"
PLAN_LOSES = "failure-plan-loses"


def needs_plan(verdict: Verdict) -> bool:
    return not verdict.reasons and any(one.cause.code in DECIDED_BY_PLAN for one in verdict.missing)


def without_planned_doubts(verdict: Verdict, knows_order: bool = True) -> Verdict:
    """Only a cluster's own scheduler knows its order. The forecast for Windows uses that of the simulator."""
    decided = DECIDED_BY_PLAN if knows_order else DECIDED_BY_PLAN - ABOUT_ORDER
    return replace(verdict, missing=tuple(one for one in verdict.missing if one.cause.code not in decided))


def basis_of(capacity: Capacity) -> str:
    """Return a digest of the facts on which a plan, and the verdict on it, depend."""
    state = capacity.state
    facts = (
        *((node.id, str(node.state), node.paused, node.memory_mb) for node in state.nodes()),
        *(_facts_of(role, capacity) for role in state.all(Role)),
        *((resource.id, resource.possible_owners) for resource in state.all(Resource)),
        *((machine.node, machine.memory_mb) for machine in capacity.other_machines),
        *state.all(AffinityRule),
    )
    return sha256("\n".join(sorted(map(ascii, facts))).encode()).hexdigest()[:16]


def _facts_of(role: Role, capacity: Capacity) -> tuple[object, ...]:
    lacks = capacity.lacks(role)
    place = role.id, str(role.state), role.owner, role.memory_mb, sorted(lacks.closed), sorted(lacks.doubtful)
    return *place, int(role.priority), role.preferred_owners, role.anti_affinity, role.apart_always


def as_remark(planned: Verdict, basis: str) -> Message:
    """Return the remark for a node, from the verdict on its failure together with the plan."""
    if not planned.reasons:
        return say("failure-plan-fits", basis=basis)
    first = planned.reasons[0]
    why, roles = to_parameter([first.message]), " ".join(first.roles)
    return say("failure-plan-loses", why=why, limit=first.limit, roles=roles, basis=basis)


def plan_of(node: Node) -> Message | None:
    return next((remark for remark in node.remarks if remark.code in (PLAN_FITS, PLAN_LOSES)), None)


def with_failure_plan(verdict: Verdict, node: Node, basis: str) -> Verdict:
    """Return the verdict on the failure of this node alone, with what the scheduler has said about these facts."""
    plan = plan_of(node)
    found = dict(plan.params) if plan else {}
    if plan is None or found.get("basis") != basis:
        return verdict
    if plan.code == PLAN_FITS:
        return without_planned_doubts(verdict)
    return join((verdict, no(Limit(found["limit"]), from_parameter(found["why"])[0], found["roles"].split())))
