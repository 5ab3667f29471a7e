"""Requests that do not come from the dialog of an action: none carries out a no, or an unconfirmed loss."""

import pytest

from clustermgr.maintenance.domain.validation.failover import Progress
from clustermgr.maintenance.models import ValidationRun
from clustermgr.maintenance.services import validation
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import InjectFault, StopNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.requests import claims
from clusters.models import Operation
from clusters.presenters.actions.property_parts import is_setting
from tests.impacts.console import Console
from tests.maintenance.pages.test_validation import FAILOVER, run_of
from tests.support.form_fields import Fields


@pytest.fixture
def console(monkeypatch, transactional_db):
    return Console(monkeypatch)


def send(console, page, **entered):
    url = console.path + page
    return console.client.post(url, Fields(console.client.get(url).text).values | entered)


def test_properties_sends_only_commands_that_need_no_verdict():
    assert {claims.is_setting(action.command.name) for action in ACTIONS.values() if is_setting(action)} == {True}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("page", "entered", "objection"),
    [
        ("properties/?kind=node&key=N1", {"assigned_vote": "0"}, "nodes that can fail is 0 instead of 2"),
        ("properties/?kind=role&key=web", {"possible_owners": ["N1"]}, "web would stay offline"),
        ("network-settings/?network=lan", {"use": "none"}, "is the only network for cluster communication"),
    ],
)
def test_a_form_stops_at_a_loss_that_it_has_not_shown(console, page, entered, objection):
    answer = send(console, page, **entered)
    assert not Operation.objects.exists()
    assert objection in answer.text


@pytest.mark.slow
def test_no_quorum_settings_stop_the_cluster(console):
    console.change_outside(StopNode("N3"))
    console.finish()
    assert send(console, "quorum/", witness="none", voting="some", voter=["N3"]).status_code == 409
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_a_validation_sends_no_volume_to_a_node_that_does_not_reach_it(console):
    console.change_outside(InjectFault(Fault(FaultType.STORAGE_PATH, "N3")))
    console.finish()
    console.client.post(f"{console.path}validation/", {"test": FAILOVER, "disk": "vol1"})
    for _move in range(4):
        while validation.step(ValidationRun.objects.get()):
            pass
        console.finish()
    moves = run_of(ValidationRun.objects.get()).failover.moves
    assert [(move.node, move.message.code) for move in moves if move.progress is not Progress.DONE] == [
        ("N3", "not-safe")
    ]
