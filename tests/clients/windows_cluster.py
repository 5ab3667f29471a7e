"""Adds the Windows lab to the console that the clients use."""

from contextlib import contextmanager

from tests.clients.ansible_collection.cluster_api import ClusterApi

ADD_WINDOWS = """
from clusters.credentials import of_clusters as credentials
from clusters.operations.services import add_cluster
cluster = add_cluster({slug!r}, {slug!r}, "windows", {options!r})
credentials.save(cluster, credentials.PASSWORD, credentials.Password({password!r}))
"""
REMOVE_WINDOWS = """
from clusters.models import Cluster
from clusters.operations.services import remove_cluster
remove_cluster(Cluster.objects.get(slug={slug!r}))
"""


@contextmanager
def connected(served, lab, slug):
    lab.follow_real_time(20)
    add = ADD_WINDOWS.format(slug=slug, options=lab.options(acts=True), password=lab.password)
    served.console.manage("shell", "--no-imports", "--command", add)
    try:
        api = ClusterApi(served.url, served.token, slug)
        api.wait_until_observed()
        yield api
    finally:
        served.console.manage("shell", "--no-imports", "--command", REMOVE_WINDOWS.format(slug=slug))
