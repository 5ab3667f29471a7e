"""Lets a run wait until a pool is repaired or a mirror has caught up, and asks a person if that takes too long."""

from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching.run import NodeWork, Run, hold
from clustermgr.maintenance.domain.patching.stages import ENDED, PatchingStage
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.pools.copies import why_drives_unknown
from clusters.domain.pools.maintenance_mode import nodes_in_maintenance
from clusters.domain.pools.mirrors import mirrors_of, why_mirrors_need
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.settling import settling
from clusters.domain.state import State

MAX_REPAIR_HOURS = 2
SETTLED_FOR = timedelta(minutes=1)
"""A repair may begin a little after the node has returned, or after another repair has ended."""
RETRY_AFTER = timedelta(minutes=3)
DEGRADED = say("storage-degraded")
"""Error 5987. Windows knows of a degraded volume before the console does."""
WAITS = "patching-waits-for-storage"


def departure_refusal(state: State, node: str) -> Message:
    """Return why the storage is not known to be ready for the drain or restart of the node, or NOTHING.

    No repair can end while the node's own drives are in maintenance mode. The verdict decides then.
    """
    if not has_direct_storage(state):
        return why_mirrors_need(state, node)
    storage = settling(state)
    member = state.find(Node, node)
    is_out = member is not None and member.paused and node in nodes_in_maintenance(state)
    if storage.is_unknown or not (storage.is_settled or is_out):
        return storage.why
    return why_drives_unknown(state)


def waiting_for(why: Message) -> Message:
    return say("patching-waits-for-storage", why=to_parameter([why])) if why else NOTHING


def storage_wait(run: Run, state: State, node: str, now: datetime) -> Message:
    """Return that the node has to wait for the storage, or NOTHING."""
    if why := departure_refusal(state, node):
        return waiting_for(why)
    for work in run.nodes:
        if work.refused_at and abs(now - work.refused_at) < RETRY_AFTER:
            return waiting_for(DEGRADED)
        if work.storage_mode.is_ending or (work.storage_mode.is_on and work.node != node):
            return waiting_for(say("patching-mode-ends", node=work.node))
    return NOTHING


def without_waits(run: Run) -> Run:
    """Return the run in which a node begins. The others wait for their turn again, not for the storage."""
    nodes = (replace(work, message=NOTHING) if work.message.code == WAITS else work for work in run.nodes)
    return replace(run, nodes=tuple(nodes))


def refused(work: NodeWork, now: datetime) -> NodeWork:
    """Return the node after error 5987."""
    return replace(work, refused_at=now, message=waiting_for(DEGRADED))


def after_return(work: NodeWork, state: State, now: datetime) -> NodeWork:
    """Return the resumed node. Only now can its repair begin."""
    return work.at(PatchingStage.REPAIRING if has_direct_storage(state) else PatchingStage.DONE, now)


def follow_repair(run: Run, work: NodeWork, state: State, now: datetime) -> NodeWork:
    if run.stopping:
        return work.at(PatchingStage.DONE, now)
    if why := settling(state).why:
        return replace(work, settled_at=None, message=waiting_for(why))
    since = min(work.settled_at or now, now)
    if now - since >= SETTLED_FOR:
        return work.at(PatchingStage.DONE, now)
    return replace(work, settled_at=since, message=NOTHING)


def waiting_node(run: Run) -> NodeWork | None:
    """Return the node with which the run waits for the storage."""
    may_begin = not (run.paused or run.stopping or any(work.needs_person for work in run.nodes))
    waiting = [work for work in run.nodes if work.stage is PatchingStage.WAITING and may_begin]
    nodes = run.in_work or waiting
    return next((work for work in nodes if work.stage is PatchingStage.REPAIRING or work.message.code == WAITS), None)


def with_time_limit(run: Run, state: State, now: datetime) -> Run:
    """Note since when the run waits, and hold it after the limit. Another attempt after error 5987 is the same wait."""
    if run.is_held:
        return run
    work = waiting_node(run)
    if work is None:
        tries_again = any(work.refused_at and work.stage not in ENDED for work in run.nodes)
        return run if tries_again else replace(run, storage_wait_since=None)
    since = min(run.storage_wait_since or now, now)
    if work.message and now - since >= timedelta(hours=MAX_REPAIR_HOURS):
        if mirrors_of(state):
            return hold(run, say("patching-mirror-too-long", hours=MAX_REPAIR_HOURS))
        return hold(run, say("patching-repair-too-long", hours=MAX_REPAIR_HOURS))
    return replace(run, storage_wait_since=since)
