"""The page Audit log, its exports, and the list of the API."""

import csv
import json
import re
from html import unescape
from io import StringIO

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clustermgr.auditlog.services import checking, sealing, searching
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.requests.scopes import Scope
from clusters.models import AuditEntry
from tests.auditlog.stored import write
from tests.support.api_client import ApiClient

PAGE = "/access/audit/"


@pytest.fixture
def sample(root, cluster):
    AuditEntry.objects.all().delete()
    record(AuditEvent.OPERATION_REQUESTED, User(username="Anna"), "<b>web-01</b>", cluster, reason="Réseau saturé")
    record(AuditEvent.SETTING_CHANGED, None, "=1+1", after=["100%"])
    sealing.seal_all(timezone.now())


def numbers(response):
    return [row.entry.number for row in response.context["rows"]]


def content(response):
    async def read():
        return b"".join([chunk async for chunk in response.streaming_content]).decode("utf-8-sig")

    return async_to_sync(read)()


FILTERS = [
    ({}, [2, 1]),
    ({"q": " WEB-01  anna "}, [1]),
    ({"q": "RÉSEAU"}, [1]),
    ({"q": "%"}, [2]),
    ({"q": "web-01 absent"}, []),
    ({"person": "Anna "}, [1]),
    ({"event": "setting-changed"}, [2]),
    ({"cluster": "ams"}, [1]),
    ({"way": "page"}, []),
    ({"since": "2020-01-01", "until": "2020-01-02"}, []),
    ({"since": "2020-01-01"}, [2, 1]),
]


@pytest.mark.slow
def test_the_page_and_the_api_find_the_same_entries(root, sample):
    api = ApiClient(User.objects.get(username="root"), Scope.ADMIN)
    for query, expected in FILTERS:
        AuditEntry.objects.filter(number=None).delete()
        assert numbers(root.get(PAGE, query)) == expected, query
        assert [entry["number"] for entry in api.get("audit", **query).json()["items"]] == expected, query


def test_names_stay_text_and_a_wrong_date_is_explained(root, sample):
    assert "&lt;b&gt;web-01&lt;/b&gt;" in root.get(PAGE, {"before": "x" * 30}).text
    assert "is not a date" in root.get(PAGE, {"since": "yesterday"}).text
    assert root.get(reverse("audit-csv"), {"since": "yesterday"}).status_code == 400


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [0, 60])
def test_the_links_to_older_entries_reach_each_entry_once(root, monkeypatch, seconds):
    write(9)
    monkeypatch.setattr("clustermgr.auditlog.views.PAGE_SIZE", 3)
    monkeypatch.setattr(searching, "WINDOW", 2)
    monkeypatch.setattr(searching, "SEARCH_SECONDS", seconds)
    seen, links = [], ["?event=setting-changed"]
    while links:
        response = root.get(PAGE + unescape(links[0]))
        seen += numbers(response)
        links = re.findall(r'href="(\?[^"#]*before=\d+)', response.text)
    assert seen == list(range(11, 2, -1))


def test_exports_have_all_matching_entries_and_are_recorded(root, sample, monkeypatch):
    monkeypatch.setattr(searching, "EXPORT_BATCH", 1)
    rows = list(csv.DictReader(StringIO(content(root.get(reverse("audit-csv"))))))
    assert [row["subject"] for row in rows] == ["<b>web-01</b>", "'=1+1", "csv"]
    assert (rows[2]["event"], rows[2]["person"]) == ("audit-exported", "root")
    (line,) = content(root.get(reverse("audit-json"), {"cluster": "ams"})).splitlines()
    assert json.loads(line)["details"] == {"reason": "Réseau saturé"}


@pytest.mark.slow
def test_the_page_shows_the_seal_as_intact_only_after_a_check(root, sample):
    def state():
        return root.get(PAGE).context["seal"]

    assert state().mark.tone == "unk"
    checking.check_all().store(timezone.now())
    assert state().mark.tone == "good"
    AuditEntry.objects.filter(number=1).update(person="bob", details=["no", "dictionary"])
    checking.check_all().store(timezone.now())
    assert state().findings == ("Entry 1: The content was changed, or was not written by the console.",)
    assert "The last check found faults" in root.get(reverse("health")).text


def test_a_program_reads_all_entries_in_their_order(root):
    api = ApiClient(User.objects.get(), Scope.ADMIN)
    write(2)
    first = api.get("audit", order="oldest", limit=3).json()
    rest = api.get("audit", order="oldest", after=first["next"]).json()
    assert [entry["number"] for entry in first["items"] + rest["items"]] == [1, 2, 3, 4, 5]
    for wrong in ({"after": "x"}, {"event": "none"}, {"until": "soon"}, {"user": "root"}):
        assert api.get("audit", **wrong).json()["field"] == next(iter(wrong))
