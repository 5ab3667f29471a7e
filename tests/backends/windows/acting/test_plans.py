"""A Windows node or cluster that does not return from planned work gets an incident."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clusters.domain.commands import PauseNode, ShutDownNode, StartCluster, StopCluster
from clusters.domain.incidents.conditions import plans
from clusters.domain.items import Node
from clusters.domain.operations import OPEN
from clusters.incidents import evaluator
from clusters.models import Incident, Operation
from clusters.operations import services
from tests.backends.windows.acting.controlled_lab import QUICK
from tests.connections.windows.acting_console import acting_console
from tests.winlab.lab import Lab

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture(autouse=True)
def short_limits(monkeypatch):
    """The lab's clock runs much faster than that of the console."""
    monkeypatch.setattr("tests.connections.windows.acting_console.QUICK", replace(QUICK, restart_s=2.0))
    monkeypatch.setattr(plans, "JOINING", timedelta(seconds=2))
    monkeypatch.setattr(evaluator, "CHECK_SOON", timedelta(seconds=1))


def node(console, name):
    return next(node for node in console.state.all(Node) if node.name == name)


def carry_out(console, command):
    services.request(console.cluster, command, console.user)
    console.until(lambda: not Operation.objects.filter(status__in=OPEN).exists())


def is_down(name):
    return Incident.objects.filter(rule="node-down", name=name, ended_at=None).exists()


@pytest.mark.thorough
def test_a_node_that_does_not_return_from_its_restart_is_down():
    with acting_console(Lab.sized(nodes=3, machines=3)) as console:
        carry_out(console, PauseNode(node(console, "N2").id))
        services.request(console.cluster, ShutDownNode(node(console, "N2").id, restart=True), console.user)
        console.until(lambda: "N2" not in console.lab.engine.world.powered)
        console.lab.run("fail power N2")
        console.until(lambda: node(console, "N2").state == "down")
        assert not is_down("N2")
        console.until(lambda: is_down("N2"))
        assert Incident.objects.get(rule="node-down").summary["code"] == "incident-down-after-failure"


@pytest.mark.thorough
def test_a_node_that_is_missing_after_the_start_of_the_cluster_is_down():
    with acting_console(Lab.sized(nodes=3, machines=3)) as console:
        carry_out(console, StopCluster())
        console.lab.run("fail power N2")
        carry_out(console, StartCluster())
        console.until(lambda: is_down("N2"))
