"""Destructive actions need the password again if it was last entered some time ago. No entered value is lost."""

from datetime import timedelta
from pathlib import Path

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone
from pytest_django.fixtures import Settings

from clustermgr.bulk.admin.selecting import POWER
from clustermgr.bulk.forms.moves import KINDS
from clusters.access import signin
from clusters.domain import codec
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import SetRole
from clusters.models import Cluster, Operation, WrongTries
from tests.accounts.factors.steps import code, enter_password, give_app, make_old
from tests.support.dialog_posts import send_dialog

TURN_OFF = "/clusters/ams/do/turn-off?kind=role&key=dc-02"
PRIORITY = "/clusters/ams/do/set-priority?kind=role&key=dc-02"
ANSWER = {"typed": "DC-02", "token": "click", "reason": "it <b>hangs</b>"}
PASSWORD = "a password of hers"


@pytest.fixture
def old_session(alice: Client, cluster: Cluster) -> Client:
    """Return the browser of Alice, who entered her password 16 minutes ago."""
    user = User.objects.get(username="alice")
    user.set_password(PASSWORD)
    user.save()
    alice.force_login(user)
    session = alice.session
    session[signin.PROVED_AT] = int((timezone.now() - timedelta(minutes=16)).timestamp())
    session.save()
    return alice


def test_a_new_session_needs_no_password(alice: Client) -> None:
    assert 'type="password"' not in alice.get(TURN_OFF).content.decode()
    assert send_dialog(alice, TURN_OFF, ANSWER).status_code == 204


def test_an_old_session_needs_the_password(old_session: Client) -> None:
    assert 'type="password"' in old_session.get(TURN_OFF).content.decode()
    answer = send_dialog(old_session, TURN_OFF, ANSWER)
    assert answer.status_code == 422
    assert "Enter your password again" in answer.content.decode()
    assert not Operation.objects.exists()


def test_the_correct_password_allows_the_action(old_session: Client) -> None:
    assert send_dialog(old_session, TURN_OFF, {**ANSWER, "password": PASSWORD}).status_code == 204
    assert Operation.objects.get().action == "turn-off-vm"


def test_the_next_action_needs_no_password(old_session: Client) -> None:
    send_dialog(old_session, TURN_OFF, {**ANSWER, "password": PASSWORD})
    assert 'type="password"' not in old_session.get(TURN_OFF).content.decode()


def test_a_wrong_password_is_reported_and_entered_values_are_kept(old_session: Client) -> None:
    page = send_dialog(old_session, TURN_OFF, {**ANSWER, "password": "a slip"}).content.decode()
    assert "The password is wrong." in page
    assert 'value="it &lt;b&gt;hangs&lt;/b&gt;"' in page
    assert 'name="typed" value="DC-02"' in page
    assert 'name="token" value="click"' in page
    assert "a slip" not in page


def test_too_many_wrong_passwords_block_the_action(old_session: Client) -> None:
    for _ in range(5):
        send_dialog(old_session, TURN_OFF, {**ANSWER, "password": "a guess"})
    assert (
        "Too many wrong passwords"
        in send_dialog(old_session, TURN_OFF, {**ANSWER, "password": PASSWORD}).content.decode()
    )
    assert not Operation.objects.exists()


def test_wrong_passwords_in_other_browsers_do_not_block_the_action(old_session: Client) -> None:
    for _ in range(8):
        Client().post("/accounts/login/", {"username": "alice", "password": "a guess"})
    assert WrongTries.objects.exists()
    assert send_dialog(old_session, TURN_OFF, {**ANSWER, "password": PASSWORD}).status_code == 204


def test_a_reversible_action_needs_no_password(old_session: Client) -> None:
    assert 'type="password"' not in old_session.get(PRIORITY).content.decode()
    assert old_session.post(PRIORITY, {"priority": "3000", "token": "click"}).status_code == 204


def test_a_reader_is_refused_without_a_password(bob: Client) -> None:
    assert send_dialog(bob, TURN_OFF, ANSWER).status_code == 403


@pytest.mark.parametrize("name", sorted({*POWER["vm"], *POWER["role"], *KINDS["vm"], *KINDS["role"]}))
def test_bulk_actions_are_not_destructive(name: str) -> None:
    assert not ACTIONS[name].wants_name


def test_entered_values_are_kept_after_an_error(alice: Client) -> None:
    answers = {"failover_threshold": "many", "failover_period_h": "7", "failback": "on", "failback_from_h": "22"}
    page = alice.post("/clusters/ams/do/set-failover?kind=role&key=dc-02", {**answers, "token": "click"})
    assert page.status_code == 422
    text = page.content.decode()
    assert 'name="failover_threshold" value="many"' in text
    assert 'name="failback" value="on" checked' in text
    assert 'name="failback_from_h" value="22"' in text


def requested_values(token: str) -> dict[str, str]:
    """Return the values of the operation that was requested with this token."""
    command = codec.decode(Operation.objects.get(token=f"{token}-0").command)
    assert isinstance(command, SetRole)
    return dict(command.values)


def test_an_emptied_field_removes_the_value(alice: Client) -> None:
    address = "/clusters/ams/do/set-anti-affinity?kind=role&key=dc-02"
    alice.post(address, {"key": "dc-02", "anti_affinity": "", "token": "click"})
    assert requested_values("click") == {"anti_affinity": ""}


def test_a_field_that_is_empty_because_values_differ_changes_nothing(alice: Client) -> None:
    address = "/clusters/ams/do/set-failover?kind=role"
    answers = {"failover_threshold": "", "failover_period_h": "7", "token": "click"}
    alice.post(address, {**answers, "key": ["dc-02", "dc-01"]})
    assert "failover_threshold" not in requested_values("click")


def test_selected_options_are_kept_after_an_error(alice: Client) -> None:
    answers = {"preferred_owners": ["ams-hv03"], "token": "click", "reason": "x"}
    address = "/clusters/ams/do/set-preferred-owners?kind=role&key=dc-02"
    alice.post(address, {**answers, "token": "first"})
    page = alice.post(address, answers).content.decode()
    assert 'value="ams-hv03" checked' in page
    assert page.count(" checked") == 1


@pytest.mark.slow
def test_a_code_allows_the_action_after_a_sign_in_with_a_code(
    old_session: Client, settings: Settings, tmp_path: Path
) -> None:
    settings.CREDENTIAL_KEYS, settings.CREDENTIAL_KEYS_FILE = "", tmp_path / "keys"
    give_app(User.objects.get(username="alice"))
    client = enter_password("alice")
    client.post("/accounts/factor/", {"code": code()})
    make_old(client)
    assert 'name="confirmation_code"' in client.get(TURN_OFF).text
    assert send_dialog(client, TURN_OFF, {**ANSWER, "confirmation_code": "12345"}).status_code == 422
    assert send_dialog(client, TURN_OFF, {**ANSWER, "confirmation_code": code(1)}).status_code == 204
