"""Plans and starts a patching run."""

from datetime import datetime
from typing import Annotated

from django.http import HttpResponse
from django.utils import timezone
from pydantic import Field

from clustermgr.maintenance.api.patching_values import Method, PatchingRun, describe_run
from clustermgr.maintenance.domain.patching.impacts import beyond_plan, planned_impact, with_impact, without_rule
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.shutdown import NamedMachine
from clustermgr.maintenance.domain.patching.tied_machines import named_machine, plan_for_node, tied_machines
from clustermgr.maintenance.presenters.patching.plan import (
    RETURN_MINUTES,
    can_restart,
    usual_order,
    usual_return_minutes,
)
from clustermgr.maintenance.services import checks_for_programs, requesters
from clustermgr.maintenance.services import patching as runs
from clusters.api.acting.impact_values import ImpactFields, SentImpact, impact_text, interruptions_json, sent_impact
from clusters.api.acting.risk_values import RiskName, name_of_risk
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.finding import Finder
from clusters.api.routes import route
from clusters.api.schemas import Input, MessageOut, Output, json_response
from clusters.api.tasks.shared_fields import message_or_null
from clusters.api.verdict_values import VerdictValue, verdict_json
from clusters.domain.actions.definition import Risk
from clusters.domain.messages import say
from clusters.domain.requests.out_of_service import run_refusal
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.ledger import clocks
from clusters.ledger.snapshots import Snapshot
from clusters.models import Cluster
from clusters.operations import approvals
from clusters.operations.services import Refused
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.words.names import names_of
from vms.domain.items import VirtualMachine


class RunSettings(Input):
    nodes: list[Annotated[str, Field(max_length=255)]] | None = Field(
        None, min_length=1, max_length=1000, description="Ids or names, in their order. Without it: all nodes."
    )
    unattended: bool = Field(False, description="Continue after a failure, until a third of the nodes have failed.")
    fail_back: bool = Field(True, description="Move the roles back to each patched node.")
    at_once: int = Field(1, ge=1, le=2, description="How many nodes are patched at the same time.")
    return_minutes: int | None = Field(
        None,
        ge=min(RETURN_MINUTES),
        le=max(RETURN_MINUTES),
        description="How long a node may need to return. Without it: 15, or 30 on Windows.",
    )
    reason: str = Field("", max_length=500)
    shut_down: list[Annotated[str, Field(max_length=255)]] = Field(
        [],
        max_length=1000,
        description="Machines that the run may shut down if they cannot leave their node. It starts them afterwards.",
    )
    send_report: bool = Field(False, description="At the end, send one message to the receivers of alerts.")
    live_migrate_all: bool = Field(
        False, description="Live migrate machines with low priority, too. A drain pauses them."
    )
    impact: SentImpact = ""


class NewPatchingRun(RunSettings):
    at: str | None = Field(
        None,
        max_length=50,
        description="22:00 or 2027-01-12T22:00, in the cluster's time zone unless it has an offset. Without it: now.",
    )
    method: Method = Field(
        "wait",
        description="What happens to a drained node. wait: you patch it and confirm. restart: the console restarts it. "
        "command: the console runs the patch command, or Windows Update.",
    )


class PlannedNode(Output):
    id: str
    name: str
    roles: Annotated[int, Field(description="The number of its roles.")]
    refusal: Annotated[
        MessageOut | None, Field(description="Why the node could not be drained now. The run would wait.")
    ]
    verdict: Annotated[VerdictValue, Field(description="Whether the drain and the restart of the node lose anything.")]
    cannot_leave: Annotated[list[str], Field(description="The running machines that `shut_down` can name.")]


class PatchingPlan(ImpactFields):
    begins_at: datetime
    method: Method
    nodes: list[PlannedNode]
    risk: RiskName
    needs_approval: Annotated[bool, Field(description="The run would wait for the approval of a second person.")]
    warning: Annotated[
        MessageOut | None, Field(description="What can pause the run although nothing is wrong with the cluster.")
    ]


@route(
    "POST",
    "clusters/{cluster}/patching",
    Scope.ACT,
    response={200: PatchingPlan, 202: PatchingRun},
    tag="Patching",
    can_check=True,
)
def start_patching(request: ApiRequest, cluster: str, body: NewPatchingRun, check: bool = False) -> HttpResponse:
    """Patch the nodes one after another, now or at a later time."""
    found = request.caller.cluster(cluster)
    now = timezone.now()
    snapshot = snapshot_of(found)
    run = requested_run(found, snapshot, body, now)
    if not check:
        row = runs.start(found, run, request.caller.user, body.reason.strip(), now)
        return json_response(describe_run(found.slug, row, names_of(snapshot.state)), 202)
    if reason := runs.start_refusal(found, run, now):
        raise ApiProblem(409, reason, names=names_of(snapshot.state))
    return json_response(plan_of(request, found, run, body.method, now))


def plan_of(request: ApiRequest, cluster: Cluster, run: Run, method: Method, now: datetime) -> PatchingPlan:
    state = snapshot_of(cluster).state
    impact = planned_impact(run, state)
    return PatchingPlan(
        impact=impact_text(impact),
        interruptions=interruptions_json(without_rule(impact), state),
        begins_at=run.begins_at,
        method=method,
        nodes=_planned(cluster, state, run, now),
        risk=name_of_risk(Risk.INTERRUPTS),
        needs_approval=approvals.is_needed(cluster, Risk.INTERRUPTS),
        warning=message_or_null(requesters.warning(request.caller.user), {}),
    )


def requested_run(cluster: Cluster, snapshot: Snapshot, body: NewPatchingRun, now: datetime) -> Run:
    """Return the requested run. Raises ApiProblem."""
    state = snapshot.state
    if snapshot.at is None or not state.nodes():
        raise ApiProblem(409, say("found-never-observed"))
    if body.method == "restart" and not can_restart(state):
        raise ApiProblem(409, say("patching-cannot-restart"), field="method")
    begins_at = clocks.present_time(cluster.pk, snapshot, now)
    try:
        begins_at = begins_at if body.at is None else runs.beginning(cluster, body.at, begins_at)
    except Refused as refused:
        raise ApiProblem(422, refused.message, field="at") from None
    run = Run(
        tuple(map(NodeWork, _nodes(state, body.nodes))),
        begins_at,
        restarts=body.method == "restart",
        runs_command=body.method == "command",
        unattended=body.unattended,
        fails_back=body.fail_back,
        at_once=body.at_once,
        return_minutes=body.return_minutes or usual_return_minutes(state),
        may_shut_down=tuple(dict.fromkeys(_machine(state, name) for name in body.shut_down)),
        sends_report=body.send_report,
        live_migrates_all=body.live_migrate_all,
    )
    if impact := sent_impact(body.impact):
        run = with_impact(run, impact)
    if difference := beyond_plan(run, state):
        raise ApiProblem(409, difference, names=names_of(state))
    return run


def _machine(state: State, name: str) -> NamedMachine:
    machine = state.find(VirtualMachine, Finder(state).find("role", name, field="shut_down").id)
    if machine is None:
        raise ApiProblem(422, say("patching-not-a-machine", name=name), field="shut_down")
    return named_machine(state, machine)


def _nodes(state: State, named: list[str] | None) -> list[str]:
    """Return the ids of the named nodes, or of those that the page selects."""
    if named is None:
        nodes = [node.id for node in usual_order(state)]
        return [node for node in nodes if not run_refusal(state, [node])] or nodes
    finder = Finder(state)
    return list(dict.fromkeys(finder.find("node", name, field="nodes").id for name in named))


def _planned(cluster: Cluster, state: State, run: Run, now: datetime) -> list[PlannedNode]:
    names = names_of(state)
    analysis = OutageAnalysis(state)
    verdicts = checks_for_programs.verdicts(cluster, state, (work.node for work in run.nodes), now)
    return [
        {
            "id": work.node,
            "name": names.get(work.node, work.node),
            "roles": sum(role.is_workload for role in state.roles_on(work.node)),
            "refusal": message_or_null(plan_for_node(state, work.node, run.may_shut_down, analysis=analysis)[1], names),
            "verdict": verdict_json(verdicts[work.node], names),
            "cannot_leave": [names.get(role, role) for role in tied_machines(state, work.node, analysis=analysis)],
        }
        for work in run.nodes
    ]
