"""Adds to a verdict what the state does not say: its age, open operations, and a recent plan of the cluster."""

from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import datetime, timedelta

from clusters.domain import codec
from clusters.domain.commands import Command, ShutDownNode
from clusters.domain.commands.proof import LEAVING
from clusters.domain.operations import Status
from clusters.domain.requests import accepted_limits
from clusters.domain.requests.judged_forecasts import planned_verdict
from clusters.domain.requests.remaining_nodes import objection_after
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry
from clusters.domain.verdicts.age import OLD_DATA
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join
from clusters.ledger.sources import MAIN, has_current_data
from clusters.models import Cluster, Operation, Source
from clusters.operations import inquiries
from clusters.operations.in_progress import commands_of, open_operations
from clusters.operations.storing import expected_refusal

SILENCE_COUNTS = timedelta(minutes=10)
"""So long after a refusal because of a silent node, a dialog offers to accept that."""
NODES_IN_WORK: ListRegistry[Callable[[int], Iterable[str]]] = ListRegistry()
"""Functions that return the nodes of a cluster which may restart at any moment without an open operation."""


def verdict_now(cluster_id: int, state: State, requested: Sequence[Command], now: datetime) -> Verdict:
    """Return whether it is safe to carry out these commands now. All open operations count as done."""
    done = commands_of(open_operations(cluster_id))
    return join((age_verdict(cluster_id, now), verdict_after(cluster_id, state, requested, done, now)))


def objection_now(
    cluster: Cluster,
    state: State,
    requested: Sequence[Command],
    accept: Collection[Limit],
    now: datetime,
    *,
    may_wait: bool = True,
) -> Verdict:
    """Return what refuses a new request with these accepted limits. Commands that are refused anyway do not count.

    With `may_wait`, neither do the missing facts that the operation waits for before it starts.
    """

    def objection_to(commands: Sequence[Command]) -> Verdict:
        if not accepted_limits.needs_verdict(commands, state):
            return YES
        verdict = verdict_now(cluster.pk, state, commands, now)
        found = accepted_limits.unaccepted(verdict, commands, state, accept)
        return accepted_limits.lasting(found, state) if may_wait else found

    if (objection := objection_to(requested)).is_yes:
        return objection
    possible = [command for command in requested if not expected_refusal(cluster, command, state)]
    return objection if len(possible) == len(requested) else objection_to(possible)


def objection_of_silence(
    cluster: Cluster, state: State, requested: Sequence[Command], accept: Collection[Limit], now: datetime
) -> Verdict:
    """Return what a backend has just refused these commands for. The state does not show a node as silent."""
    found = []
    for command in (command for command in requested if isinstance(command, LEAVING)):
        same = Operation.objects.filter(cluster=cluster, action=command.name, subject=command.node)
        last = same.filter(ended_at__gt=now - SILENCE_COUNTS).exclude(status=Status.REFUSED).order_by("pk").last()
        if last and last.message.get("code") == "safety-unknown":
            found.append(objection_after(codec.decode(last.message), state, command, accept))
    return join(found)


def verdict_after(
    cluster_id: int, state: State, requested: Sequence[Command], done: Sequence[Command], now: datetime
) -> Verdict:
    """Return the verdict on a current state, after the commands in `done`."""
    done = [*done, *expected_restarts(cluster_id, requested)]
    return planned_verdict(state, requested, done, inquiries.valid_forecast(cluster_id, requested, now))


def expected_commands(cluster_id: int, requested: Sequence[Command]) -> list[Command]:
    """Return what happens beside a request: the open operations, and the restarts of patching runs."""
    return [*commands_of(open_operations(cluster_id)), *expected_restarts(cluster_id, requested)]


def expected_restarts(cluster_id: int, requested: Sequence[Command]) -> list[Command]:
    """Return the restarts that patching runs are about to cause, except those of the requested nodes."""
    nodes = {node for find in NODES_IN_WORK for node in find(cluster_id)}
    return [ShutDownNode(node, restart=True) for node in sorted(nodes - {command.subject.id for command in requested})]


def age_verdict(cluster_id: int, now: datetime) -> Verdict:
    """Return unknown unless the cluster has responded lately."""
    source = Source.objects.filter(cluster_id=cluster_id, name=MAIN).first()
    return YES if source is not None and has_current_data(source, now) else OLD_DATA
