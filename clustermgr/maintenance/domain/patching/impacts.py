"""The interruptions that a patching run announces, and the limit that they set for its steps.

A run takes hours, and a schedule lasts for months. So both confirm a rule beside the roles that can be named today.
"""

import json
from collections.abc import Iterator, Sequence
from dataclasses import replace
from enum import Enum, auto
from functools import cached_property

from clustermgr.maintenance.domain.patching.low_priority import low_priority_machines
from clustermgr.maintenance.domain.patching.requests import Request
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.shutdown import NamedMachine
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import ActionContext, Risk
from clusters.domain.commands import PauseNode
from clusters.domain.impacts.grades import Treatment, interrupted
from clusters.domain.impacts.of_nodes import FAILS_BACK, drained
from clusters.domain.impacts.of_roles import dependents_of
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.requests.confirmed import beyond
from clusters.domain.state import State
from clusters.domain.values.impact import (
    ANY_MACHINE,
    ANY_OTHER_ROLE,
    LOST,
    Down,
    Impact,
    RoleInterruption,
    combined,
    impact_json,
    of_entries,
    of_interruptions,
    role_key,
    stored_impact,
)
from clusters.domain.values.traits import Trait
from vms.domain.commands import ShutDownMachine

RULE = of_interruptions((RoleInterruption(ANY_MACHINE, Down.PAUSED), RoleInterruption(ANY_OTHER_ROLE, Down.SHUT_DOWN)))
OF_FAILBACK = of_entries((key, "roles-restart-elsewhere", int(Risk.INTERRUPTS)) for key in RULE.objects)
"""This effect only repeats an interruption, whose grade is still compared."""


class FailbackCause(Enum):
    """Why a role moves back when its node is resumed."""

    SETTING = auto()
    EARLIER_DRAIN = auto()


class RunAssessment(Assessment):
    """The drains of a run, with what the run does before and after them."""

    def __init__(self, run: Run, state: State, *, with_failback: bool = True) -> None:
        super().__init__((PauseNode(work.node) for work in run.nodes), state)
        self.run = run
        self.with_failback = with_failback

    @cached_property
    def harms(self) -> Impact:
        return of_interruptions(self.interruptions)

    @cached_property
    def interruptions(self) -> list[RoleInterruption]:
        found = [*_shutdowns(self.run), *_of_drains(self.run, self.state)]
        if self.with_failback:
            found += _of_failback(self.run, self.state)
        if Trait.PLACES_CONTINUOUSLY in self.state.cluster.traits:
            for role in {interruption.role for interruption in found}:
                found += dependents_of(self.state, role, is_lost=False)
        return found


def planned_impact(run: Run, state: State) -> Impact:
    """Return what a person confirms with the run."""
    return combined(RunAssessment(run, state).harms, RULE)


def impact_of_run(run: Run) -> Impact | None:
    """Return what was confirmed. Programs and earlier versions may have stored nothing."""
    return stored_impact(json.loads(run.confirmed)) if run.confirmed else None


def with_impact(run: Run, impact: Impact) -> Run:
    """Return the run that is limited to these interruptions. Naming a machine to shut down confirms that, too."""
    confirmed = of_interruptions((*impact.interruptions(), *_shutdowns(run)))
    return replace(run, confirmed=json.dumps(impact_json(confirmed), sort_keys=True))


def has_rule(impact: Impact) -> bool:
    return impact.only(RULE.objects).objects == RULE.objects


def without_rule(impact: Impact) -> Impact:
    return impact.only(key for key in impact.objects if key not in RULE.objects)


def beyond_plan(run: Run, state: State) -> Message:
    """Return what the whole run would do now beyond what was confirmed, or NOTHING."""
    return beyond(impact_of_run(run), RunAssessment(run, state))


def beyond_for_node(run: Run, work: NodeWork, to_shut_down: Sequence[NamedMachine], state: State) -> Message:
    """Return the same for one drain, so that no machine is shut down or moved for a drain that is then refused."""
    alone = replace(run, nodes=(work,), may_shut_down=tuple(to_shut_down))
    return beyond(impact_of_run(run), RunAssessment(alone, state, with_failback=False))


def impact_of_step(run: Run, request: Request) -> Impact | None:
    """Return the limit of an operation. Steps that clean up have none."""
    confirmed = impact_of_run(run)
    if confirmed is None or request.ends_mode:
        return None
    if isinstance(request.command, ShutDownMachine):  # it stays off until a later step starts it
        return combined(confirmed, of_entries([(role_key(request.command.role), LOST, 1)]))
    if request.shutdown is not None:
        return None
    return combined(confirmed, OF_FAILBACK)


def _shutdowns(run: Run) -> list[RoleInterruption]:
    cause = say("cause-named-to-shut-down")
    return [RoleInterruption(role_key(machine.role), Down.SHUT_DOWN, cause=cause) for machine in run.may_shut_down]


def _of_drains(run: Run, state: State) -> Iterator[RoleInterruption]:
    context = ActionContext(state)
    handled = {machine.role for machine in run.may_shut_down}
    for work in run.nodes:
        if run.live_migrates_all:
            handled.update(role.id for role in low_priority_machines(context, work.node))
        yield from (one for one in drained(state, work.node) if one.role not in handled)


def _of_failback(run: Run, state: State) -> Iterator[RoleInterruption]:
    for role, why in _returning_roles(run, state):
        cause = FAILS_BACK if why is FailbackCause.SETTING else say("cause-failback-after-drain")
        yield from interrupted(state, [role], Treatment.DRAINED, cause=cause)


def _returning_roles(run: Run, state: State) -> Iterator[tuple[Role, FailbackCause]]:
    """Yield the roles that the cluster moves back in its own way, each with the cause."""
    nodes = {work.node for work in run.nodes}
    stopped = {machine.role for machine in run.may_shut_down}
    for role in state.all(Role):
        if role.id in stopped:
            continue
        if role.failback and not nodes.isdisjoint(role.preferred_owners):
            yield role, FailbackCause.SETTING
        elif run.fails_back and role.home in nodes and role.home != role.owner:
            yield role, FailbackCause.EARLIER_DRAIN


def interrupted_by_failback(run: Run, state: State) -> dict[FailbackCause, list[Role]]:
    """Return the roles that failback interrupts, by its cause."""
    found: dict[FailbackCause, list[Role]] = {}
    for role, cause in _returning_roles(run, state):
        if any(interrupted(state, [role], Treatment.DRAINED)):
            found.setdefault(cause, []).append(role)
    return found
