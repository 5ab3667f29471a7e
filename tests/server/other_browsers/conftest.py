"""A console with a small cluster for actions, and with a cluster and a wall for the outage in each browser."""

import pytest

from tests.server.other_browsers.browser import wait_until
from tests.support.console_process import Console, Visitor

CLUSTERS = ("office", "firefox", "webkit", "tv94", "tv108")
SET_UP = f"""
from django.core.management import call_command
from clustermgr.walls.models import Wall
from clusters.models import Cluster
from clusters.operations import services
for demo in Cluster.objects.all():
    services.remove_cluster(demo)
for name in {CLUSTERS}:
    size = ["sample=sized", "profile=2025", "nodes=3", "machines=12"]
    call_command("addcluster", name, backend="simulator", option=size)
    # Chromium 94 is older than the name of this zone.
    wall = Wall.objects.create(name=name, slug=name, all_clusters=False, time_zone="Europe/Kyiv")
    wall.clusters.add(Cluster.objects.get(slug=name))
"""


@pytest.fixture(scope="package")
def console(tmp_path_factory):
    with Console(tmp_path_factory.mktemp("console"), DJANGO_SETTINGS_MODULE="tests.support.browser.settings") as own:
        own.prepare().manage("shell", "-c", SET_UP)
        yield own.serve()


@pytest.fixture(scope="package")
def administrator(console):
    """A user at another computer."""
    visitor = Visitor(console, "admin", console.password)
    wait_until(lambda: all("VM-0001" in visitor.get(f"/clusters/{name}/roles/") for name in CLUSTERS), "the clusters")
    return visitor
