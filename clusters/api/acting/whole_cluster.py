"""What the console knows when UPS software stops or starts a cluster. Servers are silent then, or just starting."""

from django.utils import timezone

from clusters.api.problems import ApiProblem
from clusters.api.reading.moments import LatestMoment
from clusters.domain.commands import StartCluster
from clusters.domain.incidents.lost_quorum import counts_as_stopped
from clusters.domain.limits import Refusals
from clusters.domain.messages import say
from clusters.ledger.sources import has_current_data
from clusters.models import Source
from clusters.operations import services

RETRY_SECONDS = 10


def require_current_state(moment: LatestMoment) -> None:
    """Raise ApiProblem with the status 503 while the state may be that from before the power failure."""
    if moment.stale and not _has_responding_nodes(moment):
        reason = services.connection_error(moment.cluster) or say("state-is-outdated")
        raise ApiProblem(503, reason, retry_seconds=RETRY_SECONDS)


def is_seen_as_stopped(moment: LatestMoment) -> bool:
    """Return whether the cluster is still stopped, although some of its servers are silent."""
    return counts_as_stopped(moment.state) and _has_responding_nodes(moment)


def _has_responding_nodes(moment: LatestMoment) -> bool:
    """Return whether the state has what some nodes say now, although none of them returns the cluster."""
    if not Refusals(moment.state).is_exempt(StartCluster):
        return False
    now = timezone.now()
    return any(has_current_data(source, now) for source in Source.objects.filter(cluster=moment.cluster))
