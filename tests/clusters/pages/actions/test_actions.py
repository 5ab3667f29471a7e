"""Requesting actions: by POST, by operators, and once for each click."""

import html
import re

import pytest
from django.test import Client

from clusters.domain.items import ActiveFault, Limits
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.verdicts.verdict import Limit
from clusters.models import Cluster, Node, Operation
from clusters.presenters.operations.pane import present_op
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from vms.domain.commands import LiveMigrate

MOVE = "/clusters/ams/do/live-migrate?kind=role&key=dc-02"
TURN_OFF = "/clusters/ams/do/turn-off?kind=role&key=dc-02"


def test_an_action_of_an_operator_is_stored_as_an_operation(alice: Client) -> None:
    answer = alice.post(MOVE, {"target": "ams-hv02", "token": "click", "reason": ""})
    assert answer.status_code == 204
    operation = Operation.objects.get()
    assert (operation.action, operation.subject_name, operation.requested_by_name) == ("live-migrate", "DC-02", "alice")


def test_a_double_click_requests_one_operation(alice: Client) -> None:
    for _ in range(2):
        assert alice.post(MOVE, {"target": "ams-hv02", "token": "click"}).status_code == 204
    assert Operation.objects.count() == 1


def test_several_roles_move_to_the_best_possible_node_unless_one_is_chosen(alice: Client) -> None:
    address = "/clusters/ams/do/live-migrate?kind=role&key=dc-01&key=dc-02"
    assert 'value="" checked' in alice.get(address).content.decode()
    answer = alice.post(address, {"key": ["dc-01", "dc-02"], "target": "", "token": "click"})
    assert answer.status_code == 204
    assert {operation.command["target"] for operation in Operation.objects.all()} == {""}


def test_several_nodes_can_be_drained_unless_no_node_would_remain(alice: Client) -> None:
    nodes = list(Node.objects.filter(cluster__slug="ams", paused=False).values_list("key", flat=True))
    drain = "/clusters/ams/do/pause-drain?kind=node"
    answer = send_dialog(alice, drain, {"key": nodes, "token": "all"})
    assert answer.status_code == 422
    assert "No node would be left" in answer.content.decode()
    assert set(Operation.objects.values_list("status", flat=True)) == {"refused"}
    assert send_dialog(alice, drain, {"key": nodes[1:], "token": "some", "accept": list(Limit)}).status_code == 204
    assert Operation.objects.filter(batch="some").count() == len(nodes) - 1


def test_an_action_of_a_reader_is_refused_with_a_message(bob: Client) -> None:
    answer = bob.post(MOVE, {"target": "ams-hv02", "token": "click"})
    assert answer.status_code == 403
    assert "The action was not carried out" in answer.content.decode()
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_a_process_without_controller_refuses_what_the_cluster_cannot_do(alice: Client, cluster: Cluster) -> None:
    refused = ((LiveMigrate.name, say("backend-failed")),)
    sample_cluster.store(cluster, instead=(Limits(str(Key("role", "dc-02")), refuses=refused),))
    disabled = 'id="act-live-migrate" aria-disabled="true"'
    assert disabled in alice.get("/clusters/ams/roles/?sel=dc-02").content.decode()
    assert disabled not in alice.get("/clusters/ams/roles/?sel=dc-01").content.decode()
    assert alice.post(MOVE, {"target": "ams-hv02", "token": "click"}).status_code == 422
    assert not Operation.objects.exists()


def test_a_reader_sees_all_actions_disabled(bob: Client) -> None:
    pane = bob.get("/clusters/ams/roles/?sel=dc-02").content.decode()
    assert 'id="act-live-migrate" aria-disabled="true"' in pane


def test_a_user_without_access_cannot_request_actions(charlie: Client) -> None:
    assert charlie.post(MOVE, {"target": "ams-hv02", "token": "click"}).status_code == 404
    assert not Operation.objects.exists()


@pytest.mark.parametrize("address", [MOVE, TURN_OFF, "/clusters/ams/plan/pause-drain?kind=node&key=ams-hv01"])
def test_a_get_request_starts_no_action(alice: Client, address: str) -> None:
    alice.get(address)
    assert not Operation.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["nodes/ams-hv01", "roles/dc-02", "disks/?sel=csv-03", ""])
def test_every_action_opens_a_dialog_or_a_page(alice: Client, path: str) -> None:
    pane = alice.get(f"/clusters/ams/{path}").content.decode()
    addresses = [html.unescape(address) for address in re.findall(r'hx-get="([^"]+)"[^>]*data-act=', pane)]
    assert addresses
    for address in addresses:
        answer = alice.get(address, headers={"HX-Request": "true", "HX-Target": "dialog"})
        assert "HX-Redirect" in answer.headers or '<form id="ask"' in answer.content.decode(), address


def test_an_operation_is_cancelled_by_post_only(alice: Client) -> None:
    alice.post(MOVE, {"target": "ams-hv02", "token": "click"})
    address = f"/clusters/ams/cancel/{Operation.objects.get().key}"
    assert alice.get(address).status_code == 405
    assert alice.post(address).status_code == 204
    assert Operation.objects.get().cancel_requested


def test_a_destructive_action_needs_the_typed_name(alice: Client) -> None:
    assert send_dialog(alice, TURN_OFF, {"typed": "dc-2", "token": "click"}).status_code == 422
    assert not Operation.objects.exists()
    assert send_dialog(alice, TURN_OFF, {"typed": "DC-02", "token": "click"}).status_code == 204


def test_the_dialog_names_every_selected_object(alice: Client) -> None:
    dialog = alice.get("/clusters/ams/do/save?kind=role&key=dc-01&key=dc-02&key=dev-03").content.decode()
    assert all(name in dialog for name in ("DC-01", "DC-02", "DEV-03"))
    assert "Save 2 virtual machines" in dialog


def test_an_action_on_several_objects_is_one_operation_for_each(alice: Client) -> None:
    answer = send_dialog(alice, "/clusters/ams/do/save?kind=role&key=dc-01&key=dc-02", {"token": "click"})
    assert answer.status_code == 204
    assert set(Operation.objects.values_list("subject", flat=True)) == {"dc-01", "dc-02"}
    assert set(Operation.objects.values_list("batch", flat=True)) == {"click"}


def test_an_action_on_a_busy_object_is_refused_with_a_reason(alice: Client) -> None:
    alice.post(MOVE, {"target": "ams-hv02", "token": "one"})
    answer = alice.post(MOVE, {"target": "ams-hv01", "token": "two"})
    assert answer.status_code == 422
    assert Operation.objects.count() == 1


def test_the_dialog_shows_for_each_node_if_it_is_possible(alice: Client) -> None:
    dialog = alice.get(MOVE.replace("dc-02", "exch-01")).content.decode()
    assert "free" in dialog
    assert 'class="node-choice off"' in dialog


def test_an_action_without_a_csrf_token_is_refused(alice: Client) -> None:
    strict = Client(enforce_csrf_checks=True)
    strict.cookies = alice.cookies
    assert strict.post(MOVE, {"target": "ams-hv02"}).status_code == 403
    assert not Operation.objects.exists()


def test_a_failure_can_be_simulated(alice: Client, cluster: Cluster) -> None:
    answer = send_dialog(alice, "/clusters/ams/do/break-power?kind=node&key=ams-hv02", {"token": "click"})
    assert answer.status_code == 204
    assert Operation.objects.get().action == "inject-fault"


def test_an_action_on_all_matches_includes_those_not_shown(alice: Client) -> None:
    pane = alice.get("/clusters/ams/selection/?kind=role&all=1&q=APP-PROD").content.decode()
    assert "6 selected" in pane
    dialog = alice.get("/clusters/ams/do/set-priority?kind=role&all=1&q=APP-PROD").content.decode()
    assert dialog.count('name="key"') == 6


def test_an_action_affects_only_the_objects_that_the_dialog_named(alice: Client) -> None:
    address = "/clusters/ams/do/set-priority?kind=role&all=1&q=APP-PROD"
    assert alice.post(address, {"key": ["app-prod-01"], "priority": "3000", "token": "click"}).status_code == 204
    assert Operation.objects.get().subject == "app-prod-01"


def test_a_refused_cancellation_is_shown(alice: Client) -> None:
    alice.post(MOVE, {"target": "ams-hv02", "token": "click"})
    page = alice.get("/clusters/ams/roles/").content.decode()
    button = page[page.index("/clusters/ams/cancel/") :]
    assert 'hx-target="#dialog" hx-swap="innerHTML"' in button[: button.index(">")]


def test_an_operation_that_cannot_be_cancelled_has_no_cancel_button(alice: Client) -> None:
    alice.post(MOVE, {"target": "ams-hv02", "token": "click"})
    Operation.objects.update(cancellable=False)
    assert "/clusters/ams/cancel/" not in alice.get("/clusters/ams/roles/").content.decode()


def test_the_page_says_if_an_action_affects_only_the_first_matches(
    alice: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("clusters.views.acting.action_menus.MAX_OBJECTS", 4)
    selection = "kind=role&all=1&q=APP-PROD"
    assert "The first 4 of 6" in alice.get(f"/clusters/ams/selection/?{selection}").content.decode()
    assert "the first 4 of 6 objects" in alice.get(f"/clusters/ams/do/set-priority?{selection}").content.decode()


def test_an_operation_that_waits_for_the_cluster_counts_as_queued(alice: Client) -> None:
    alice.post(MOVE, {"target": "ams-hv02", "token": "click"})
    page = alice.get("/clusters/ams/roles/").content.decode()
    assert "1 queued" in page
    assert "1 running" not in page


def test_a_dialog_shows_the_current_values(alice: Client) -> None:
    """The role is selected, but the values are those of its virtual machine."""
    action_dialog = alice.get("/clusters/ams/do/set-offline-action?kind=role&key=dc-02").content.decode()
    assert 'value="1" checked' in action_dialog
    machine_dialog = alice.get("/clusters/ams/do/set-machine?kind=role&key=dc-02").content.decode()
    assert 'name="cpus" value="4"' in machine_dialog


def test_a_dialog_for_several_objects_shows_their_common_values(alice: Client) -> None:
    dialog = alice.get("/clusters/ams/do/set-machine?kind=role&key=dc-01&key=dc-02").content.decode()
    assert 'name="cpus" value="4"' in dialog
    assert 'name="memory_mb" value=""' in dialog


def test_all_simulated_failures_can_be_ended_at_once(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(ActiveFault("power:ams-hv02", "power:ams-hv02", "power", "ams-hv02"),))
    answer = alice.post("/clusters/ams/do/heal-all?kind=cluster&key=self", {"token": "click"})
    assert answer.status_code == 204


def test_a_failure_of_a_resource_shows_its_name(alice: Client, cluster: Cluster) -> None:
    fault = ActiveFault("resource-fails:dc-01-vm", "resource-fails:dc-01-vm", "resource-fails", "dc-01-vm")
    sample_cluster.store(cluster, instead=(fault,))
    panel = alice.get("/clusters/ams/break/").content.decode()
    assert "Virtual Machine DC-01: make the resource fail" in panel.partition('id="faults-on"')[2]


def test_ending_a_failure_shows_no_target_node(alice: Client, cluster: Cluster) -> None:
    fault = ActiveFault("guest-hang:dc-01", "guest-hang:dc-01", "guest-hang", "dc-01")
    sample_cluster.store(cluster, instead=(fault,))
    assert alice.post("/clusters/ams/do/heal?kind=fault&key=guest-hang:dc-01", {"token": "click"}).status_code == 204
    operation = Operation.objects.get()
    assert operation.subject_kind == "fault"
    assert present_op(operation, {}, "ams").path == ""


@pytest.mark.parametrize("action", ["save", "turn-off"])
def test_a_request_without_an_impact_confirms_no_interruption(alice: Client, action: str) -> None:
    answer = alice.post(f"/clusters/ams/do/{action}?kind=role&key=dc-02", {"typed": "DC-02"})
    assert (answer.status_code, "Read the effects below" in answer.text) == (422, True)
    assert not Operation.objects.exists()
