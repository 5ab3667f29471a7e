"""Asks the scheduler of a Pacemaker cluster what the failure of each node would do. A copy can only guess that."""

import asyncio

from django.utils import timezone

from clustermgr.rehearsals.domain.cases import serving_nodes
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import Forecast
from clusters.domain.state import State
from clusters.domain.versions.windows_versions import windows_version
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Cluster, Inquiry
from clusters.operations import inquiries

POLL_SECONDS = 0.2


async def plans_of(cluster: Cluster, state: State) -> dict[str, Forecast]:
    """Return the plans by node, one after the other. After the first that fails, the analysis alone answers."""
    plans: dict[str, Forecast] = {}
    for node in () if windows_version(state.cluster) else serving_nodes(state):
        failure = [InjectFault(Fault(FaultType.POWER, node.id))]
        inquiry = await in_database_thread(inquiries.store, cluster, failure, None, timezone.now())
        while not await in_database_thread(_is_answered, inquiry):  # noqa: ASYNC110 - another process may answer
            await asyncio.sleep(POLL_SECONDS)
        if (plan := inquiries.forecast_of(inquiry)) is None:
            break
        plans[node.id] = plan
    return plans


def _is_answered(inquiry: Inquiry) -> bool:
    inquiry.refresh_from_db()
    return inquiry.answered_at is not None or bool(inquiries.failure_reason(inquiry, timezone.now()))
