"""A machine that was changed outside the cluster shows the old and the new value."""

import re
from html import unescape

from django.test import Client

from clusters.models import Operation

CHANGED = "Changed outside the cluster: memory 48 GB → 64 GB."


def read(client: Client, path: str) -> str:
    return client.get(path).content.decode()


def test_the_list_shows_the_change(alice: Client) -> None:
    assert CHANGED in read(alice, "/clusters/ams/roles/")


def test_a_filter_shows_only_changed_machines(alice: Client) -> None:
    shown = read(alice, "/clusters/ams/roles/?chip=changed").partition('id="list"')[2].partition('id="tray"')[0]
    assert "1 changed outside the cluster" in shown
    assert "SQL-PROD-02" in shown
    assert "DC-01" not in shown


def test_the_overview_shows_the_change(alice: Client) -> None:
    shown = read(alice, "/clusters/ams/")
    assert "were changed elsewhere" in shown
    assert "memory 48 GB → 64 GB" in shown


def test_the_page_of_the_machine_refreshes_its_configuration_with_one_click(alice: Client) -> None:
    shown = read(alice, "/clusters/ams/roles/sql-prod-02")
    assert CHANGED in shown
    button = re.search(r'hx-post="([^"]*refresh-configuration[^"]*)"', shown)
    assert button
    assert alice.post(unescape(button[1])).status_code == 204
    assert Operation.objects.get().action == "refresh-configuration"
