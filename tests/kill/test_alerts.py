"""A real server that is killed while the receiver of alerts is unavailable, and after it has delivered them."""

import pytest
from django.utils import timezone

from clustermgr.alerts.models import AlertMessage
from tests.alerts.delivery.conftest import desk, own_keys, webhook
from tests.kill.console import END_SECONDS, Console, wait_until

__all__ = ("desk", "own_keys", "webhook")
pytestmark = [pytest.mark.kill, pytest.mark.django_db(transaction=True)]


def store(desk, *subjects):
    now = timezone.now()
    for subject in subjects:
        AlertMessage.objects.create(address=desk, level=3, subject=subject, text="Down.", created_at=now, due_at=now)


def pending():
    """Return the alerts that were not sent, for the message if the test fails."""
    return str(list(AlertMessage.objects.filter(sent_at=None).values("pk", "attempts", "due_at", "error", "sender")))


def test_every_alert_arrives_once_although_the_console_is_killed(desk, webhook, tmp_path):
    console = Console("tests.kill.settings", tmp_path)
    subjects = [f"Alert {number}" for number in range(10)]
    try:
        webhook.status = 503
        store(desk, *subjects)
        console.start()
        # Until the last answer is stored: the webhook might accept an alert that is still on its way after the kill.
        wait_until(lambda: not AlertMessage.objects.filter(error={}).exists(), END_SECONDS, pending)
        console.kill()
        assert not webhook.received
        webhook.status = 200
        AlertMessage.objects.update(due_at=timezone.now())
        console.start()
        wait_until(lambda: not AlertMessage.objects.filter(sent_at=None).exists(), END_SECONDS, pending)
        console.kill()
        store(desk, "The last one")
        console.start()
        wait_until(lambda: not AlertMessage.objects.filter(sent_at=None).exists(), END_SECONDS, pending)
        console.stop()
    finally:
        console.clean_up()
    assert sorted(message["title"] for message in webhook.received) == [*subjects, "The last one"]
