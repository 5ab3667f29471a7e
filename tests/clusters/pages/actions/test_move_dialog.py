"""One dialog offers the three kinds of move."""

import re

import pytest

from clusters.domain.commands import MoveRole, SetRole
from clusters.models import Operation
from clusters.operations import services
from tests.bulk.office import Office
from tests.clusters.live.simulated_browser import read
from tests.support.dialog_posts import send_dialog
from vms.domain.commands import PauseMachine, SetOfflineAction
from vms.domain.items import OfflineAction

pytestmark = pytest.mark.slow


@pytest.fixture
def office(db, monkeypatch):
    made = Office(monkeypatch)
    made.add("A", nodes=3, machines=9)
    return made


def send(office, action, /, *keys, **fields):
    return send_dialog(office.client, f"/clusters/a/do/{action}?kind=role", {"key": keys, **fields})


def kinds(answer):
    return [one.text() for one in read(answer.text).walk() if "move-kind" in one.attrs.get("class", "").split()]


def test_only_move_names_the_offline_action_and_the_harshest_is_its_headline(office):
    services.request(office.clusters["A"].cluster, SetOfflineAction("VM-0002", OfflineAction.SHUT_DOWN), office.user)
    office.observe()
    office.observe(300)
    for action in ("live-migrate", "quick-migrate-best", "move-machine"):
        shown = office.client.get(f"/clusters/a/do/{action}?kind=role&key=VM-0001&key=VM-0002")
        assert kinds(shown) == [
            "Live migration No interruption Copies the memory while they run.",
            "Quick migration Pause, resume Saves the memory to storage.",
            "Move 1 restarts, 1 is paused Uses the offline action of each.",
        ]
        assert re.search(rf'value="{action}"\s+checked', shown.text)


def test_the_card_of_a_move_does_not_count_a_power_cut_as_a_restart(office):
    services.request(office.clusters["A"].cluster, SetOfflineAction("VM-0002", OfflineAction.TURN_OFF), office.user)
    office.observe()
    office.observe(300)
    shown = office.client.get("/clusters/a/do/move-machine?kind=role&key=VM-0001&key=VM-0002")
    assert kinds(shown)[-1].startswith("Move 1 can lose data, 1 is paused")


@pytest.mark.parametrize(
    ("fields", "shown"),
    [
        ({"kind-of-move": "live-migrate"}, "live-migrate"),
        ({"kind-of-move": "move-machine", "only-show": "1"}, "move-machine"),
    ],
)
def test_choosing_a_kind_moves_nothing_and_keeps_the_node(office, fields, shown):
    answer = send(office, "move-machine", "VM-0001", target="A-HV03", **fields)
    assert not Operation.objects.exists()
    assert f'action="/clusters/a/do/{shown}?kind=role"' in answer.text
    assert re.search(r'value="A-HV03"\s+checked', answer.text)


def test_the_button_requests_the_kind_that_is_shown(office):
    assert (
        send(office, "quick-migrate", "VM-0001", target="A-HV03", **{"kind-of-move": "quick-migrate"}).status_code
        == 204
    )
    assert Operation.objects.get().action == "quick-migrate"


def test_an_impossible_kind_stays_with_its_reason(office):
    services.request(office.clusters["A"].cluster, PauseMachine("VM-0001"), office.user)
    office.observe()
    office.observe(300)
    shown = office.client.get("/clusters/a/do/move-machine?kind=role&key=VM-0001")
    assert re.search(r'value="live-migrate"\s+disabled', shown.text)
    assert "No interruption" not in kinds(shown)[0]


def test_the_best_node_has_the_fewest_machines_of_the_same_class(office):
    roles = office.clusters["A"].engine.facts
    on = {node: [role.id for role in roles.roles_on(f"A-HV0{node}") if role.id.startswith("VM")] for node in (1, 2, 3)}
    # The node with the most free memory has more of the class.
    services.request(office.clusters["A"].cluster, MoveRole(on[2][2], "A-HV03"), office.user)
    office.observe()
    office.observe(300)
    for role in (on[1][0], *on[2][:2], on[3][0]):
        services.request(office.clusters["A"].cluster, SetRole(role, (("anti_affinity", "web"),)), office.user)
    office.observe()
    office.observe(300)
    shown = read(office.client.get(f"/clusters/a/do/live-migrate?kind=role&key={on[1][0]}").text)
    first, second = (one.text() for one in shown.walk() if one.attrs.get("class") == "node-choice")
    assert (first[:6], second[:6]) == ("A-HV03", "A-HV02")
    assert first.endswith("Best · 1 other of web runs here")
    assert second.endswith("2 others of web run here")
