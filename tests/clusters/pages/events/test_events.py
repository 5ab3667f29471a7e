"""The page of an event names its values in words."""

import pytest
from django.test import Client

from clusters.models import Cluster, LogEntry
from clusters.presenters.words.fields import FIELDS
from tests.project.message_codes import events
from tests.support.sample_cluster import NOON


@pytest.fixture
def blackout(cluster: Cluster) -> LogEntry:
    return LogEntry.objects.create(
        cluster=cluster, seq=1, at=NOON, level=1, code=20415, native_id="blackout", node="ams-hv01",
        params={"vm": "DC-02", "blackout_ms": "1365433"},
    )  # fmt: skip


def shown(browser: Client, entry: LogEntry) -> str:
    return browser.get(f"/clusters/ams/events/?sel={entry.pk}").content.decode()


def test_the_values_of_an_event_have_labels(bob: Client, blackout: LogEntry) -> None:
    page = shown(bob, blackout)
    assert "Virtual machine" in page
    assert "Blackout</dt>" in page
    assert "blackout_ms" not in page


def test_the_labels_are_in_the_language_of_the_user(bob: Client, blackout: LogEntry) -> None:
    bob.cookies["django_language"] = "nl"
    assert "Onderbreking</dt>" in shown(bob, blackout)


@pytest.mark.thorough
def test_every_value_of_an_event_has_a_label() -> None:
    assert not {(name, place) for _code, names, place in events() for name in names if name not in FIELDS}


def test_an_event_can_be_copied_as_a_text(bob: Client, blackout: LogEntry) -> None:
    page = shown(bob, blackout)
    copied = page.partition('id="event-text"')[2].partition("</pre>")[0]
    assert "Event ID: 20415" in copied
    assert "Source: Hypervisor" in copied
    assert "Task Category: Live migrations" in copied
