"""The addresses of nodes that have left their cluster."""

from collections.abc import Collection, Mapping
from functools import partial
from typing import Any

from django.db import transaction

from clustermgr.connections.services import registration
from clusters.domain.commands import EvictNode
from clusters.domain.operations import Status
from clusters.models import Cluster, Operation


def without_addresses(options: Mapping[str, Any], names: Collection[str]) -> dict[str, Any]:
    """Return the options without the addresses of these nodes."""
    left = {name.casefold() for name in names}
    nodes = {name: node for name, node in registration.node_options(options).items() if name.casefold() not in left}
    return {**options, "nodes": nodes}


def follow_eviction(operation: Operation, **also: object) -> None:
    """Remove the address of an evicted node. If that fails, the Connection page offers it."""
    if operation.action == EvictNode.name and operation.status == Status.SUCCEEDED:
        # Afterwards, because the change restarts the controller, which is storing this result.
        transaction.on_commit(partial(_remove_address, operation.cluster_id, operation.subject_name), robust=True)


def _remove_address(cluster_id: int, name: str) -> None:
    """A connection needs an address, so the last one stays. A simulated cluster has none."""
    with transaction.atomic():
        cluster = Cluster.objects.select_for_update(no_key=True).get(pk=cluster_id)
        options = without_addresses(cluster.options, [name])
        if options["nodes"] and options != cluster.options:
            registration.change(cluster, options, {})
