"""Lets temporary settings expire within minutes, and renews them for as long as they are needed."""

from collections.abc import Collection
from datetime import UTC, datetime

from clustermgr.backends.pacemaker.acting.operation_tracker import OperationTracker
from clustermgr.backends.pacemaker.observing.large_clusters import CLOCK
from clustermgr.backends.pacemaker.observing.queries import DEADLINE_SECONDS
from clustermgr.backends.pacemaker.parsing.document import parse_epoch
from clustermgr.backends.pacemaker.parsing.node_bans import STEERING_PREFIX
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import moves, overrides
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport

RENEWED_AT = 0.6  # the part of a lease that is left then; large clusters are observed only every two minutes
JOB_PREFIXES = (overrides.STOP_PREFIX, overrides.SHUTDOWN_PREFIX, STEERING_PREFIX)


async def new_expiry(view: View, node: Transport) -> datetime:
    """Return when a setting expires that is written now. Raises Unreachable."""
    return moves.lease_end(await cluster_clock(view, node) or datetime.now(UTC))


def of_jobs(view: View, operations: OperationTracker) -> list[str]:
    """Return the labels of the settings that this console's jobs still need."""
    own = {label for label, key in overrides.labels(view.cib).items() if operations.is_own(key)}
    unneeded = overrides.unneeded_labels(view.cib, operations.open_keys, view.monitor.units, operations.is_own)
    return [label for label in own - unneeded if label.startswith(JOB_PREFIXES)]


def renewals(labels: Collection[str], view: View, now: datetime) -> list[overrides.Argv]:
    """Return the programs that renew the settings with these labels, if that is due."""
    limit = now + moves.LEASE * RENEWED_AT
    due = [identity for identity, end in view.cib.expiries.items() if end < limit and _label(identity) in labels]
    return [overrides.renew(identity, moves.lease_end(now)) for identity in due]


def _label(identity: str) -> str:
    """Return LABEL for the ids `LABEL--PART-until`, `LABEL-until` and `LABEL-lease`."""
    part = overrides.LABEL.fullmatch(identity)
    return part[1] if part else identity.rpartition("-")[0]


async def cluster_clock(view: View, node: Transport) -> datetime | None:
    """Return the cluster's time, which some versions of Pacemaker do not report. Raises Unreachable.

    By a console's clock that is late, settings would never apply.
    """
    if view.monitor.at:
        return view.monitor.at
    try:
        answer = await node.run(CLOCK, DEADLINE_SECONDS)
    except TransportError as error:
        raise Unreachable(error.message) from error
    return parse_epoch(answer.out.strip())
