"""The core asks the app for accounts before it trusts a person. Without a check to ask, it refuses."""

from clusters.domain.values.registries import ListRegistry
from clusters.live import visitors
from clusters.models import ApiToken
from clusters.views.acting import confirmation
from tests.accounts.factors.steps import PASSWORD, create_token, enter_password, make_old


def test_without_a_check_nobody_can_confirm(erin, monkeypatch):
    client = enter_password()
    make_old(client)
    with monkeypatch.context() as patch:
        patch.setattr(confirmation, "IDENTITY_CHECKS", ListRegistry())
        assert "Confirm that it is you first." in create_token(client, password=PASSWORD).text
    assert not ApiToken.objects.exists()
    create_token(client, password=PASSWORD)
    assert ApiToken.objects.exists()


def test_without_a_check_no_session_opens_a_live_page(erin, monkeypatch):
    scope = {"user": erin, "session": enter_password().session}
    assert visitors.acting_user(scope) == erin
    monkeypatch.setattr(visitors, "SESSION_REFUSALS", ListRegistry())
    assert visitors.acting_user(scope) is None
