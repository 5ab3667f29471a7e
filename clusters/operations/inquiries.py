"""Inquiries: forecasts that a page requests, and that the cluster's own planner calculates.

A page stores the inquiry, and the process that controls the cluster answers it. Forecasts cost the cluster work, so
users can request them only for their own commands, and only a few at a time. They have no sequence numbers, because
they change nothing.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from secrets import token_urlsafe

from django.db import transaction
from django.db.models import QuerySet

from clusters.access import permissions
from clusters.access.permissions import User
from clusters.domain import codec
from clusters.domain.commands import Command, FenceNode, InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import Forecast, fenced_node, fences_the_same
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.forecast_age import is_outdated_by
from clusters.domain.requests.next_loss import UNKNOWN, is_pending, with_next_loss
from clusters.domain.states import NodeState
from clusters.domain.times import pauses
from clusters.ledger import changes_since, notify, snapshots
from clusters.ledger.past import later_changes
from clusters.ledger.snapshots import Snapshot
from clusters.models import Cluster, Inquiry, Ledger
from clusters.operations import services
from clusters.operations.services import Refused

FORECAST_SECONDS = 30
ANSWER_TIMEOUT = timedelta(seconds=FORECAST_SECONDS + 10)
"""After this time there will be no answer: a controller reports its own timeout earlier."""
KEEP_FOR = timedelta(hours=1)
MAX_OPEN = 10  # of one person, over all clusters
RELEVANT_KINDS = frozenset({"cluster", "node", "role", "resource", "disk", "witness", "fault", "set", "rule"})
"""Kinds of objects that a forecast depends on."""


def failure_of(node: Node) -> Command | Message:
    """Return the command with which the failure of a node is forecast, or why there is none."""
    if node.state not in (NodeState.UP, NodeState.PAUSED):
        return say("node-not-online", node=node.name)
    # The command is only planned, never sent. Therefore this works for real clusters, too.
    return InjectFault(Fault(FaultType.POWER, node.id))


def request_forecast(cluster: Cluster, commands: Sequence[Command], user: User, now: datetime) -> Inquiry:
    """Store an inquiry and wake the controller. A recent inquiry of the same user about the same commands is used again
    while its answer is valid. Raises Denied, Refused."""
    _require_commands(cluster, commands, user)
    if reason := services.unavailable_reason(cluster):
        raise Refused(reason)
    encoded = [codec.encode(command) for command in commands]
    recent = Inquiry.objects.filter(asked_by_id=user.pk, asked_at__range=pauses.begun(ANSWER_TIMEOUT, now))
    if same := _find_same(recent.filter(cluster=cluster), encoded):
        return same
    if recent.filter(answered_at__isnull=True).count() >= MAX_OPEN:
        raise Refused(say("too-many-inquiries", count=MAX_OPEN))
    return store(cluster, commands, user.pk, now)


def store(cluster: Cluster, commands: Sequence[Command], user_id: int | None, now: datetime) -> Inquiry:
    """Store an inquiry without any check, and wake the controller. Without a user, it is the console's own."""
    with transaction.atomic():
        inquiry = Inquiry.objects.create(
            # A random key, because other users must not find out what somebody plans.
            key=token_urlsafe(32),
            cluster=cluster,
            commands=[codec.encode(command) for command in commands],
            asked_by_id=user_id,
            asked_at=now,
        )
        transaction.on_commit(partial(notify.wake_controller_from_thread, cluster.pk))
    return inquiry


def ensure_forecast(cluster: Cluster, commands: Sequence[Command], now: datetime) -> bool:
    """Request the console's own forecast, unless one is valid or on its way. Return False if it has just failed."""
    encoded = [codec.encode(command) for command in commands]
    recent = Inquiry.objects.filter(cluster=cluster, asked_at__range=pauses.begun(ANSWER_TIMEOUT, now))
    if _find_same(recent, encoded):
        return True
    if any(one.error and one.commands == encoded for one in recent.filter(asked_by=None)):
        return False
    store(cluster, commands, None, now)
    return True


def find(cluster: Cluster, key: str, user: User, now: datetime) -> Inquiry | None:
    """Return the inquiry with that key, if it is recent and this version can read it. Raises Denied."""
    permissions.require_any_action(user, cluster)
    inquiry = Inquiry.objects.filter(cluster=cluster, key=key, asked_at__range=pauses.begun(KEEP_FOR, now)).first()
    if inquiry is None or not _is_readable(inquiry):
        return None
    if inquiry.asked_by_id != user.pk:
        _require_commands(cluster, commands_of(inquiry), user)
    return inquiry


def _require_commands(cluster: Cluster, commands: Sequence[Command], user: User) -> None:
    """Raise Denied unless the user may request all these commands."""
    audience = permissions.audience(user)
    if not audience.may_operate(cluster.pk):
        state = snapshots.current(cluster.pk).state
        reasons = [permissions.command_refusal(audience, cluster, command, state) for command in commands]
        if any(reasons) or not reasons:
            raise permissions.Denied(next(filter(None, reasons), permissions.refusal_for(audience, cluster)))


def commands_of(inquiry: Inquiry) -> tuple[Command, ...]:
    """Return the commands that the forecast is about."""
    return tuple(codec.decode(command) for command in inquiry.commands)


def forecast_of(inquiry: Inquiry) -> Forecast | None:
    """Return the forecast, or None if there is none yet."""
    return codec.decode(inquiry.answer) if inquiry.answer else None


def shown_forecast(inquiry: Inquiry, now: datetime) -> Forecast | None:
    """Return the forecast for display. A part that is still missing after ANSWER_TIMEOUT is unknown: the process that
    calculated it has stopped."""
    forecast = forecast_of(inquiry)
    if forecast and is_pending(forecast) and pauses.is_over(ANSWER_TIMEOUT, inquiry.asked_at, now):
        return with_next_loss(forecast, UNKNOWN)
    return forecast


def is_next_loss_pending(inquiry: Inquiry, now: datetime) -> bool:
    """Whether the effect of the loss of one more node is still being calculated."""
    forecast = shown_forecast(inquiry, now)
    return forecast is not None and is_pending(forecast)


def failure_reason(inquiry: Inquiry, now: datetime) -> Message:
    """Return why there will be no forecast, or NOTHING."""
    if inquiry.error:
        error: Message = codec.decode(inquiry.error)
        return error
    is_late = inquiry.answered_at is None and pauses.is_over(ANSWER_TIMEOUT, inquiry.asked_at, now)
    return say("no-controlling-process") if is_late else NOTHING


def has_state_changed(inquiry: Inquiry) -> bool:
    """Whether an object has changed that the forecast depends on."""
    head = Ledger.objects.only("epoch", "seq").get(cluster_id=inquiry.cluster_id)
    if head.epoch != inquiry.epoch:
        return True
    # Requests and events also change the number, but no forecast depends on them.
    if head.seq == inquiry.as_of:
        return False
    return not RELEVANT_KINDS.isdisjoint(changes_since.changes_since(inquiry.cluster_id, inquiry.as_of))


def is_shown_as_outdated(inquiry: Inquiry, forecast: Forecast) -> bool:
    """Like `has_state_changed`, but progress and unrelated moves do not count."""
    if not has_state_changed(inquiry):
        return False
    if not Ledger.objects.filter(cluster_id=inquiry.cluster_id, epoch=inquiry.epoch).exists():
        return True
    try:
        changes = later_changes.changes_after(inquiry.cluster_id, inquiry.as_of, RELEVANT_KINDS)
    except codec.Unreadable:
        return True
    return changes is None or is_outdated_by(changes, forecast, commands_of(inquiry))


def is_forecast_outdated(cluster: Cluster, key: str) -> bool:
    """Whether the forecast is about fencing a node, and that node or its roles have changed."""
    inquiry = Inquiry.objects.filter(cluster=cluster, key=key).first()
    # A forecast of another version cannot be compared, so the user gets a new one.
    if inquiry and not _is_readable(inquiry):
        return True
    forecast = forecast_of(inquiry) if inquiry else None
    return forecast is not None and not fences_the_same(forecast, snapshots.current(cluster.pk).state)


def valid_forecast(cluster_id: int, commands: Sequence[Command], now: datetime) -> Forecast | None:
    """Return a recent forecast of exactly these commands, if nothing has changed that it depends on."""
    recent = Inquiry.objects.filter(cluster_id=cluster_id, asked_at__range=pauses.begun(ANSWER_TIMEOUT, now))
    same = _find_same(recent, [codec.encode(command) for command in commands])
    return forecast_of(same) if same else None


def _find_same(recent: QuerySet[Inquiry], wanted: list[codec.Json]) -> Inquiry | None:
    found = next((inquiry for inquiry in recent.order_by("-pk")[:MAX_OPEN] if inquiry.commands == wanted), None)
    if found is None or found.error or not _is_readable(found) or (found.answered_at and has_state_changed(found)):
        return None
    return found


def _is_readable(inquiry: Inquiry) -> bool:
    """Whether this version can read the commands and the forecast."""
    try:
        return bool(commands_of(inquiry)) and (forecast_of(inquiry) is not None or not inquiry.answer)
    except codec.Unreadable:
        return False


# The following functions are for the process that controls the cluster.


def unanswered(cluster_id: int) -> list[Inquiry]:
    """Return the inquiries without an answer, oldest first."""
    return list(Inquiry.objects.filter(cluster_id=cluster_id, answered_at__isnull=True).order_by("pk"))


def record_forecast(inquiry: Inquiry, forecast: Forecast, snapshot: Snapshot, now: datetime) -> bool:
    """Store the forecast, unless there is an answer already; return whether it was stored."""
    fenced = (command.node for command in commands_of(inquiry) if isinstance(command, FenceNode))
    complete = replace(forecast, fenced=tuple(fenced_node(node, snapshot.state) for node in fenced))
    return _close(inquiry, now, answer=codec.encode(complete), epoch=snapshot.epoch, as_of=snapshot.seq)


def record_next_loss(inquiry: Inquiry, finding: Message) -> None:
    """Add to the stored forecast what the loss of one more node would mean."""
    stored = Inquiry.objects.filter(pk=inquiry.pk).first()
    if stored and (forecast := forecast_of(stored)):
        Inquiry.objects.filter(pk=inquiry.pk).update(answer=codec.encode(with_next_loss(forecast, finding)))


def record_failure(inquiry: Inquiry, reason: Message, now: datetime) -> None:
    """Store why there is no forecast."""
    _close(inquiry, now, error=codec.encode(reason))


def delete_old(cluster_id: int, now: datetime) -> None:
    """Delete the inquiries that are older than KEEP_FOR."""
    Inquiry.objects.filter(cluster_id=cluster_id).exclude(asked_at__range=pauses.begun(KEEP_FOR, now)).delete()


def _close(inquiry: Inquiry, now: datetime, **values: object) -> bool:
    # Only the first answer counts: after a change of the lease two processes may answer, and a page may show the first.
    return bool(Inquiry.objects.filter(pk=inquiry.pk, answered_at__isnull=True).update(answered_at=now, **values))
