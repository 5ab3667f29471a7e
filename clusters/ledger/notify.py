"""Sends notifications through the channel layer: "cluster 7 is at 1042" to web processes, "new work" to controllers.

Notifications have no state, so losing one does no harm: web processes read all positions every few seconds, and
controllers read the database every second. A request therefore never fails because the channel layer is down.

Functions that are not `async` are for synchronous code.
"""

import asyncio
import logging
from contextlib import suppress
from time import monotonic
from typing import Any
from weakref import WeakKeyDictionary

from asgiref.sync import async_to_sync
from channels.layers import get_channel_layer

from clusters.ledger import snapshots
from clusters.ledger.database.cancellation import kept_cancellation

SEND_SECONDS = 0.5  # the longest that a request waits for a notification
PAUSE_SECONDS = 5  # after a failure, so that not every request waits
CONTROLLERS = "controller"
WEB_PROCESSES = "sockets"  # the group of all web processes

Account = int | str
"""The id of a user, or the name of a screen (see `clustermgr.walls.services.screens`)."""

log = logging.getLogger(__name__)

_paused_until: WeakKeyDictionary[Any, float] = WeakKeyDictionary()
"""By channel layer, on the monotonic clock."""
_second_attempts: set[asyncio.Task[None]] = set()  # the event loop keeps only weak references


def group(cluster_id: int) -> str:
    """Return the channel group for notifications about this cluster."""
    return f"cluster.{cluster_id}"


async def position_changed(cluster_id: int, seq: int, is_progress: bool = False) -> None:
    """Notify web processes that the cluster is at `seq`, and whether that commit contains only progress."""
    # Another console on the same Redis server may have a cluster with the same id, but never the same epoch.
    epoch = snapshots.epoch(cluster_id)
    message = {"type": "advanced", "cluster": cluster_id, "seq": seq, "epoch": epoch}
    await _send(group(cluster_id), message | {"progress": True} if is_progress else message)


async def wake_controller(cluster_id: int) -> None:
    """Notify the controller of a new request, so that it need not wait for its next observation."""
    await _send(CONTROLLERS, {"type": "work", "cluster": cluster_id})


async def permissions_changed(cluster_id: int) -> None:
    """Make open pages of this cluster check their permissions."""
    await _send(group(cluster_id), {"type": "grants", "cluster": cluster_id})


async def clusters_changed() -> None:
    """Make all open pages check which clusters they show, because one was added or removed."""
    await _send(WEB_PROCESSES, {"type": "clusters"})


def account_changed(account: Account) -> None:
    """Make the open pages of this user or screen check their permissions, because its access changed or ended."""
    async_to_sync(_send)(WEB_PROCESSES, {"type": "account", "user": account})


def role_opened(cluster_id: int, role: str, *, asks_guest: bool = False) -> None:
    """Make the controller read the details of this role; for "", the files for a new one. If this is lost, the next
    visitor causes it."""
    message = {"type": "opened", "cluster": cluster_id, "roles": [role], "asks_guest": asks_guest}
    async_to_sync(_send)(CONTROLLERS, message)


def roles_opened(cluster_id: int, roles: list[str]) -> None:
    """Do the same for several roles with one message."""
    async_to_sync(_send)(CONTROLLERS, {"type": "opened", "cluster": cluster_id, "roles": roles})


def patching_opened(cluster_id: int) -> None:
    """Make the controller read whether Cluster-Aware Updating is at work."""
    async_to_sync(_send)(CONTROLLERS, {"type": "updating", "cluster": cluster_id})


def position_changed_from_thread(cluster_id: int, seq: int) -> None:
    async_to_sync(position_changed)(cluster_id, seq)


def wake_controller_from_thread(cluster_id: int) -> None:
    async_to_sync(wake_controller)(cluster_id)


def operation_requested(cluster_id: int, seq: int) -> None:
    """Notify the controller and web processes of a new operation. Call this after the commit."""
    async_to_sync(_operation_requested)(cluster_id, seq)


def permissions_changed_from_thread(cluster_id: int) -> None:
    async_to_sync(permissions_changed)(cluster_id)


async def _operation_requested(cluster_id: int, seq: int) -> None:
    await wake_controller(cluster_id)
    await position_changed(cluster_id, seq)


async def _send(to: str, message: dict[str, Any]) -> None:
    layer = get_channel_layer()
    if layer is None or monotonic() < _paused_until.get(layer, 0):
        return
    with kept_cancellation():
        try:
            async with asyncio.timeout(SEND_SECONDS):
                await layer.group_send(to, message)
        except Exception as error:  # each channel layer raises its own exceptions
            _paused_until[layer] = monotonic() + PAUSE_SECONDS
            log.warning("no live updates for %s s: the channel layer (Redis) does not answer: %r", PAUSE_SECONDS, error)
            again = asyncio.create_task(_send_again(layer, to, message))
            _second_attempts.add(again)
            again.add_done_callback(_second_attempts.discard)


async def _send_again(layer: Any, to: str, message: dict[str, Any]) -> None:
    """End the pause if the channel layer works: this process was only busy, or its connection was an old one."""
    with kept_cancellation(), suppress(Exception):
        async with asyncio.timeout(PAUSE_SECONDS):
            await layer.group_send(to, message)
        _paused_until.pop(layer, None)
