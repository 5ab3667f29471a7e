"""The short form of the interruptions of a run: for its schedule, and for its request for approval."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.domain.patching.impacts import (
    FailbackCause,
    RunAssessment,
    has_rule,
    impact_of_run,
    interrupted_by_failback,
    without_rule,
)
from clustermgr.maintenance.domain.patching.run import Run
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.impact import Impact, role_key
from clusters.presenters.impacts import ShownImpact, present_impact
from clusters.presenters.words.sentences import sentence

FAILBACK_REASONS = {
    FailbackCause.SETTING: lazy(
        "Failback to a preferred owner interrupts %(roles)s, because the cluster does not use live migration for it."
    ),
    FailbackCause.EARLIER_DRAIN: lazy(
        "Failback after an earlier drain interrupts %(roles)s, because the cluster does not use live migration for it."
    ),
}


@dataclass(frozen=True, slots=True)
class RunImpact:
    """The content of `maintenance/patching/impact.html`."""

    named: ShownImpact
    reasons: tuple[str, ...]
    rule: str = ""


def present_run_impact(run: Run, state: State) -> RunImpact:
    """Return what was confirmed, or else what the run would do now."""
    impact = impact_of_run(run) or RunAssessment(run, state).harms
    reasons = tuple(_failback_reasons(run, impact, state))
    if not has_rule(impact):
        return RunImpact(present_impact(impact, state), reasons)
    named = present_impact(without_rule(impact), state)
    rule = sentence(say("patching-rule"))
    return RunImpact(replace(named, confirmed=impact), reasons, rule)


def _failback_reasons(run: Run, impact: Impact, state: State) -> Iterator[str]:
    """Explain why the plan names roles that a drain alone may not interrupt."""
    for cause, roles in interrupted_by_failback(run, state).items():
        if named := [role for role in roles if impact.interruption_of(role_key(role.id))]:
            yield FAILBACK_REASONS[cause] % {"roles": listed(named)}
