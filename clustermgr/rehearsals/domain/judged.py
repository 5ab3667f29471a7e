"""What the analysis says about each rehearsal. It looks at the cluster itself, and so knows more than a copy."""

from collections.abc import Mapping

from clustermgr.rehearsals.domain.cases import Case, RehearsalKind, faults_of, serving_nodes
from clustermgr.rehearsals.domain.results import Obstacle
from clusters.domain.commands import InjectFault
from clusters.domain.forecast import Forecast
from clusters.domain.requests.out_of_service import patching_verdict
from clusters.domain.verdicts.forecasts import with_plan
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.of_commands import together
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict, join

Plans = Mapping[str, Forecast]
"""By node: what the cluster's own scheduler plans for its failure."""

BY_CAUSE = {
    "no-possible-owner": Obstacle.OWNERS,
    "anti-affinity-conflict-anywhere": Obstacle.RULES,
    "affinity-rule-conflict-anywhere": Obstacle.RULES,
}


def verdict_on_case(analysis: OutageAnalysis, case: Case, plans: Plans) -> Verdict:
    """Return what the cluster loses in the rehearsal. The analysis stays unchanged."""
    state = analysis.state
    if case.drill is RehearsalKind.PATCHING:
        return join(patching_verdict(state, node.id, analysis=analysis) for node in serving_nodes(state))
    faults = [InjectFault(fault) for fault in faults_of(case, state)]
    verdict = join(map(analysis.copy().apply_outage, together(faults, state)))
    plan = plan_of(case, plans)
    return with_plan(verdict, plan, state, faults) if plan else verdict


def plan_of(case: Case, plans: Plans) -> Forecast | None:
    return plans.get(case.target) if case.drill is RehearsalKind.NODE else None


def obstacles_in(verdict: Verdict) -> dict[str, Obstacle]:
    """Return why each role is lost."""
    return {role: _obstacle(reason) for reason in reversed(verdict.reasons) for role in reason.roles}


def _obstacle(reason: Reason) -> Obstacle:
    return Obstacle.MEMORY if reason.limit is Limit.MEMORY else BY_CAUSE.get(reason.cause.code, Obstacle.OTHER)
