"""Lets the temporary settings of jobs expire within minutes, and renews them for as long as they are needed."""

from contextlib import suppress
from datetime import UTC, datetime, timedelta

from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.acting.operation_tracker import OperationTracker
from clustermgr.backends.pacemaker.acting.waiting import is_anything_migrating
from clustermgr.backends.pacemaker.observing.queries import DEADLINE_SECONDS
from clustermgr.backends.pacemaker.parsing.document import parse_epoch
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import overrides
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport

LIFETIME = timedelta(minutes=3)
PREFIXES = (overrides.STOP_PREFIX, overrides.KEEP_PREFIX, overrides.ADD_PREFIX, overrides.SHUTDOWN_PREFIX)
CLOCK = ("date", "+%s")


async def new_expiry(view: View, node: Transport) -> datetime:
    """Return when a setting expires that is written now. Raises Unreachable."""
    return await _cluster_time(view, node) + LIFETIME


async def renew(view: View, operations: OperationTracker, node: Transport, executor: Executor) -> None:
    """Renew the settings that this console still needs. After a failure, the next observation tries again."""
    own = {label for label, key in overrides.labels(view.cib).items() if operations.is_own(key)}
    unneeded = overrides.unneeded_labels(view.cib, operations.open_keys, view.monitor.units, operations.is_own)
    needed = tuple(f"{label}--" for label in own - unneeded if label.startswith(PREFIXES))
    if not needed:
        return
    with suppress(Unreachable):
        now = await _cluster_time(view, node)
        for identity, end in view.cib.expiries.items():
            if identity.startswith(needed) and _is_due(identity, end - now, view):
                with suppress(Refused):
                    await executor.change_or_raise(overrides.renew(identity, now + LIFETIME))


def _is_due(identity: str, remaining: timedelta, view: View) -> bool:
    """A change makes Pacemaker plan again, which can end a live migration. So a renewal waits for as long as it can.

    That of a shutdown can wait until the end: its expiry has no effect on a guest that is still running.
    """
    if not is_anything_migrating(view):
        return remaining < LIFETIME * 2 / 3
    return remaining < LIFETIME / 6 and not identity.startswith(overrides.SHUTDOWN_PREFIX)


async def _cluster_time(view: View, node: Transport) -> datetime:
    """Some versions of Pacemaker do not report it. By a console's clock that is late, settings would never apply."""
    if view.monitor.at:
        return view.monitor.at
    try:
        answer = await node.run(CLOCK, DEADLINE_SECONDS)
    except TransportError as error:
        raise Unreachable(error.message) from error
    return parse_epoch(answer.out.strip()) or datetime.now(UTC)
