"""A request with `?wait=` is answered when its value is ready, and holds nothing meanwhile."""

import json

import pytest
from asgiref.sync import SyncToAsync, ThreadSensitiveContext, sync_to_async
from django.contrib.auth.models import User
from django.http import JsonResponse
from django.test import AsyncRequestFactory, RequestFactory
from django.utils import timezone, translation

from clusters.access import tokens
from clusters.api import open_responses, waiting
from clusters.api.caller import Caller
from clusters.domain.requests.scopes import Scope
from clusters.live import page_limit, waits
from clusters.live.hub import local_hub
from tests.clusters.live.ledger_writer import LedgerWriter

in_threads = pytest.mark.django_db(transaction=True)


@pytest.fixture
def token(db):
    return tokens.create(User.objects.create_superuser("alice"), "script", [Scope.READ], timezone.now())[0]


@pytest.fixture
def answer(token, monkeypatch, settings):
    monkeypatch.setattr(waiting, "PACE_SECONDS", 0)
    settings.HEARTBEAT_SECONDS = 3600
    cluster = LedgerWriter().id

    def respond(state):
        return JsonResponse({"is": state, "language": translation.get_language()})

    def answer(read, seconds=60, factory=RequestFactory, **options):
        request = factory().get("/")
        request.caller = Caller(token, "127.0.0.1", Scope.READ)
        with translation.override("nl"):
            return waiting.answer_when(
                request, cluster, seconds, read=read, is_ready="done".__eq__, respond=respond, **options
            )

    return answer


@pytest.mark.parametrize(
    ("seconds", "states", "expected"),
    [(0, ["running"], "running"), (60, ["done"], "done"), (60, ["running", "running", "running", "done"], "done")],
)
def test_the_answer_is_the_first_value_that_needs_no_more_waiting(answer, seconds, states, expected):
    response = answer(iter(states).__next__, seconds, poll_seconds=0.001)
    assert json.loads(response.content) == {"is": expected, "language": "nl"}


def test_after_the_time_the_answer_is_the_present_value(answer):
    assert json.loads(answer(lambda: "running", 0.01).content)["is"] == "running"


def test_the_last_value_is_the_answer_if_the_object_disappears(answer):
    assert json.loads(answer(["running"].pop).content)["is"] == "running"


def test_a_token_that_has_ended_learns_nothing_new(answer, token):
    tokens.end(token, timezone.now())
    assert json.loads(answer(["done", "running"].pop).content)["is"] == "running"


@in_threads
async def test_a_waiting_request_has_no_thread_and_is_woken_by_the_hub(answer, monkeypatch):
    state = ["running"]
    monkeypatch.setattr(open_responses, "SILENCE_SECONDS", 0)
    async with ThreadSensitiveContext() as request:
        body = aiter(await sync_to_async(answer)(lambda: state[0], factory=AsyncRequestFactory))
        assert await anext(body) == b" "
        assert request not in SyncToAsync.context_to_thread_executor
        state[0] = "done"
        await local_hub().heartbeat()
        assert json.loads(b"".join([part async for part in body])) == {"is": "done", "language": "nl"}
    assert not local_hub()._wakes


@in_threads
async def test_a_client_that_leaves_is_forgotten(answer, token, monkeypatch):
    monkeypatch.setattr(open_responses, "SILENCE_SECONDS", 0)
    body = aiter(answer(lambda: "running", factory=AsyncRequestFactory, counts=True))
    await anext(body)
    assert local_hub()._wakes
    assert page_limit.accounts() == (token.owner_id,)
    await body.aclose()
    assert not local_hub()._wakes
    assert not page_limit.accounts()


@in_threads
async def test_a_process_that_stops_answers_with_the_present_value(answer, monkeypatch):
    monkeypatch.setattr(open_responses, "SILENCE_SECONDS", 0)
    body = aiter(answer(lambda: "running", factory=AsyncRequestFactory))
    await anext(body)
    waits.end_all()
    assert [json.loads(part)["is"] async for part in body] == ["running"]
