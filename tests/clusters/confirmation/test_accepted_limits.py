"""A dialog accepts the limits of the verdict that it has shown, and asks again about any other."""

import re

import pytest
from asgiref.sync import async_to_sync

from clusters.domain.commands import InjectFault, TakeDiskOffline
from clusters.domain.faults import Fault, FaultType
from clusters.models import Inquiry, Operation
from clusters.operations import services
from clusters.operations.planner import Planner
from tests.impacts.console import Console
from tests.support.form_fields import Fields

QUESTION = "To do it anyway, confirm again."


@pytest.fixture
def console(monkeypatch, transactional_db):
    return Console(monkeypatch)


def limits_in(response):
    return re.findall(r'name="accept" value="([\w-]+)"', response.text)


def test_a_dialog_that_has_not_shown_the_loss_asks_again(console):
    form = console.dialog("take-disk-offline", "disk", "vol2")
    asked = console.confirm(form)
    assert (asked.status_code, QUESTION in asked.text, limits_in(asked)) == (422, True, ["storage"])
    assert not Operation.objects.exists()
    assert console.client.post(form.url, Fields(asked.text).values).status_code == 204
    console.finish()
    assert Operation.objects.values_list("status", "accepted_limits").get() == ("succeeded", ["storage"])


def test_a_forecast_adds_the_limits_that_it_shows(console):
    form = console.dialog("take-disk-offline", "disk", "vol2")
    url = form.url.replace("/do/", "/forecast/") + "&key=vol2&place=dialog"
    console.client.post(url, form.fields)
    async_to_sync(Planner(console.cluster.pk, console.controller._backend, lambda: console.wall).step)()
    shown = console.client.post(url, form.fields | {"inquiry": Inquiry.objects.get().key})
    assert (QUESTION in shown.text, limits_in(shown)) == (False, ["storage"])
    assert console.client.post(form.url, form.fields | {"accept": limits_in(shown)}).status_code == 204


def test_trying_again_asks_about_the_limits(console):
    failed = services.request(console.cluster, TakeDiskOffline("vol2"), console.user)
    Operation.objects.update(status="failed", ended_at=console.wall)
    failed.claims.all().delete()
    url = f"{console.path}again/{failed.key}"
    asked = console.client.post(url)
    assert (asked.status_code, QUESTION in asked.text) == (422, True)
    assert console.client.post(url, Fields(asked.text).values).status_code == 204
    assert Operation.objects.latest("pk").accepted_limits == ["storage"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("action", ["stop-node", "restart-node"])
def test_a_dialog_offers_the_limits_of_a_node_that_has_not_answered(console, action):
    def confirm():
        return console.confirm(form := console.dialog(action, "node", "N1", reason="outage")), form

    for node in ("N2", "N3"):
        console.engine.submit(node, InjectFault(Fault(FaultType.POWER, node)))
    assert confirm()[0].status_code == 204
    console.advance(0)
    console.advance(0)
    assert Operation.objects.get().message["code"] == "safety-unknown"
    asked, form = confirm()
    assert ("N2 did not answer just now" in asked.text, QUESTION in asked.text) == (True, True)
    assert console.client.post(form.url, Fields(asked.text).values).status_code == 204
    console.advance(0)
    console.advance(0)
    assert Operation.objects.latest("pk").status in ("running", "succeeded")
