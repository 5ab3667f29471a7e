"""Finds patching runs that continue only when a person does something."""

from collections.abc import Iterator

from clustermgr.maintenance.domain.patching.run import Run
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.questions import as_overdue
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter


def waiting_run(run: Run, number: int, cluster: str) -> Iterator[ObjectProblem]:
    """Return the problem of a run that waits for a person. `number` is that of the run, `cluster` a name."""
    if reason := _reason(run):
        rule = RULES[RuleCode.PATCHING_WAITS]
        if run.paused or run.mode_problem:  # something has failed, which ends the plan at once
            reason = as_overdue(reason)
        yield ObjectProblem(rule.code.value, Key("patching", str(number)), cluster, rule.level, reason)


def _reason(run: Run) -> Message:
    """Return what the run waits for, or NOTHING."""
    if run.has_ended:
        return NOTHING
    if run.paused and run.message:  # a user who paused the run knows that
        return _with_open_mode(run, run.message)
    waiting = next((work for work in run.nodes if work.waits_for_person), None)
    if waiting is None:
        return run.mode_problem
    return _with_open_mode(run, waiting.message or say("incident-patching-drained", node=waiting.node))


def _with_open_mode(run: Run, why: Message) -> Message:
    """Name the node whose mode is not about to end."""
    node = next((work.node for work in run.nodes if work.storage_mode.is_on or work.storage_mode.problem), "")
    return say("patching-mode-stays", node=node, why=to_parameter([why])) if node else why
