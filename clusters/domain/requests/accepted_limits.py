"""The rule for all requests of people and programs: what is not safe needs consent, limit by limit."""

from collections.abc import Collection, Iterable, Sequence

from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.requests.claims import is_setting
from clusters.domain.requests.out_of_service import is_about_paused_volume
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.failure_plans import without_planned_doubts
from clusters.domain.verdicts.handing_back import hands_back
from clusters.domain.verdicts.loses import ROLE_PENDING
from clusters.domain.verdicts.of_commands import outages_of
from clusters.domain.verdicts.verdict import MAX_NAMED, YES, Limit, Reason, Verdict

EXEMPT = (commands.StopCluster, commands.FenceNode, commands.ConfirmNodeOff, commands.InjectFault)
"""Their loss is their purpose, and they must work in an emergency."""


def unaccepted(verdict: Verdict, requested: Sequence[Command], state: State, accept: Collection[Limit]) -> Verdict:
    """Return the part of the verdict that speaks against the request. It may go ahead if that is a yes.

    Missing facts do not hold up starts and moves, because those are needed in an outage.
    """
    if not needs_verdict(requested, state):
        return YES
    accepted = {*accept, Limit.REQUEST}  # the operation's own checks refuse that, with or without consent
    if all(isinstance(one, commands.ShutDownNode) and one.stop_other_machines for one in requested):
        accepted.add(Limit.OTHER_MACHINES)
    missing = verdict.missing if any(_needs_certainty(command, state) for command in requested) else ()
    return Verdict(
        reasons=tuple(reason for reason in verdict.reasons if reason.limit not in accepted),
        missing=tuple(reason for reason in missing if reason.limit not in accepted),
    )


def needs_verdict(requested: Iterable[Command], state: State) -> bool:
    """Return whether a verdict could refuse these commands. A plain change of settings never gets a no."""
    judged = (command for command in requested if not isinstance(command, EXEMPT))
    return any(not is_setting(command.name) or _needs_certainty(command, state) for command in judged)


def _needs_certainty(command: Command, state: State) -> bool:
    return bool(outages_of(command, state)) or hands_back(command)


def needs_scheduler(objection: Verdict, state: State) -> bool:
    """Return whether the plan of the cluster would supply one of the missing facts."""
    return _after_plan(objection, state) != objection


def lasting(objection: Verdict, state: State) -> Verdict:
    """Return the objection without what an operation waits for: the cluster's plan, and states that soon pass."""
    missing = _after_plan(objection, state).missing
    return Verdict(objection.reasons, tuple(reason for reason in missing if not _passes_soon(reason.message, state)))


def _passes_soon(doubt: Message, state: State) -> bool:
    return doubt.code == ROLE_PENDING or is_about_paused_volume(state, doubt)


def _after_plan(objection: Verdict, state: State) -> Verdict:
    return without_planned_doubts(objection, knows_order=Trait.PLACES_CONTINUOUSLY in state.cluster.traits)


def limits_in(names: Iterable[object]) -> frozenset[Limit]:
    """Return the limits with these names. Any other name accepts nothing."""
    return frozenset(Limit(name) for name in names if isinstance(name, str) and name in Limit)


def limits_of(verdict: Verdict) -> tuple[Limit, ...]:
    return tuple(sorted({reason.limit for reason in (*verdict.reasons, *verdict.missing)}))


def objection_refusal(objection: Verdict, *, is_for_program: bool) -> Message:
    """Return the refusal with a reason for each limit, or NOTHING. A program is told how to accept them."""
    if objection.is_yes:
        return NOTHING
    why = [reason.message for reason in _named(objection)]
    limits = ",".join(limits_of(objection))
    if is_for_program:
        why.append(say("accept-to-continue", accept=limits))
    if objection.reasons:
        return say("not-safe", why=to_parameter(why), accept=limits)
    return say("safety-unknown", why=to_parameter(why), accept=limits)


def _named(objection: Verdict) -> list[Reason]:
    named = list[Reason]()
    for reason in (*objection.reasons, *objection.missing):
        if len(named) < MAX_NAMED or all(reason.limit is not other.limit for other in named):
            named.append(reason)
    return named
