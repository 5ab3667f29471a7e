"""Says why a cluster cannot carry out commands now, apart from its state."""

from collections.abc import Callable

from clusters.contract.backend import MAIN_SOURCE
from clusters.domain import codec
from clusters.domain.commands import PatchNode
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import OPEN
from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster, Operation, Source

UPDATING_REFUSALS: ListRegistry[Callable[[Cluster], Message]] = ListRegistry()
"""Functions that return why Cluster-Aware Updating must not start on a cluster now, or NOTHING."""


def unavailable_reason(cluster: Cluster, *, needs_response: bool = True) -> Message:
    """Return why the cluster cannot carry out commands now, or NOTHING.

    Such commands are refused: carried out hours later, when the cluster responds again, users would not expect them.
    """
    if not Cluster.objects.filter(pk=cluster.pk, enabled=True).exists():
        return say("cluster-disabled")
    return connection_error(cluster) if needs_response else NOTHING


def against_updating(cluster: Cluster) -> Message:
    """Return that Cluster-Aware Updating must wait for the console's own patching run, or NOTHING."""
    refusals = (refusal(cluster) for refusal in UPDATING_REFUSALS)
    return next(filter(None, refusals), NOTHING) or unfinished_updates(cluster)


def unfinished_updates(cluster: Cluster) -> Message:
    """Return that a node is still being patched, or NOTHING. Its operation continues after *End the run now*."""
    is_open = Operation.objects.filter(cluster=cluster, action=PatchNode.name, status__in=list(OPEN)).exists()
    return say("patching-node-still-installs") if is_open else NOTHING


def connection_error(cluster: Cluster) -> Message:
    """Return why the cluster did not respond to the last observation, or NOTHING."""
    failing = Source.objects.filter(cluster=cluster, name=MAIN_SOURCE, failing_since__isnull=False).first()
    return codec.decode(failing.error) if failing else NOTHING
