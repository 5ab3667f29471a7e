"""Finds where the logs of a cluster come from."""

from collections.abc import Callable, Mapping
from typing import cast

from django.conf import settings
from django.utils.module_loading import import_string

from clustermgr.maintenance.services.logs.simulated import SimulatedLogs
from clusters.contract.backend import Refused
from clusters.contract.log_sources import LogSource, Received
from clusters.domain.messages import Message, say
from clusters.models import Cluster
from clusters.operations.connections import INVALID_OPTIONS


def source_of(cluster: Cluster, language: str) -> LogSource:
    """Return a new source, which the caller closes. Simulated logs are written in this language."""
    sources = cast(Mapping[str, Callable[[Cluster], LogSource]], import_string(settings.BACKEND_LOG_SOURCES))
    if cluster.backend not in sources:
        return SimulatedLogs(cluster, language)
    try:
        return sources[cluster.backend](cluster)
    except Refused as refused:
        return _NoLogs(refused.message)
    except INVALID_OPTIONS as error:
        return _NoLogs(say("options-not-valid", backend=cluster.backend, trouble=str(error)))


class _NoLogs:
    """The source of a cluster whose stored options are wrong."""

    def __init__(self, reason: Message) -> None:
        self._reason = reason

    async def read(self, node: str, minutes: int, received: Received) -> None:
        raise Refused(self._reason)

    async def close(self) -> None:
        """Do nothing: there is no connection."""
