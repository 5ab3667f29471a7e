"""Failing alerts and sign-ins show in Health, in a metric and on the start page, until they work again."""

from datetime import timedelta

import pytest
import requests
from django.test import Client
from django.utils import timezone

from clustermgr.alerts.services import trial
from clustermgr.server.metrics.rendering import render
from clusters.domain import codec
from clusters.domain.messages import say
from clusters.models import AlertMessage, Directory, OpenIdRenewal
from tests.accounts.openid.conftest import root, signer  # noqa: F401 (fixtures)
from tests.accounts.openid.test_renewal import renew_after
from tests.alerts.delivery.conftest import desk, webhook  # noqa: F401 (fixtures)

LINE = "Not working in the console"
EXPIRED_SECRET = (401, {"error": "invalid_client"})


@pytest.fixture
def provider(signer):  # noqa: F811
    return signer


@pytest.fixture
def is_reported(root):  # noqa: F811
    def everywhere(part, name):
        in_metric = f'clustermgr_console_faults{{part="{part}"}} 1.0' in render(timezone.now(), with_roles=False)
        for url in ("/", "/health/details/", "/health/faults/"):
            assert (name in root.get(url).text) is in_metric, url
        assert root.get("/health/").status_code == 200
        return in_metric

    return everywhere


def test_an_expired_secret_stays_a_fault_after_the_last_session_has_ended(provider, is_reported):
    provider.signed_in()
    provider.failure = EXPIRED_SECRET
    for hours in (1, 13, 14):
        renew_after(hours=hours)
    assert not OpenIdRenewal.objects.exists()
    assert is_reported("sign-in", "Sign-in with Company")
    provider.failure = None
    provider.signed_in()
    assert not is_reported("sign-in", "Sign-in with Company")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("failure", "is_fault"),
    [
        ((400, {"error": "invalid_request"}), False),
        ((400, {"error": "invalid_grant"}), False),
        (EXPIRED_SECRET, True),
        (requests.exceptions.SSLError(), True),
    ],
)
def test_a_failed_sign_in_counts_unless_the_visitor_can_have_caused_it(provider, is_reported, failure, is_fault):
    browser = Client()
    callback = provider.leave(browser)
    provider.failure = failure
    browser.get(callback)
    assert is_reported("sign-in", "Sign-in with Company") is is_fault


def test_a_failing_directory_is_shown_only_to_superusers(is_reported, alice):
    Directory.objects.create(checked_at=timezone.now(), problem="no-connection")
    assert is_reported("sign-in", "Sign-in with LDAP")
    assert LINE not in alice.get("/").text
    assert alice.get("/health/faults/").status_code == 403


@pytest.mark.slow
def test_a_lost_alert_and_a_failed_test_count_until_a_message_arrives(desk, webhook, is_reported):  # noqa: F811
    earlier = timezone.now() - timedelta(days=3)
    error = codec.encode(say("alert-unreachable"))
    AlertMessage.objects.create(address=desk, level=3, created_at=earlier, failing_since=earlier, error=error)
    assert is_reported("alerts", "Alerts to Service desk")
    trial.send(desk, timezone.now())
    assert not is_reported("alerts", "Alerts to Service desk")
    AlertMessage.objects.all().delete()
    webhook.status = 410
    trial.send(desk, timezone.now())
    assert is_reported("alerts", "Alerts to Service desk")
