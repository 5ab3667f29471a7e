"""The reaction to a failed resource (restart, failover, or a later retry), and failback.

Times are in cluster time. The hours of a failback window are in the time zone of the given time.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from clusters.domain.items import Node, Resource, Role
from clusters.domain.messages import Message, say
from clusters.domain.states import NodeState, Priority


class RecoveryStep(StrEnum):
    """The next step after a resource failed."""

    RESTART = "restart"  # on its node, at `at`
    FAIL_OVER = "fail-over"  # the whole role goes to another node
    STAY = "stay"  # the resource stays failed, and the role on its node
    GIVE_UP = "give-up"  # the failover threshold is used up: event 1254


class RestartAction:
    """`RestartAction` of Windows, with its numbers (P02-P04)."""

    DO_NOT_RESTART = 0
    RESTART_ONLY = 1
    RESTART_THEN_FAIL_OVER = 2


@dataclass(frozen=True, slots=True)
class RecoveryDecision:
    """The next step, its time and reason. `retry_at` is the time of the next series of restarts (P06)."""

    step: RecoveryStep
    at: datetime
    reason: Message
    retry_at: datetime | None = None


def next_step(resource: Resource, role: Role, nodes: int, now: datetime) -> RecoveryDecision:
    """Return the next step for a resource that has just failed (P01-P06, P08).

    `resource.restarts` and `role.failovers` are earlier attempts; `nodes` is the number of nodes in the cluster.
    """
    if resource.restart_action == RestartAction.DO_NOT_RESTART:
        return RecoveryDecision(RecoveryStep.STAY, now, say("restart-not-wanted"))
    # Only failures within the period count (P01).
    tried = count_recent(resource.restarts, now, timedelta(seconds=resource.restart_period_s))
    if tried < resource.restart_threshold:
        at = now + timedelta(milliseconds=resource.restart_delay_ms)
        return RecoveryDecision(
            RecoveryStep.RESTART, at, say("restart", attempt=tried + 1, of=resource.restart_threshold)
        )
    retry_at = None if resource.retry_period_s is None else now + timedelta(seconds=resource.retry_period_s)
    # After the retry period restarts begin again, on any node (P06).
    if resource.restart_action == RestartAction.RESTART_ONLY:
        return RecoveryDecision(
            RecoveryStep.STAY, now, say("restarts-used-up", of=resource.restart_threshold), retry_at
        )
    limit = failover_limit(role, nodes)
    if count_recent(role.failovers, now, timedelta(hours=role.failover_period_h)) >= limit:
        reason = say("failover-threshold-reached", limit=limit, hours=role.failover_period_h)
        return RecoveryDecision(RecoveryStep.GIVE_UP, now, reason, retry_at)
    return RecoveryDecision(
        RecoveryStep.FAIL_OVER, now, say("restarts-used-up", of=resource.restart_threshold), retry_at
    )


def count_recent(moments: Iterable[datetime], now: datetime, period: timedelta) -> int:
    """Return how many of the times are in the period that ends now."""
    return sum(1 for moment in moments if moment > now - period)


def recent(moments: Iterable[datetime], now: datetime, period: timedelta) -> tuple[datetime, ...]:
    """Return the times that are in the period that ends now."""
    return tuple(moment for moment in moments if moment > now - period)


def failover_limit(role: Role, nodes: int) -> int:
    """Return the maximum number of failovers in the period. The default is the number of nodes - 1 (P09)."""
    return max(nodes - 1, 0) if role.failover_threshold is None else role.failover_threshold


# --- failback ---


def failback_target(role: Role, nodes: Iterable[Node]) -> str:
    """Return the node for the failback of a role, or "": the first running preferred owner, if it ranks before the
    present owner (P11, P12, P15)."""
    if not role.failback:
        return ""
    # Roles do not move to a preferred owner that is lower in the list than the present one (P12).
    up = {node.id for node in nodes if node.state is NodeState.UP and not node.paused}
    first = next((node for node in role.preferred_owners if node in up), "")
    return "" if first == role.owner else first


def preferred_node(role: Role) -> str:
    """Return the node on which the role should run: the one that it was drained from, or its first preferred owner."""
    return role.home or next(iter(role.preferred_owners), "")


def failback_opens(role: Role, now: datetime) -> datetime:
    """Return when the failback may start: now, or at the next start of the window (P13).

    A window needs both hours. It may contain midnight. Equal hours mean the whole day.
    """
    # Without both hours there is no window, and failback is immediate (P12, P13).
    start = role.failback_from_h
    end = role.failback_to_h
    if start is None or end is None or _inside(now.hour, start, end):
        return now
    opening = now.replace(hour=start, minute=0, second=0, microsecond=0)
    return opening if opening > now else opening + timedelta(days=1)


def _inside(hour: int, start: int, end: int) -> bool:
    # A window that contains midnight.
    if start < end:
        return start <= hour < end
    return hour >= start or hour < end


# --- a drain ---


class MoveMethod(StrEnum):
    LIVE = "live"
    QUICK = "quick"
    MOVE = "move"  # by the offline action
    SHUT_DOWN = "shut-down"
    SHUT_DOWN_FORCED = "shut-down-forced"
    TURN_OFF = "turn-off"


def drain_method(priority: int, threshold: int = Priority.MEDIUM, default: MoveMethod | None = None) -> MoveMethod:
    """Return how a drain moves a virtual machine (D05-D07): by its own default, else live from the priority
    `MoveTypeThreshold` on, else by quick migration."""
    if default is not None:
        return default
    # A threshold of 3001 is above every priority: all are saved (D07).
    return MoveMethod.LIVE if priority >= threshold else MoveMethod.QUICK


def by_priority(roles: Iterable[Role]) -> tuple[Role, ...]:
    """Return the roles in the order of starts, drains and queues: highest priority first, then by name."""
    return tuple(sorted(roles, key=lambda role: (-role.priority, role.name, role.id)))


def starts_by_itself(role: Role) -> bool:
    """Return whether the role starts automatically, with the cluster and after a node failure (C09)."""
    return role.persistent_online and role.priority > Priority.NO_AUTO_START
