"""The dialog of a move has one line for each machine, and requests what those lines say."""

import json
from dataclasses import replace

import pytest

from clusters.domain import codec
from clusters.domain.commands import PauseNode, SetRole
from clusters.domain.forecast import Forecast
from clusters.domain.items import Node, Role, RoleType
from clusters.domain.verdicts.destinations import JointMove
from clusters.ledger import snapshots
from clusters.models import Inquiry, Operation
from clusters.operations import inquiries, services
from clusters.presenters.actions.targets import joint_options
from clusters.presenters.current_state import state_of
from tests.bulk.office import Office, hidden_fields, text_of
from tests.clusters.live.simulated_browser import read
from tests.support.dialog_posts import send_dialog
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction

pytestmark = pytest.mark.slow

FIRST, SECOND = BOTH = ("VM-0001", "VM-0002")
ADDRESS = "/clusters/a/do/move-machine?kind=role"


@pytest.fixture
def office(db, monkeypatch):
    made = Office(monkeypatch)
    made.add("A", nodes=4, machines=4)
    return made


def change(office, *commands):
    for command in commands:
        services.request(office.clusters["A"].cluster, command, office.user)
    office.observe()
    office.observe(300)


def show(office):
    return office.client.get(f"{ADDRESS}&key={FIRST}&key={SECOND}")


def send(office, dialog, address=ADDRESS, **fields):
    return office.client.post(address, {**hidden_fields(dialog), "key": BOTH, "target": "", **fields})


def destinations(dialog):
    return json.loads(hidden_fields(dialog)["destinations"])


def requested():
    moves = Operation.objects.filter(action="move-role", ended_at=None)
    return {move.subject: codec.decode(move.command).target for move in moves}


def test_the_harshest_machine_is_first_and_only_it_can_lose_data(office):
    change(office, SetOfflineAction(FIRST, OfflineAction.SHUT_DOWN), SetOfflineAction(SECOND, OfflineAction.TURN_OFF))
    dialog = show(office)
    _head, harshest, other, note = (one.text() for one in read(dialog.text).walk() if one.attrs.get("role") == "row")
    assert harshest.startswith(f"{SECOND} Turn off Power cut, restart")
    assert other.startswith(f"{FIRST} Shut down Shutdown, restart")
    assert "locked screen" in note
    assert f"<b>{SECOND} can lose data.</b>" in dialog.text
    assert "effects impact" not in dialog.text


def test_the_shown_destinations_are_forecast_and_requested_once(office):
    dialog = show(office)
    send(office, dialog, ADDRESS.replace("/do/", "/forecast/"))
    assert {one.role: one.target for one in inquiries.commands_of(Inquiry.objects.get())} == destinations(dialog)
    assert [send(office, dialog).status_code for _click in range(2)] == [204, 204]
    assert requested() == destinations(dialog)
    assert Operation.objects.count() == 2


def test_an_impossible_destination_is_replaced_without_a_question(office):
    dialog = show(office)
    shown = destinations(dialog)
    change(office, PauseNode(shown[FIRST], drain=False))
    assert send(office, dialog).status_code == 204
    assert requested()[FIRST] not in ("", shown[FIRST])
    assert requested()[SECOND] == shown[SECOND]


@pytest.mark.parametrize("fields", [{}, {"destinations": "["}, {"destinations": "[]"}])
def test_without_destinations_the_cluster_chooses(office, fields):
    send_dialog(office.client, ADDRESS, {"key": BOTH, **fields})
    assert requested() == {FIRST: "", SECOND: ""}


def test_choosing_a_node_confirms_no_harsher_offline_action(office):
    dialog = show(office)
    change(office, SetOfflineAction(FIRST, OfflineAction.SHUT_DOWN_FORCED))
    routes = send(office, dialog, target="A-HV04", **{"only-show": "routes"})
    assert text_of(routes).count("→ A-HV04") == 2
    assert not hidden_fields(routes)
    assert not requested()
    assert "Forced shutdown" in send(office, dialog, target="A-HV04").text
    assert requested() == {SECOND: "A-HV04"}


def test_a_machine_on_the_chosen_node_is_left_alone(office):
    node = office.machine(FIRST).owner
    assert send(office, show(office), target=node).status_code == 204
    assert requested() == {SECOND: node}


def test_machines_that_belong_apart_get_different_nodes_or_a_warning(office):
    change(office, *(SetRole(role, (("anti_affinity", "web"),)) for role in BOTH))
    warning = f"{FIRST}, {SECOND} should run apart"
    dialog = show(office)
    assert len(set(destinations(dialog).values())) == 2
    assert dialog.text.count(warning) == 4
    assert office.client.get(f"{ADDRESS}&key={FIRST}").text.count(warning) == 1


def test_a_mixed_selection_offers_an_action_for_the_roles_that_have_it(alice, cluster):
    server = next(role for role in state_of(cluster).all(Role) if role.type is RoleType.FILE_SERVER)
    selection = {"kind": "role", "key": ["dc-01", "dc-02", server.id]}
    menu = read(alice.get("/clusters/ams/menu/", {**selection, "submenu": "moves"}).text)
    item = next(one for one in menu.walk() if "/live-migrate?" in one.attrs.get("hx-get", ""))
    assert "2 of 3" in item.text()
    dialog = alice.get(item.attrs["hx-get"])
    assert f"This action does not apply to {server.name}." in dialog.text
    assert [one.attrs["value"] for one in read(dialog.text).walk() if one.attrs.get("name") == "key"] == [
        "dc-01",
        "dc-02",
    ]
    assert "Live migrate 2 roles" in alice.get("/clusters/ams/node-answers/", selection).text


def test_a_node_with_room_for_some_says_how_many(office):
    state = state_of(office.clusters["A"].cluster)
    size = state.find(Node, "A-HV04").memory_mb // 2
    roles = [replace(state.find(Role, f"VM-000{number}"), memory_mb=size) for number in (1, 2, 3)]
    move = JointMove(state, roles, is_live=True)
    (line,) = (option for option in joint_options(move) if option.value == "A-HV04")
    assert line.warning.startswith("1 of 3 fits. Not enough memory")
    assert len(set(move.to_best_nodes({}).nodes.values())) == 3


def test_a_reloaded_forecast_confirms_no_harsher_offline_action(office):
    dialog = show(office)
    change(office, SetOfflineAction(FIRST, OfflineAction.SHUT_DOWN_FORCED))
    address = ADDRESS.replace("/do/", "/forecast/")
    send(office, dialog, address)
    inquiry = Inquiry.objects.get()
    inquiries.record_forecast(inquiry, Forecast((), stopping=BOTH), snapshots.current(inquiry.cluster_id), office.now)
    send(office, dialog, impact=[hidden_fields(one)["impact"] for one in (dialog, send(office, dialog, address))])
    assert list(requested()) == [SECOND]


def test_the_command_names_the_shown_destinations(office):
    dialog = show(office)
    command = text_of(send(office, dialog, ADDRESS.replace("/do/", "/command/")))
    assert all(node in command for node in destinations(dialog).values())
