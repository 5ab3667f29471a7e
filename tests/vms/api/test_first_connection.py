"""A clone that gets onto a network in several steps needs the approval of a connected clone. A controller runs."""

import asyncio
from itertools import count

import pytest
from django.urls import reverse
from django.utils import timezone

from clustermgr.approvals.services import deciding
from clustermgr.server.backend_table import create_simulator
from clusters.domain.commands import StartRole
from clusters.domain.operations import OPEN
from clusters.domain.requests.scopes import Scope
from clusters.ledger import lease, processes, snapshots
from clusters.models import Approval, ApprovalRule, Grant, Operation
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.fixtures.api import user_with
from tests.support.api_client import ApiClient
from tests.support.form_fields import Fields
from vms.domain.commands import CloneMachine, SetMachine, TurnOffMachine
from vms.domain.items import Power, UnconnectedClone, VirtualMachine

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SETTINGS = "clusters/hv/machines/twin/settings"
WARNING = "twin is a clone of VM-0001, and has not been on a network yet."


class Console:
    def __init__(self, runner):
        options = {"sample": "sized", "profile": "2022", "nodes": 2, "machines": 1, "began": timezone.now().isoformat()}
        self.cluster = services.add_cluster("hv", "hv", "simulator", options)
        self.alice = user_with("alice", self.cluster, Grant.Tier.OPERATOR)
        self._backend = create_simulator(self.cluster, clock=count(step=5.0).__next__)
        term = lease.acquire(self.cluster.pk, processes.own_name(), timezone.now())
        self._controller, self._runner = Controller(self.cluster.pk, self._backend, term), runner
        self.settle()

    @property
    def state(self):
        return snapshots.current(self.cluster.pk).state

    def settle(self):
        for _step in range(500):
            self._runner.run(self._controller.step())
            if not Operation.objects.filter(status__in=list(OPEN)).exists():
                return

    def connect_outside(self):
        self._runner.run(self._backend.submit("outside", SetMachine("twin", switches=(connection(self),))))
        self.settle()

    def do(self, command):
        operation = services.request(self.cluster, command, self.alice)
        self.settle()
        operation.refresh_from_db()
        assert operation.status == "succeeded", operation.message


@pytest.fixture
def console():
    """The clone `twin` exists, and actions that interrupt need approval."""
    with asyncio.Runner() as runner:
        console = Console(runner)
        console.do(TurnOffMachine("VM-0001"))
        console.do(CloneMachine("VM-0001", "twin"))
        ApprovalRule.objects.create(cluster=console.cluster, level="interrupts")
        yield console


def connection(console):
    (adapter,) = console.state.find(VirtualMachine, "twin").adapters
    return adapter.id, console.state.find(VirtualMachine, "VM-0001").adapters[0].switch


def test_the_clone_starts_at_once_and_is_connected_after_one_approval(console):
    console.do(StartRole("twin"))
    snapshots._snapshots.clear()  # as in another process
    adapter, switch = connection(console)
    api, body = ApiClient(console.alice, Scope.ACT), {"adapters": [{"id": adapter, "switch": switch}]}
    checked = api.send("PATCH", SETTINGS, body, check="yes").json()
    assert (checked["risk"], checked["needs_approval"]) == ("interrupts", True)
    assert WARNING in checked["effects"][0]["detail"]
    assert api.send("PATCH", SETTINGS, body).json()["code"] == "approval-required"

    deciding.approve(Approval.objects.get(), user_with("bob", console.cluster, Grant.Tier.OPERATOR), timezone.now())
    console.settle()
    twin = console.state.find(VirtualMachine, "twin")
    assert (twin.power, twin.adapters[0].switch, console.state.all(UnconnectedClone)) == (Power.RUNNING, switch, ())


def test_a_start_that_follows_the_approved_connection_needs_no_second_approval(console):
    command = SetMachine("twin", switches=(connection(console),))
    services.request(console.cluster, command, console.alice, is_cleared=True)
    console.settle()
    console.do(StartRole("twin"))


def test_the_settings_show_the_warning_before_they_connect(console, client):
    client.force_login(console.alice)
    adapter, switch = connection(console)
    dialog = reverse("properties", args=["hv"]) + "?kind=role&key=twin"
    posted = Fields(client.get(dialog).text).values | {f"switch-{adapter}": switch}
    assert WARNING in client.post(dialog, posted).text
    assert not Approval.objects.exists()


def test_a_start_warns_and_waits_for_approval_if_another_tool_has_connected_the_clone(console, client):
    console.connect_outside()
    client.force_login(console.alice)
    assert WARNING in client.post("/clusters/hv/do/start-role?kind=role", {"key": "twin", "token": "a" * 32}).text
    answer = ApiClient(console.alice, Scope.ACT).post("clusters/hv/actions/start-role", {"objects": ["twin"]})
    assert answer.json()["code"] == "approval-required"


def test_a_queued_start_fails_if_the_clone_is_connected_meanwhile(console):
    start = services.request(console.cluster, StartRole("twin"), console.alice)
    console.connect_outside()
    start.refresh_from_db()
    assert (start.status, start.message["code"]) == ("failed", "risk-has-risen")
