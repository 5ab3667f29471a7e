"""Creates the backend of a cluster, from the table that the settings name: no backend is imported here."""

from collections import Counter
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager, suppress
from typing import cast

from django.conf import settings
from django.utils.module_loading import import_string

from clusters.contract.access_checks import ConnectionTests, Secrets
from clusters.contract.backend import Backend, BackendError, Question
from clusters.contract.unusable import Unusable
from clusters.domain.messages import say
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Cluster

Factory = Callable[..., Backend]

INVALID_OPTIONS = (AttributeError, KeyError, TypeError, ValueError)
"""Errors that backends raise for options that they do not accept, and the table of backends for an unknown name."""


def connect(cluster: Cluster, secrets: Secrets | None = None) -> Backend:
    """Return a new backend, which the caller closes. `secrets` are given for a cluster that is not stored yet.

    Raises one of INVALID_OPTIONS.
    """
    factory = cast(Factory, import_string(settings.BACKEND_FACTORY))
    return factory(cluster, secrets) if secrets else factory(cluster)


def connect_if_possible(cluster: Cluster) -> Backend:
    """Return a backend also for invalid stored options: one that refuses everything with the reason."""
    try:
        return connect(cluster)
    except INVALID_OPTIONS as error:
        return Unusable(say("options-not-valid", backend=cluster.backend, trouble=str(error)))


CONTROLLED: dict[int, Backend] = {}
"""By cluster: the backends of the clusters that this process controls."""

_users: Counter[int] = Counter()  # of `shared_backend`, by cluster


def shared_clusters() -> frozenset[int]:
    """Return the clusters whose backend is also used for something else, such as the screen of a machine."""
    return frozenset(+_users)


async def check_updating(cluster_id: int) -> None:
    """Let the backend begin to read whether Cluster-Aware Updating is at work, if this process controls its cluster."""
    if backend := CONTROLLED.get(cluster_id):
        with suppress(BackendError):
            await backend.ask(Question("updating"))


@asynccontextmanager
async def shared_backend(cluster: Cluster) -> AsyncIterator[Backend]:
    """Return the backend with which this process controls the cluster. If another process does, connect here, and
    disconnect at the end."""
    if backend := CONTROLLED.get(cluster.pk):
        _users[cluster.pk] += 1
        try:
            yield backend
        finally:
            _users[cluster.pk] -= 1
        return
    backend = await in_database_thread(connect_if_possible, cluster)
    try:
        yield backend
    finally:
        await backend.close()


def validate_options(cluster: Cluster) -> None:
    """Check the backend's name and options before they are stored. Raises ValueError."""
    try:
        connect(cluster)
    except INVALID_OPTIONS as error:
        raise ValueError(str(error)) from error


def is_simulated(backend: str) -> bool:
    """Return whether such clusters need no connection."""
    return connection_tests(backend) is None


def connection_tests(backend: str) -> ConnectionTests | None:
    """Return how the nodes of such clusters are reached and tested; None for simulated clusters."""
    return cast(Mapping[str, ConnectionTests], import_string(settings.BACKEND_CONNECTION_TESTS)).get(backend)
