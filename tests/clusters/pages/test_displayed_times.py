"""Times by the clock of the console and by that of the cluster are marked differently, also on one page."""

from datetime import UTC, datetime

from django.test import Client

from clusters.models import Operation
from clusters.templatetags.console import moment


def test_operations_have_the_time_of_the_console(alice: Client) -> None:
    alice.post("/clusters/ams/do/set-priority?kind=role&key=dc-02", {"priority": "1000", "token": "click"})
    operation = Operation.objects.get()
    requested_at = f'<time datetime="{operation.requested_at.isoformat()}" data-show="wall">'
    assert requested_at in alice.get("/clusters/ams/").content.decode().partition('id="tray"')[2]
    assert requested_at in alice.get("/clusters/ams/operations/").content.decode().partition('id="tray"')[0]


def test_events_have_the_time_of_the_cluster(alice: Client) -> None:
    assert 'data-show="clock"' in alice.get("/clusters/ams/events/").content.decode().partition('id="tray"')[0]


def test_an_age_is_empty_until_the_browser_fills_it_in() -> None:
    at = datetime(2026, 1, 5, tzinfo=UTC)
    assert 'data-show="age">…</time>' in moment(at, "age")
