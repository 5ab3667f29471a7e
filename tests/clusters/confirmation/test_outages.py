"""The dialog that takes nodes or volumes out of service says what its request does."""

import pytest
from asgiref.sync import async_to_sync

from clusters.domain.actions.node_stops import CLUSTER_STOPS
from clusters.domain.actions.registry import ACTIONS, consequences
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.models import Inquiry, Operation
from clusters.operations.planner import Planner
from clusters.presenters.words.sentences import sentence
from tests.clusters.confirmation.reading import Block
from tests.impacts.console import CLUSTER, Console
from tests.impacts.drawing import cluster_of

NODES = ("N1", "N2", "N3")


@pytest.fixture
def console(monkeypatch, transactional_db):
    return Console(monkeypatch)


def forecast(console, form, *keys):
    url = form.url.replace("/do/", "/forecast/") + "&place=dialog"
    fields = form.fields | {"key": keys}
    console.client.post(url, fields)
    async_to_sync(Planner(console.cluster.pk, console.controller._backend, lambda: console.wall).step)()
    return console.client.post(url, fields | {"inquiry": Inquiry.objects.latest("pk").key}).text


def test_the_forecast_of_stopping_all_nodes_promises_no_refusal(console):
    form = console.dialog("stop-node", "node", *NODES)
    shown = forecast(console, form, *NODES)
    assert Block(shown).answer == "Not safe: the cluster will lose quorum, and stop"
    assert Block(shown).warnings == [sentence(CLUSTER_STOPS)]
    form.fields |= {"key": NODES, "accept": "quorum"}
    assert console.confirm(form).status_code == 204
    for _node in NODES:
        console.finish()
    assert list(Operation.objects.values_list("status", flat=True)) == ["succeeded"] * len(NODES)


@pytest.mark.parametrize(("nodes", "fail_over"), [(NODES[:2], True), (NODES, False)])
def test_roles_fail_over_only_if_a_node_remains(nodes, fail_over):
    state = cluster_of(*CLUSTER).state()
    effects = consequences(ACTIONS["stop-node"], state, [Key("node", node) for node in nodes])
    assert (say("roles-fail-over", count=3) in effects) is fail_over


def test_a_loss_that_needs_consent_is_called_not_safe(console):
    block = Block(forecast(console, console.dialog("take-disk-offline", "disk", "vol2"), "vol2"))
    assert (block.tone, block.answer.partition(":")[0]) == ("crit", "Not safe")


def test_an_interruption_within_the_limits_is_no_alarm(console):
    block = Block(forecast(console, console.dialog("stop-node", "node", "N1", "N2"), "N1", "N2"))
    assert block.tone == "warn"
