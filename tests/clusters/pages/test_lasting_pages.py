"""Which pages share one frame. Browsers request them early, so they must change nothing."""

import re

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import resolve

from clusters.presenters.pages.lasting_pages import LASTING, lasting_paths

META = '<meta name="lasting-pages"'


def addresses():
    paths = (path.replace("*", "ams", 1) for path in lasting_paths())
    return [path.replace("roles/*", "roles/dc-01").replace("nodes/*", "nodes/gone") for path in paths]


def test_each_path_leads_to_its_page():
    assert [resolve(address).view_name for address in addresses()] == list(LASTING)


def test_an_early_request_writes_nothing(cluster, client):
    client.force_login(User.objects.create_superuser("root"))
    client.get("/help/")  # the first request of a session notes its browser
    with CaptureQueriesContext(connection) as queries:
        pages = [client.get(address, follow=True).text for address in addresses()]
    assert all(META in page for page in pages)
    assert not [query["sql"] for query in queries if re.match(r"INSERT|UPDATE|DELETE", query["sql"])]


@pytest.mark.parametrize("address", ["/clusters/ams/quorum/", "/clusters/other/roles/", "/incidents/", "/handover/"])
def test_other_pages_and_refusals_are_loaded_by_the_browser(alice, address):
    assert META not in alice.get(address).text
