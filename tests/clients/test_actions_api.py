"""Actions on a running console: each goal is reached once, and the planner answers a check."""

import json
import time
from urllib.request import Request, urlopen

import pytest

from tests.alerts.delivery.conftest import webhook
from tests.alerts.delivery.test_signed_webhooks import SECRET, is_genuine

__all__ = ("webhook",)
pytestmark = pytest.mark.clients


@pytest.fixture(scope="module")
def call(served, add_cluster):
    options = {"sample": "sized", "profile": "2022", "nodes": 3, "machines": 3, "began": "2026-01-05T08:00+00:00"}
    address = f"{served.url}/api/v1/clusters/{add_cluster(**options, AutoBalancerMode='0')}"

    def send(path, body=None, token=served.token):
        data = None if body is None else json.dumps(body).encode()
        request = Request(f"{address}/{path}", data, {"Authorization": f"Bearer {token}"})  # noqa: S310
        with urlopen(request, timeout=120) as response:  # noqa: S310
            return json.load(response)

    deadline = time.monotonic() + 120
    while not send("machines")["items"]:
        assert time.monotonic() < deadline, "the cluster was not observed"
    carry_out(send, "set-clock", {"speed": 100})
    return send


def carry_out(call, action, body):
    """Return whether the action has changed something."""
    keys = [operation["id"] for operation in call(f"actions/{action}", body)["operations"]]
    ended = call("operations/wait", {"ids": keys})["items"] if keys else []
    assert [
        (operation["status"], operation["detail"]) for operation in ended if operation["status"] != "succeeded"
    ] == []
    return bool(keys)


def test_a_read_token_gets_the_forecast_of_a_drain(call, served):
    machine = call("machines")["items"][0]
    answer = call("actions/pause-drain?check=yes", {"objects": [machine["owner"]]}, served.read_token)
    assert (answer["forecast_error"], answer["is_estimate"]) == (None, False)
    assert (machine["name"], "moves") in [(role["name"], role["effect"]) for role in answer["roles"]]


def test_the_second_request_changes_nothing(call):
    found = call("machines")["items"][0]
    target = next(node["name"] for node in call("nodes")["items"] if node["id"] != found["owner"])
    machine, node = {"objects": [found["name"]]}, {"objects": [target]}
    for action, body in (
        ("live-migrate", machine | {"target": target}),
        ("configure-machine", machine | {"tags": ["web", "prod"], "notes": "Shop"}),
        ("set-machine", machine | {"cpus": found["cpus"] + 1}),
        ("pause-drain", node),
        ("resume", node),
        ("save", machine),
        ("start-role", machine),
    ):
        assert (action, carry_out(call, action, body), carry_out(call, action, body)) == (action, True, False)


ADD_WEBHOOK = """
from django.utils import timezone
from clustermgr.alerts.services import addresses, signing
from clustermgr.alerts.services.address_formats import Parsed
from clusters.models import AlertAddress
address = AlertAddress(name="Robot", service="signed", created_at=timezone.now())
addresses.store(address, Parsed(signing.join({url!r}, {secret!r}), "127.0.0.1"))
"""
DELETE_WEBHOOK = "from clusters.models import AlertAddress; AlertAddress.objects.filter(name='Robot').delete()"


def test_a_signed_webhook_receives_the_end_of_an_operation(call, served, webhook):
    served.console.manage("shell", "--no-imports", "--command", ADD_WEBHOOK.format(url=webhook.url, secret=SECRET))
    try:
        (operation,) = call("actions/set-clock", {"speed": 10})["operations"]
        deadline = time.monotonic() + 120
        while not any(event["data"]["id"] == operation["id"] for event in webhook.received):
            assert time.monotonic() < deadline, "the operation was not reported"
            time.sleep(0.1)
    finally:
        served.console.manage("shell", "--no-imports", "--command", DELETE_WEBHOOK)
    assert all(is_genuine(SECRET, *request) for request in webhook.requests)
