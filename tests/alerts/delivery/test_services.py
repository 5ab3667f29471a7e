"""The requests that services receive. Those for Teams and Slack never leave the process."""

import json
from dataclasses import replace
from urllib.parse import parse_qs, urlsplit

import pytest
import requests
from requests.adapters import BaseAdapter

from clustermgr.alerts.services.report import incident_url
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.models import Incident
from tests.alerts.delivery.conftest import add_address
from tests.alerts.delivery.delivering import deliver
from tests.alerts.delivery.lost_node import (
    DOWN,
    FAILED,
    NODES,
    RESTARTED,
    ROLES,
    STARTING,
    WAITING,
    Console,
    addresses_from_noon,
)  # fmt: skip
from tests.alerts.delivery.test_addresses import SLACK, WORKFLOW
from tests.alerts.delivery.test_delivery import store
from tests.fixtures.ledger import books, cluster, pretend

__all__ = ("books", "cluster", "pretend")
pytestmark = pytest.mark.django_db(transaction=True)


class Recorder(BaseAdapter):
    """Accepts every request in place of the network, and keeps it."""

    def __init__(self):
        super().__init__()
        self.requests = []

    def send(self, request, **_ignored):
        self.requests.append(request)
        answer = requests.Response()
        answer.status_code, answer._content, answer.request, answer.url = 200, b"ok", request, request.url
        return answer

    def close(self):
        """Nothing is open."""


@pytest.fixture
def recorder(monkeypatch):
    recorder = Recorder()
    monkeypatch.setattr(requests.Session, "get_adapter", lambda *_ignored, **_also: recorder)
    return recorder


def test_ntfy_receives_title_and_text(db, webhook):
    store(add_address("Phone", "ntfy", webhook.url))
    deliver()
    [posted] = webhook.received
    assert (posted["topic"], posted["title"]) == ("alerts", "AMS-HV03 is down")
    assert posted["message"] == "36 of 40 roles restarted."


@pytest.mark.slow
@pytest.mark.parametrize(("service", "url"), [("teams", WORKFLOW), ("slack", SLACK)])
def test_chats_receive_title_and_text(db, recorder, service, url):
    message = store(add_address("Chat", service, url))
    deliver()
    message.refresh_from_db()
    assert message.sent_at
    [request] = recorder.requests
    assert (request.method, request.url.partition("?")[0]) == ("POST", url.partition("?")[0])
    # The key of a workflow is in its query.
    assert parse_qs(urlsplit(request.url).query) == parse_qs(urlsplit(url).query)
    body = json.dumps(json.loads(request.body))
    assert "AMS-HV03 is down" in body
    assert "36 of 40 roles restarted." in body


@pytest.fixture
def pager(books, recorder):
    add_address("On call", "other", f"pagerduty://{'a' * 32}@{'b' * 32}")
    addresses_from_noon()
    return Console(books)


@pytest.mark.slow
def test_pagerduty_closes_the_incidents_that_it_has_opened(pager, recorder):
    pager.see(DOWN, *STARTING, at=60)
    pager.see(replace(NODES[0], state=NodeState.DOWN), *RESTARTED, *WAITING, *FAILED, at=61)
    pager.report(300)
    pager.see(*NODES, *ROLES, at=400)
    pager.report(1000)
    events = [json.loads(request.body) for request in recorder.requests]
    opened, closed = (
        {event["dedup_key"] for event in events if event["event_action"] == action} for action in ("trigger", "resolve")
    )
    assert len(opened) == 2  # one for each node, although both messages were due together
    assert closed == opened


@pytest.mark.slow
def test_a_text_that_is_cut_off_keeps_its_link(pager, recorder):
    pager.see(DOWN, *STARTING, at=60)
    pager.see(*RESTARTED, *(replace(role, information=say("incident-role-not-running")) for role in WAITING * 4), at=61)
    pager.report(300)
    [event] = [json.loads(request.body) for request in recorder.requests]
    [incident] = Incident.objects.filter(kind="node")
    assert f"{incident_url(incident)}\n\n" in event["payload"]["summary"]
