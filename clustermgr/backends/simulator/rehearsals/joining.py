"""Joins a rehearsal on a copy with the verdict on the original, so that the worse answer wins."""

from dataclasses import replace

from clustermgr.backends.simulator.rehearsals.trial import Trial
from clustermgr.rehearsals.domain import results
from clustermgr.rehearsals.domain.cases import RehearsalKind
from clustermgr.rehearsals.domain.results import Obstacle, Outcome
from clusters.domain.forecast import Forecast
from clusters.domain.messages import say
from clusters.domain.verdicts.recorded import INCOMPLETE
from clusters.domain.verdicts.verdict import Limit, Verdict


def joined_trial(trial: Trial, verdict: Verdict, plan: Forecast | None, running: int) -> Trial:
    """Return the trial as the report shows it. With a `plan` of the cluster's scheduler, the copy gives only times."""
    outcome = trial.outcome
    case = outcome.case
    is_patching = case.drill is RehearsalKind.PATCHING
    lacks_quorum = any(reason.limit is Limit.QUORUM for reason in verdict.reasons)
    if lacks_quorum and not is_patching:
        return Trial(Outcome(case, results.RehearsalVerdict.STOPS, lost=running), lacks_quorum=True)
    if outcome.verdict is results.RehearsalVerdict.STOPS and not lacks_quorum:
        return _without_result(outcome, verdict)
    is_incomplete = any(fact.message == INCOMPLETE for fact in verdict.missing)
    if is_incomplete and case.drill is RehearsalKind.VOLUME and not outcome.lost_groups:
        return _without_result(outcome, verdict)  # the missing facts may hide a group on this volume
    if plan:
        trial = _as_planned(trial, verdict, plan)
    if verdict.reasons and trial.outcome.verdict is not results.RehearsalVerdict.BLOCKED:
        return _with_losses(trial, verdict, is_patching)
    is_hopeful = trial.outcome.verdict is results.RehearsalVerdict.SURVIVES or case.drill is RehearsalKind.VOLUME
    return _without_result(outcome, verdict) if verdict.missing and is_hopeful else trial


def _without_result(outcome: Outcome, verdict: Verdict) -> Trial:
    """Return the trial with the first missing fact. If there is none, only the copy has lost its quorum."""
    reason = verdict.missing[0].message if verdict.missing else say("drill-votes-differ")
    if verdict.missing and verdict.missing[0].limit is Limit.MEMORY:
        reason = say("drill-memory-unread")
    elif reason.code == "verdict-volume-users-unknown":
        reason = say("drill-disks-unread")
    return Trial(Outcome(outcome.case, results.RehearsalVerdict.UNKNOWN, reason=reason))


def _as_planned(trial: Trial, verdict: Verdict, plan: Forecast) -> Trial:
    """Return the trial without the losses that only the copy has."""
    obstacles = {role: found for role, found in trial.obstacles.items() if role in verdict.lost_roles}
    seconds = trial.outcome.interruption_s if plan.interrupted else 0
    outcome = Outcome(trial.outcome.case, results.RehearsalVerdict.SURVIVES, plan.interrupted, len(obstacles), seconds)
    return replace(trial, outcome=outcome, obstacles=obstacles, is_planned=True)


def _with_losses(trial: Trial, verdict: Verdict, is_patching: bool) -> Trial:
    """No change is tried against a loss that the copy does not have: it would always seem to help."""
    outcome = trial.outcome
    if is_patching:
        reason = verdict.reasons[0].message
        return Trial(replace(outcome, verdict=results.RehearsalVerdict.BLOCKED, reason=reason), other_reason=reason)
    if outcome.case.drill is RehearsalKind.VOLUME:
        lost = max(outcome.lost, len(verdict.lost_roles))
        return replace(trial, outcome=replace(outcome, verdict=results.RehearsalVerdict.LOSES, lost=lost))
    # With too little memory, the copy may leave other roles offline than the analysis, but as many.
    is_explained = outcome.lost >= len(verdict.lost_roles) > 0
    further = [] if is_explained else [role for role in verdict.lost_roles if role not in trial.obstacles]
    unrecovered = [role for reason in verdict.reasons if reason.limit is Limit.RECOVERY for role in reason.roles]
    others = dict.fromkeys((*further, *unrecovered), Obstacle.OTHER)
    reason = next((one.cause for one in verdict.reasons if others.keys() & set(one.roles)), trial.other_reason)
    outcome = replace(
        outcome,
        verdict=results.RehearsalVerdict.LOSES,
        lost=outcome.lost + len(further),
        restarted=outcome.restarted if trial.is_planned else max(outcome.restarted - len(further), 0),
        reason=verdict.reasons[0].message if further or not verdict.lost_roles else outcome.reason,
    )
    return replace(trial, outcome=outcome, obstacles={**trial.obstacles, **others}, other_reason=reason)
