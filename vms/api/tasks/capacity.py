"""Says how many nodes a cluster can lose, and answers the questions of the page "Forecast"."""

from typing import Annotated

from django.http import HttpResponse
from ninja import Query
from pydantic import BaseModel, Field

from clusters.api.caller import ApiRequest
from clusters.api.reading.finding import find
from clusters.api.reading.lists import Age, age_of
from clusters.api.reading.moments import moment_of
from clusters.api.routes import route
from clusters.api.schemas import MessageOut, Output, json_response
from clusters.api.tasks.shared_fields import message_or_null
from clusters.api.verdict_values import VerdictValue, verdict_json
from clusters.domain.bookings import memory_in_use
from clusters.domain.commands.setting_values import GB
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, say
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.age import OLD_DATA
from clusters.domain.verdicts.margin import Margin, NodeFailure, margin, single_failures
from clusters.domain.verdicts.verdict import YES, Verdict, join
from clusters.domain.verdicts.votes import Votes, witness_nodes
from clusters.presenters.words.names import names_of
from vms.domain import capacity
from vms.domain.setting_specs import MAX_MEMORY_GB
from vms.forms.capacity import DEFAULT_MEMORY_MB, MAX_MACHINES


class CapacityQuestions(BaseModel):
    count: int | None = Field(None, ge=0, le=MAX_MACHINES, description="Plan with so many new virtual machines.")
    memory_mb: int | None = Field(None, ge=32, le=MAX_MEMORY_GB * GB, description="Of each. Without it: 8 GB.")
    lost: list[Annotated[str, Field(max_length=255)]] = Field(
        [], max_length=100, description="Plan without these nodes."
    )


class Survives(Output):
    """How many nodes may fail at the same moment, whichever they are. Null: unknown."""

    nodes: Annotated[int | None, Field(description="The smaller of the two numbers.")]
    by_quorum: Annotated[int | None, Field(description="The cluster keeps its quorum.")]
    by_memory: Annotated[
        int | None, Field(description="All roles can restart for certain, by memory and all other limits.")
    ]
    is_exact: Annotated[
        bool, Field(description="False if facts are missing, or combinations are too many: `by_memory` may be larger.")
    ]


class StrandedRole(Output):
    id: Annotated[str | None, Field(description="Null for a planned virtual machine.")]
    name: str | None
    memory_mb: int | None


class StoppedRole(StrandedRole):
    reason: MessageOut | None


class NodeLoss(Output):
    node: str
    node_name: str
    stranded: Annotated[list[StrandedRole], Field(description="The roles that no other node could take.")]


class NodeCapacity(Output):
    id: str
    name: str
    memory_mb: int | None
    used_mb: Annotated[int | None, Field(description="By roles.")]


class CapacityPlan(Output):
    keeps_running: Annotated[bool, Field(description="The new machines fit, the quorum stays, and all roles restart.")]
    verdict: VerdictValue
    added: Annotated[int, Field(description="The number of new machines for which there is room.")]
    refusal: Annotated[MessageOut | None, Field(description="Why there is no room for the next one.")]
    has_quorum: bool
    stopped: Annotated[
        list[StoppedRole], Field(description="The roles that fit on no other node. Without quorum, all stop.")
    ]
    next_losses: Annotated[list[NodeLoss], Field(description="As `losses`, for one more node.")]


class Capacity(Age):
    survives: Survives
    verdict: Annotated[VerdictValue, Field(description="Whether any one node can fail.")]
    unknown: Annotated[MessageOut | None, Field(description="Why a number or the plan is unknown.")]
    losses: Annotated[
        list[NodeLoss], Field(description="The nodes whose failure alone would leave roles without a node.")
    ]
    nodes: list[NodeCapacity]
    plan: Annotated[CapacityPlan | None, Field(description="Null without a question, or if the result is unknown.")]


@route("GET", "clusters/{cluster}/capacity", Scope.READ, response=Capacity, tag="Capacity")
def get_capacity(request: ApiRequest, cluster: str, query: Query[CapacityQuestions]) -> HttpResponse:
    """Show how many nodes the cluster can lose.

    With `count`, `memory_mb` or `lost`, `plan` says whether everything still runs with more machines and fewer nodes.
    """
    moment = moment_of(request.caller.cluster(cluster))
    state = moment.state
    names = names_of(moment.state)
    count = int(bool(query.memory_mb)) if query.count is None else query.count
    lost = {find(state, "node", name, field="lost").id for name in query.lost}
    unknown = capacity.unknown(state, count)
    survived = None if capacity.unknown(state, 0) else margin(state, at_once=True, counts_votes=False)
    has_plan = not unknown and bool(count or lost or query.count is not None)
    used = memory_in_use(state)
    age = OLD_DATA if moment.stale else YES
    doubt = survived.missing[0].message if survived and survived.missing and not survived.certain else NOTHING
    return json_response(
        Capacity(
            **age_of(moment),
            survives=_survives(state, survived, moment.stale),
            unknown=message_or_null(unknown or (say("capacity-data-old") if moment.stale else doubt), names),
            verdict=verdict_json(join((age, margin(state).for_one_node)), names),
            losses=[_loss(loss) for loss in single_failures(state) if loss.stranded] if survived else [],
            nodes=[
                {
                    "id": node.id,
                    "name": node.name,
                    "memory_mb": node.memory_mb or None,
                    "used_mb": None if node.is_memory_unknown else used[node.id],
                }
                for node in state.nodes()
            ],
            plan=_plan(state, count, query.memory_mb or DEFAULT_MEMORY_MB, lost, age) if has_plan else None,
        )
    )


def _survives(state: State, survived: Margin | None, stale: bool) -> Survives:
    """Old data gives no numbers, because scripts take a node out of service on their word."""
    cluster = state.cluster
    is_known = not stale and bool(state.nodes()) and cluster.has_quorum is not None
    by_quorum = None
    if is_known:
        by_quorum = max(0, cluster.survives) if cluster.has_quorum else 0
    if by_quorum and witness_nodes(state):
        by_quorum = min(by_quorum, Votes.of(state).spare)
    by_memory = survived.certain if survived and is_known and (survived.certain or not survived.nodes) else None
    if by_quorum == 0:
        nodes = 0
    elif by_quorum is None or by_memory is None:
        nodes = None
    else:
        nodes = min(by_quorum, by_memory)
    return {
        "nodes": nodes,
        "by_quorum": by_quorum,
        "by_memory": by_memory,
        "is_exact": survived is None or (survived.is_exact and not survived.missing),
    }


def _plan(state: State, count: int, memory_mb: int, lost: set[str], age: Verdict) -> CapacityPlan:
    failing = [node.id for node in state.nodes() if node.id in lost and node.state in IN_SERVICE]
    plan = capacity.plan(state, count, memory_mb, failing)
    verdict = join((age, plan.verdict))
    names = names_of(state)
    return {
        "keeps_running": verdict.is_yes,
        "verdict": verdict_json(verdict, names),
        "added": plan.added,
        "refusal": message_or_null(plan.refusal, names),
        "has_quorum": plan.votes.quorum,
        "stopped": [{**_role(one.role), "reason": message_or_null(one.reason, names)} for one in plan.stopped],
        "next_losses": [_loss(loss) for loss in plan.next_losses],
    }


def _loss(loss: NodeFailure) -> NodeLoss:
    return {"node": loss.node.id, "node_name": loss.node.name, "stranded": [_role(role) for role in loss.stranded]}


def _role(role: Role) -> StrandedRole:
    if capacity.is_new(role):
        return {"id": None, "name": None, "memory_mb": role.memory_mb}
    return {"id": role.id, "name": role.name, "memory_mb": role.memory_mb}
