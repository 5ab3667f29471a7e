"""Two requests with the same password do not log on at the same time."""

from contextlib import ExitStack
from datetime import timedelta

import pytest
from django.utils import timezone

from clustermgr.connections.services.windows import logons
from clusters.contract.backend import Refused
from clusters.contract.member_checks import PasswordRefused
from clusters.credentials.of_clusters import Password
from clusters.domain.messages import NOTHING
from clusters.models import WrongTries

pytestmark = pytest.mark.django_db
ACCOUNT, SECRET = "CORP\\console", Password("S3cret!")


def second_attempt():
    try:
        with logons.attempt(ACCOUNT, SECRET):
            return "sent"
    except Refused as refused:
        return refused.message.code


@pytest.mark.parametrize(("error", "result"), [(None, "sent"), (PasswordRefused(NOTHING), "password-refused-before")])
def test_a_double_click_waits_for_the_first_result(monkeypatch, error, result):
    first = logons.attempt(ACCOUNT, SECRET)
    first.__enter__()
    monkeypatch.setattr(logons.time, "sleep", lambda seconds: first.__exit__(error and type(error), error, None))
    assert second_attempt() == result
    assert SECRET.text not in str(list(WrongTries.objects.values()))


def test_the_attempt_of_a_killed_process_blocks_only_for_a_while(monkeypatch):
    monkeypatch.setattr(logons, "MAX_WAIT_SECONDS", 0)
    with ExitStack() as unfinished:
        unfinished.enter_context(logons.attempt(ACCOUNT, SECRET))
        assert second_attempt() == "logon-in-progress"
        WrongTries.objects.update(last_at=timezone.now() - timedelta(minutes=4))
        assert second_attempt() == "sent"
