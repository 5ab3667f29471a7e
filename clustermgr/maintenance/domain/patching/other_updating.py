"""Keeps a patching run and Cluster-Aware Updating apart: together they could take too many nodes out of service."""

from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait

CHECKING = say("patching-checks-updating")
"""The message of a node that begins after the next check."""
STILL_FAILING = say("patching-checks-updating-again")
ASK_AGAIN = (CHECKING, STILL_FAILING)
IN_PROGRESS = say("patching-during-updating")
UNREAD = say("patching-updating-unknown")
VALID_FOR = timedelta(seconds=30)
READ_WITHIN = timedelta(minutes=2)
"""A check may fail for so long, for example after the restart of a node. Then the run pauses."""


def node_refusal(state: State, now: datetime, since: datetime | None = None) -> Message:
    """Return why no node may begin now, or NOTHING. A check from before `since` does not count."""
    updating = state.cluster.updating
    if Trait.WINDOWS not in state.cluster.traits:
        return NOTHING
    if updating is None or updating.checked_at < now - VALID_FOR or (since and updating.checked_at < since):
        return CHECKING
    if updating.is_running:
        return IN_PROGRESS
    if updating.failing_since is None:
        return NOTHING
    return STILL_FAILING if now - updating.failing_since < READ_WITHIN else UNREAD


def held_back(run: Run, work: NodeWork, state: State, now: datetime) -> Run | None:
    """Return the run in which this node does not begin yet, or None if it may begin."""
    reason = node_refusal(state, now, _last_event(run))
    if not reason or (run.has_warned_of_updating and reason in (STILL_FAILING, UNREAD)):
        return None
    if reason in ASK_AGAIN:
        return run.with_node(replace(work, message=CHECKING))
    paused = replace(run.with_node(replace(work, message=NOTHING)), paused=True)
    if reason == IN_PROGRESS:
        return replace(paused, message=say("patching-paused-for-updating"))
    return replace(paused, message=say("patching-updating-unread"), has_warned_of_updating=True)


def needs_check(run: Run) -> bool:
    """Return whether the next node waits until Cluster-Aware Updating is read again."""
    is_checking = any(work.stage is PatchingStage.WAITING and work.message == CHECKING for work in run.nodes)
    return is_checking and not run.paused and not run.stopping


def _last_event(run: Run) -> datetime:
    reached = (step.at for work in run.nodes for step in work.reached)
    return max((run.begins_at, *reached, *(decided.at for decided in run.decisions)))
