"""Starts patching runs, stores the decisions of their users, and continues them."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from zoneinfo import ZoneInfo

from asgiref.sync import async_to_sync
from django.db import transaction
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.maintenance.domain.patching.beginning import leaving_nodes
from clustermgr.maintenance.domain.patching.impacts import impact_of_step
from clustermgr.maintenance.domain.patching.mode_ending import not_ended, without_rights
from clustermgr.maintenance.domain.patching.other_updating import needs_check
from clustermgr.maintenance.domain.patching.requests import Request, RequestResult, requests
from clustermgr.maintenance.domain.patching.run import DECISIONS, Decided, Run
from clustermgr.maintenance.domain.patching.steps import (
    continue_run,
    continue_unseen,
)
from clustermgr.maintenance.domain.patching.waiting import waiting_run
from clustermgr.maintenance.domain.patching.window import late_drains
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import machines_left_off, nodes_left_down, requesters, storage_modes
from clusters.access import permissions
from clusters.access.permissions import Denied, User
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.actions.definition import Risk
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import StartUpdating
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import OPEN, Status
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.requests.approvals import Topic
from clusters.domain.requests.out_of_service import command_refusal, run_refusal, version_without_drain
from clusters.domain.state import State
from clusters.domain.times.periods import InvalidMoment, parse_moment
from clusters.domain.values.traits import Trait
from clusters.ledger import clocks, notify, snapshots
from clusters.models import Cluster, Operation
from clusters.operations import approvals, connections, services
from clusters.operations.services import Refused
from clusters.operations.stored_runs import StoredRuns

CLOCK_TOLERANCE = timedelta(minutes=1)  # between the clocks of several computers
RUNS_WATCHED = 4  # for machines that they have left off
UPDATING_SHOWN_FOR = timedelta(minutes=1)
TIME_OF_DAY = re.compile(r"[0-9]{1,2}:[0-9]{2}")


def _unreadable(row: PatchingRun) -> Run:
    """Return a run without nodes, which ends at the next step."""
    return Run((), row.requested_at, message=say("patching-unreadable"))


RUNS = StoredRuns(PatchingRun, "patching", say("patching-is-open"), _unreadable)
run_of = RUNS.read


def start(
    cluster: Cluster, run: Run, user: User, reason: str, now: datetime, *, is_approved: bool = False
) -> PatchingRun:
    """Store a run. It begins within seconds. `now` is wall time. Raises Denied, Refused or AwaitsApproval."""
    permissions.require_operator(user, cluster)
    state = snapshots.current(cluster.pk).state
    if refusal := nodes_refusal(state, run):
        raise Refused(refusal)
    if not is_approved and approvals.is_needed(cluster, Risk.INTERRUPTS):
        if refusal := start_refusal(cluster, run, now):
            raise Refused(refusal)
        raise approvals.AwaitsApproval(approvals.store(cluster, user, _proposal(cluster, state, run, now), reason))
    if version_without_drain(state):  # the cluster does not know which roles were on the node
        run = replace(run, fails_back=False)
    if has_direct_storage(state):
        run = replace(run, at_once=1)
    with transaction.atomic():
        row = RUNS.start(cluster, run, user, reason, now)  # first, because its lock keeps new operations out
        if refusal := _other_updates_refusal(cluster, state, run, now):
            raise Refused(refusal)
    return row


def _proposal(cluster: Cluster, state: State, run: Run, now: datetime) -> approvals.Proposal:
    content: dict[str, codec.Json] = {"run": codec.encode(run), "is_planned": not _begins_now(cluster, run, now)}
    names = [services.name_of(state, Key("node", work.node)) for work in run.nodes]
    # "Now" is another time with each click.
    identity = content["run"] | ({} if content["is_planned"] else {"begins_at": None})
    return approvals.Proposal(Topic.PATCHING, Risk.INTERRUPTS, content, names, identity=identity)


def beginning(cluster: Cluster, text: str, now: datetime) -> datetime:
    """Return the entered time, such as "2027-01-12T22:00", or "22:00" for the next such time in the cluster's time
    zone. `now` is cluster time. Raises Refused if it is no time, or if it has passed."""
    zone = ZoneInfo(cluster.time_zone)
    earliest = now - timedelta(minutes=1)  # the present minute is entered without its seconds
    texts = [text.strip()]
    if TIME_OF_DAY.fullmatch(texts[0]):
        today = now.astimezone(zone).date()
        texts = [f"{day}T{text.strip():0>5}" for day in (today, today + timedelta(days=1))]
    try:
        begins_at = next((at for one in texts if (at := parse_moment(one, zone)) >= earliest), None)
    except InvalidMoment:
        raise Refused(say("patching-needs-time")) from None
    if begins_at is None:
        raise Refused(say("patching-time-passed", now=f"{now.astimezone(zone):%H:%M}"))
    return begins_at


def start_refusal(cluster: Cluster, run: Run, now: datetime) -> Message:
    """Return why `start` would refuse the run, or NOTHING."""
    state = snapshots.current(cluster.pk).state
    is_open = PatchingRun.objects.filter(cluster=cluster, ended_at=None).exists()
    second_run = RUNS.is_open if is_open else NOTHING
    return nodes_refusal(state, run) or second_run or _other_updates_refusal(cluster, state, run, now)


def updating_refusal(cluster: Cluster) -> Message:
    """Return that Cluster-Aware Updating must wait for the open run, or NOTHING."""
    is_patching = PatchingRun.objects.filter(cluster=cluster, ended_at=None).exists()
    return say("updating-during-patching") if is_patching else NOTHING


def nodes_in_work(cluster_id: int) -> set[str]:
    """Return the nodes of open runs that may restart at any moment."""
    runs = map(run_of, PatchingRun.objects.filter(cluster_id=cluster_id, ended_at=None))
    return {node for run in runs for node in leaving_nodes(run, snapshots.current(cluster_id).state)}


def waiting_runs(cluster_id: int) -> Iterator[ObjectProblem]:
    """Return the problem of the open run, if it waits for a person, and the disks, nodes and machines left to one."""
    yield from storage_modes.left_modes(cluster_id, run_of)
    if latest := PatchingRun.objects.filter(cluster_id=cluster_id).order_by("-pk").first():
        yield from nodes_left_down.problems(cluster_id, run_of(latest))
    rows = PatchingRun.objects.filter(Q(ended_at=None) | Q(run__may_shut_down__0__isnull=False), cluster_id=cluster_id)
    for row in rows.select_related("cluster").order_by("-pk")[:RUNS_WATCHED]:
        run = run_of(row)
        if row.ended_at is None:
            yield from waiting_run(run, row.pk, row.cluster.name)
        yield from machines_left_off.problems(row, run)


def nodes_refusal(state: State, run: Run) -> Message:
    """Return why these nodes cannot be patched in this way, or NOTHING."""
    nodes = [work.node for work in run.nodes]
    if not nodes:
        return say("patching-needs-nodes")
    if refusal := run_refusal(state, nodes):
        return refusal
    return command_refusal(state, nodes) if run.runs_command else NOTHING


def _other_updates_refusal(cluster: Cluster, state: State, run: Run, now: datetime) -> Message:
    # A run for a later time checks again before its first node.
    return other_updates_refusal(cluster, state, lambda: _begins_now(cluster, run, now))


def other_updates_refusal(cluster: Cluster, state: State, begins_now: Callable[[], bool] = lambda: True) -> Message:
    """Return that Cluster-Aware Updating or a node is known to be installing updates, or NOTHING."""
    starting = Operation.objects.filter(cluster=cluster, action=StartUpdating.name, status__in=list(OPEN))
    if (state.cluster.is_updating or starting.exists()) and begins_now():
        return say("patching-during-updating")
    return services.unfinished_updates(cluster) if Trait.WINDOWS in state.cluster.traits else NOTHING


def _begins_now(cluster: Cluster, run: Run, now: datetime) -> bool:
    return run.begins_at <= clocks.present_time(cluster.pk, snapshots.current(cluster.pk), now) + CLOCK_TOLERANCE


def refresh_updating(cluster: Cluster, state: State, now: datetime) -> None:
    """Have Cluster-Aware Updating read again for a page, unless that has just happened. `now` is wall time."""
    known = state.cluster.updating
    if Trait.WINDOWS in state.cluster.traits and (known is None or abs(now - known.checked_at) > UPDATING_SHOWN_FOR):
        notify.patching_opened(cluster.pk)


def decide(row: PatchingRun, decision: str, node: str, user: User, at: datetime) -> None:
    """Store what a user decides. `at` is cluster time. Raises Denied, and KeyError for an unknown decision."""
    permissions.require_operator(user, row.cluster)
    change = DECISIONS[decision]
    by = user.get_username()

    def decided(run: Run) -> Run:
        changed = change(run, node, at)
        if changed == run:
            return run
        record(AuditEvent.RUN_DECIDED, user, f"patching {row.pk}", row.cluster, decision=decision, node=node)
        return changed.with_decision(Decided(decision, node, by, at))

    RUNS.change(row, decided)
    if not requesters.may_continue(row):
        PatchingRun.objects.filter(pk=row.pk).update(requested_by=user.pk)


def step(row: PatchingRun) -> None:
    """Continue a run: look at the cluster and at the operations, and request what comes next."""
    now = timezone.now()
    results = _results(row)  # first, so that the state is never older than a result
    snapshot = snapshots.current(row.cluster_id)
    if snapshot.at is None:
        return
    _correct_beginning(row, snapshot, now)
    at = clocks.present_time(row.cluster_id, snapshot, now)
    state = snapshot.state
    if services.connection_error(row.cluster):  # nothing is known about the nodes now
        RUNS.change(row, lambda run: continue_unseen(run, state, results, at))
        return
    run = RUNS.change(row, lambda run: continue_run(run, state, results, at))
    if not run.has_ended and at >= run.begins_at:
        _request(row, run, results)
        for token in late_drains(run, results, at):
            RUNS.cancel(row, token)
    elif not run.has_ended:
        _follow_sign_in(row, run)
    if needs_check(run):
        async_to_sync(connections.check_updating)(row.cluster_id)


def _follow_sign_in(row: PatchingRun, run: Run) -> None:
    """Pause a run before its time while its user is not confirmed, so that somebody can still do something about it."""
    why = requesters.not_confirmed(row)
    if why and not run.paused:
        RUNS.change(row, lambda stored: stored if stored.paused else _paused_for(stored, why))
    elif run.message.code == requesters.NOT_CONFIRMED and requesters.may_continue(row):
        RUNS.change(row, lambda stored: replace(run, paused=False, message=NOTHING) if stored == run else stored)


def _paused_for(run: Run, why: Message) -> Run:
    return replace(run, paused=True, message=why)


def _correct_beginning(row: PatchingRun, snapshot: snapshots.Snapshot, now: datetime) -> None:
    """Correct the beginning of a run that was requested while the clock was ahead. Its delay stays the same."""
    # The clock of a simulated cluster is not affected.
    if row.requested_at <= now + CLOCK_TOLERANCE or Trait.SIMULATED in snapshot.state.cluster.traits:
        return
    ahead = row.requested_at - now
    RUNS.change(row, lambda run: _earlier(run, ahead))
    row.requested_at = now
    row.save(update_fields=["requested_at"])


def _earlier(run: Run, ahead: timedelta) -> Run:
    begins_at = run.begins_at - ahead
    # A window that only the wrong clock has opened is closed.
    return replace(run, begins_at=begins_at, window=replace(run.window, closes_at=begins_at) if run.window else None)


def _request(row: PatchingRun, run: Run, results: Mapping[str, RequestResult]) -> None:
    """Request the operations that the run needs now."""
    for request in requests(run):
        if request.token in results:
            continue
        try:
            _store_request(row, run, request)
            RUNS.change(row, partial(_with_message, request=request, message=NOTHING))
        except Denied:
            why = requesters.why_not(row)
            RUNS.change(row, partial(without_rights, why=why))
            if request.ends_mode:
                RUNS.change(row, partial(_with_message, request=request, message=why))
            return
        except Refused as refused:
            # Another operation uses the node. The next step tries again.
            RUNS.change(row, partial(_with_message, request=request, message=refused.message))


def _store_request(row: PatchingRun, run: Run, request: Request) -> None:
    try:
        RUNS.request(row, request.command, request.token, impact_of_step(run, request))
    except Denied:
        start = storage_modes.own_start(request, RUNS.operations(row).values())
        if start is None:
            raise
        reason = _("Automatic cleanup after patching run %(run)s") % {"run": row.pk}
        RUNS.clean_up(row, start, request.command, request.token, reason)


def _with_message(run: Run, request: Request, message: Message) -> Run:
    work = next(work for work in run.nodes if work.node == request.node)
    if request.shutdown is not None:
        shutdowns = list(work.shutdowns)
        shutdowns[request.shutdown] = replace(shutdowns[request.shutdown], problem=message)
        return run.with_node(replace(work, shutdowns=tuple(shutdowns)))
    if request.migration is not None:
        migrations = list(work.migrations)
        migrations[request.migration] = replace(migrations[request.migration], problem=message)
        return run.with_node(replace(work, migrations=tuple(migrations)))
    if not request.ends_mode:
        return run.with_node(replace(work, message=message))
    return run.with_node(replace(work, storage_mode=not_ended(work, message))) if message else run


def _results(row: PatchingRun) -> Mapping[str, RequestResult]:
    """Return the results of the operations of this run, by the token of their request."""
    return {
        token: RequestResult(
            operation.status in OPEN,
            operation.status == Status.SUCCEEDED,
            codec.decode(operation.message) if operation.message else NOTHING,
        )
        for token, operation in RUNS.operations(row).items()
    }
