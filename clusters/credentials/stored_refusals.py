"""Gives the backend of a cluster the refusals of its password, which all processes share."""

from collections.abc import Callable
from contextlib import closing

from django.db import connection
from django.views.decorators.debug import sensitive_variables

from clusters.credentials import of_clusters as credentials
from clusters.domain.times.refused_logons import RefusedLogons
from clusters.models import Cluster


class StoredRefusals:
    """For the threads of sessions, which must not keep a connection to the database."""

    def __init__(self, cluster: Cluster, name: str) -> None:
        self._cluster = cluster
        self._name = name

    @sensitive_variables()
    def refused_password(self) -> str:
        with closing(connection):
            return credentials.decrypt_refused(self._cluster, self._name)

    @sensitive_variables()
    def refusals(self, password: str) -> RefusedLogons:
        with closing(connection):
            return credentials.refusals(self._cluster, self._name, password)

    @sensitive_variables()
    def change(self, password: str, change: Callable[[RefusedLogons], RefusedLogons]) -> RefusedLogons | None:
        with closing(connection):
            return credentials.change_refusals(self._cluster, self._name, password, change)
