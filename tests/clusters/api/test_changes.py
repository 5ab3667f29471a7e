"""The changes of a cluster as a long poll: what is told, and when the answer is `reset`."""

import pytest
from django.contrib.auth.models import User

from clusters.api.watching import updates
from clusters.domain.items import Limits, Node
from clusters.live import page_limit
from clusters.models import Ledger
from tests.clusters.live.ledger_writer import LedgerWriter, key, role
from tests.support.api_client import ApiClient
from vms.domain.items import VirtualMachine


@pytest.fixture
def lab(db, monkeypatch):
    monkeypatch.setattr("clusters.ledger.snapshots._snapshots", {})
    return LedgerWriter("lab", role("web"), role("sql"), VirtualMachine("id-web", "web", "id-web"))


@pytest.fixture
def api(lab):
    return ApiClient(User.objects.create_superuser("alice"))


def changes(api, headers=None, **query):
    return api.get("clusters/lab/changes", headers, **query).json()


def test_without_a_position_the_answer_is_the_present_one(api):
    assert changes(api) == {"position": "first:1", "reset": False, "changes": {}, "objects": None}


def test_all_missed_changes_come_in_one_answer_with_the_objects_of_the_lists(api, lab):
    lab.write(role("web", status="stopping"), Limits("self"))
    lab.write(gone=(key("sql"),))
    lab.log("one")
    answer = changes(api, since="first:1", objects="yes", wait=60)
    (event,) = answer["changes"].pop("event")
    assert answer["position"] == "first:4"
    assert answer["changes"] == {"role": {"id-web": False, "id-sql": True}, "vm": {"id-web": False}}
    assert answer["objects"]["role"] == {"id-web": api.get("clusters/lab/roles").json()["items"][0]}
    assert answer["objects"]["event"][event]["event_id"] == 1069
    assert changes(api, {"Last-Event-ID": "first:4"}, since="first:1")["changes"] == {}


@pytest.mark.parametrize("kind", ["node", " Nodes, incident", ["machines", "node"]])
def test_other_kinds_are_left_out(api, lab, kind):
    lab.write(role("sql", status="stopping"), Node("n1", "N1"))
    assert changes(api, since="first:1", kind=kind)["changes"] == {"node": {"n1": False}}


@pytest.mark.parametrize("since", ["other:2", "first:0", "first:3"])
def test_a_position_of_another_history_or_before_the_clean_up_or_in_the_future_is_reset(api, lab, since):
    lab.write(role("new"))
    Ledger.objects.update(horizon=1)
    assert changes(api, since=since) == {"position": "first:2", "reset": True, "changes": {}, "objects": None}


@pytest.mark.slow_variants
@pytest.mark.parametrize("limit", ["MAX_CHANGES", "MAX_MISSED_ROWS"])
def test_too_many_changes_are_a_reset(api, lab, monkeypatch, limit):
    monkeypatch.setattr(updates, limit, 1)
    monkeypatch.setattr(updates, "FEW_COMMITS", 0)
    lab.log("one")
    lab.log("two")
    assert [changes(api, since=since)["reset"] for since in ("first:1", "first:2")] == [True, False]


@pytest.mark.parametrize("query", [{"since": "12"}, {"since": "a:" + "9" * 30}, {"kind": "limits"}, {"wait": 61}])
def test_wrong_input_is_named(api, query):
    problem = changes(api, **query)
    assert (problem["status"], problem["field"]) == (422, *query)


def test_streams_and_waiting_count_with_the_open_pages(api, settings):
    settings.SOCKETS_PER_PERSON = 1
    with page_limit.open_page(api.user.pk):
        assert changes(api, wait=1)["code"] == "too-many-streams"
        assert changes(api, {"Accept": "text/event-stream"})["status"] == 429
        assert changes(api)["position"] == "first:1"
