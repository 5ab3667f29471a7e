"""Forecasts on pages: requested by POST, explained in words, with their age."""

import re
from dataclasses import replace

import pytest
from django.test import Client
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.commands import FenceNode, InjectFault, PauseNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import Forecast, ForecastOutcome, NodeMemory, RemainingCluster, RoleEffect
from clusters.domain.items import Limits, Node
from clusters.domain.limits import ANY
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.observing.move_methods import Method
from clusters.domain.requests.next_loss import UNKNOWN
from clusters.domain.states import NodeState
from clusters.ledger import snapshots
from clusters.models import Cluster, Inquiry, Operation, Role
from clusters.operations import inquiries
from clusters.presenters.words.sentences import sentence
from tests.clusters.confirmation.reading import Block
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from tests.support.menus import whole_menu
from vms.domain.commands import LiveMigrate
from vms.domain.items import OfflineAction
from vms.domain.offline import EFFECTS

DRAIN = "/clusters/ams/forecast/pause-drain?kind=node&key=ams-hv01"
MOVES = ForecastOutcome(
    "dc-01", "DC-01", RoleEffect.MOVES, Method.LIVE, "ams-hv01", "ams-hv02", "running", 0, 2000, 4096
)
STAYS = ForecastOutcome(
    "dc-02", "DC-02", RoleEffect.STAYS, Method.UNKNOWN, "ams-hv01", "ams-hv01", "running", 0, 2000, 4096,
    say("not-enough-memory-anywhere"),
)  # fmt: skip
GOOD = Forecast(
    (say("forecast-roles-move", count=1), say("forecast-takes", seconds=12)),
    (MOVES,), (("moves", 1),), 0, (NodeMemory("ams-hv02", "AMS-HV02", 65_536, 16_384, 20_480),),
)  # fmt: skip


def owner(role: str) -> str:
    return Role.objects.get(key=role).owner


def ask(browser: Client, address: str = DRAIN, **answers: str) -> str:
    return browser.post(address, answers).content.decode()


def answer(forecast: Forecast) -> str:
    """Store an answer to the open request and return its address."""
    inquiry = Inquiry.objects.get(answered_at__isnull=True)
    inquiries.record_forecast(inquiry, forecast, snapshots.current(inquiry.cluster_id), timezone.now())
    return f"/clusters/ams/inquiries/{inquiry.key}"


def read(browser: Client, forecast: Forecast = GOOD) -> str:
    ask(browser)
    return browser.get(answer(forecast)).content.decode()


def test_a_forecast_is_requested_and_the_page_waits_for_the_answer(alice: Client) -> None:
    shown = ask(alice)
    inquiry = Inquiry.objects.get()
    assert inquiries.commands_of(inquiry) == (PauseNode("ams-hv01"),)
    assert f'hx-get="/clusters/ams/inquiries/{inquiry.key}" hx-trigger="load delay:' in shown
    assert "load delay" in alice.get(f"/clusters/ams/inquiries/{inquiry.key}").content.decode()


def test_a_node_that_would_be_full_has_no_free_memory(alice: Client) -> None:
    full = replace(GOOD, spaces=(NodeMemory("ams-hv02", "AMS-HV02", 65_536, 61_440, 65_536),))
    assert ">0 GB free" in read(alice, full)


def test_a_forecast_starts_no_operation(alice: Client) -> None:
    ask(alice)
    assert not Operation.objects.exists()
    assert alice.get(DRAIN).status_code == 405


def test_the_answer_is_shown_in_words(alice: Client) -> None:
    shown = read(alice)
    assert Block(shown).answer == "1 role can leave without interruption"
    assert Block(shown).detail == "This would take about 12 s."
    assert "load delay" not in shown


def test_every_role_is_shown_with_its_method_and_target(alice: Client) -> None:
    assert Block(read(alice)).rows["DC-01"] == ["No interruption", "Live migration", "AMS-HV02"]


def test_durations_are_shown_only_if_the_cluster_forecasts_them(alice: Client) -> None:
    assert "Takes" not in read(alice)
    Inquiry.objects.all().delete()
    assert ">13 s</td>" in read(alice, replace(GOOD, outcomes=(replace(MOVES, seconds=13),)))


def test_a_drain_that_would_stop_a_machine_is_shown_as_impossible(alice: Client) -> None:
    why = say("no-other-node-can-run", why=to_parameter([say("why-node-failed", node="AMS-HV02", count="INFINITY")]))
    off = replace(
        MOVES, role="dc-02", name="DC-02", effect=RoleEffect.STOPS, method=Method.UNKNOWN, target="", reason=why
    )
    shown = read(alice, replace(GOOD, outcomes=(off, MOVES), counts=(("stops", 1), ("moves", 1))))
    assert (Block(shown).tone, Block(shown).answer) == ("crit", "Not safe: 1 machine will stop")
    assert "No other node can run the role. Too many failures on AMS-HV02" in shown


def test_the_state_of_the_cluster_after_the_drain_is_shown(alice: Client) -> None:
    shown = read(alice, replace(GOOD, afterwards=RemainingCluster(7, 4, 3, None, "AMS-HV02", 60_000, 65_536)))
    assert "7 votes, 4 needed" in shown
    assert Block(shown).warnings == [
        "A reboot of the node would stop the cluster.",
        "AMS-HV02 would use 92 % of its memory.",
    ]


AFTER = RemainingCluster(7, 4, 3, 2)


def test_moves_between_other_nodes_are_not_counted(alice: Client) -> None:
    other = replace(MOVES, role="dc-02", name="DC-02", source="ams-hv04")
    two = replace(GOOD, outcomes=(MOVES, other), counts=(("moves", 2),), afterwards=AFTER)
    shown = read(alice, two)
    assert Block(shown).answer == "1 role can leave without interruption"
    assert "1 role can return" in shown


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "finding", [say("forecast-next-failure", count=2, node="AMS-HV05"), say("forecast-next-failure-fits"), UNKNOWN]
)
def test_the_effect_of_another_node_failure_is_shown_once(alice: Client, finding: Message) -> None:
    page = read(alice, replace(GOOD, findings=(finding,), afterwards=AFTER))
    assert page.count(sentence(finding)) == 1
    assert (sentence(finding) in Block(page).warnings) is (finding.code == "forecast-next-failure")


LOST = "/clusters/ams/lost/ams-hv01"
STARTS = replace(MOVES, method=Method.RESTART)
GONE = replace(AFTER, gone=True)


def loss(browser: Client, forecast: Forecast) -> str:
    ask(browser, LOST)
    return browser.get(answer(forecast)).content.decode()


def test_the_loss_of_a_node_begins_with_a_summary(alice: Client) -> None:
    shown = loss(alice, replace(GOOD, outcomes=(STARTS,), interrupted=1, afterwards=GONE))
    assert Block(shown).answer == "The cluster continues to run"
    assert Block(shown).detail == "1 machine will restart. Clients lose the connection. This would take about 12 s."
    assert "reboot" not in shown


def test_the_summary_counts_roles_that_would_not_restart(alice: Client) -> None:
    stopped = replace(MOVES, effect=RoleEffect.STOPS, method=Method.UNKNOWN, target="")
    assert "1 role would not restart on another node" in loss(
        alice, Forecast((), (stopped,), (("stops", 1),), afterwards=GONE)
    )


def test_the_summary_says_if_the_cluster_would_stop(alice: Client) -> None:
    assert "the cluster will lose quorum, and stop" in loss(alice, Forecast((say("forecast-quorum-lost"),)))


def test_a_lost_node_shows_no_free_memory(alice: Client) -> None:
    shown = loss(alice, replace(GOOD, spaces=(NodeMemory("ams-hv01", "AMS-HV01", 65_536, 16_384, 0, out=True),)))
    assert "AMS-HV01: out of service" in shown


def test_each_role_shows_why_its_target_was_chosen(alice: Client, cluster: Cluster) -> None:
    closed = snapshots.current(cluster.pk).state.find(Node, "ams-hv05")
    assert closed is not None
    sample_cluster.store(cluster, instead=(replace(closed, paused=True),))
    ask(alice)
    shown = re.sub(r"<[^>]+>", " ", alice.get(answer(GOOD) + "/why/dc-01").content.decode())
    assert re.search(r"AMS-HV02\s+Chosen", shown)
    assert re.search(r"AMS-HV04\s+Would fit", shown)
    assert re.search(r"AMS-HV05\s+The node is paused and accepts no roles.", shown)
    assert "AMS-HV01" not in shown


def test_roles_that_cannot_be_moved_come_first_with_the_reason(alice: Client) -> None:
    stuck = Forecast((say("forecast-roles-stay", count=1),), (STAYS, MOVES), (("stays", 1), ("moves", 1)))
    shown = read(alice, stuck)
    assert (Block(shown).tone, Block(shown).answer) == ("crit", "1 machine cannot leave")
    assert shown.index("DC-02") < shown.index("DC-01")
    assert "memory" in shown


def test_the_source_of_the_forecast_is_named(alice: Client) -> None:
    assert "cluster (simulator)" in read(alice)


def test_an_outdated_forecast_says_so_and_can_be_requested_again(alice: Client, cluster: Cluster) -> None:
    ask(alice)
    address = answer(GOOD)
    assert "has changed since then" not in alice.get(f"{address}/age").content.decode()
    sample_cluster.store(cluster, instead=(Node("ams-hv03", "AMS-HV03", paused=True),))
    assert "has changed since then" in alice.get(f"{address}/age").content.decode()
    assert "load delay" in alice.post(f"{address}/again").content.decode()
    assert Inquiry.objects.count() == 2


def test_without_a_forecast_the_console_shows_its_own_estimate(alice: Client) -> None:
    ask(alice)
    inquiries.record_failure(Inquiry.objects.get(), say("request-not-supported", kind="forecast"), timezone.now())
    shown = alice.get(f"/clusters/ams/inquiries/{Inquiry.objects.get().key}").content.decode()
    assert "The cluster cannot make a forecast now. This cluster does not support this request." in shown
    assert "own estimate" in shown
    assert "Live migration" in shown


def test_an_estimate_shows_no_live_migration_if_the_cluster_refuses_it(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(Limits(ANY, refuses=((LiveMigrate.name, say("busy")),)),))
    ask(alice)
    inquiries.record_failure(Inquiry.objects.get(), say("request-not-supported", kind="forecast"), timezone.now())
    shown = alice.get(f"/clusters/ams/inquiries/{Inquiry.objects.get().key}").content.decode()
    assert "own estimate" in shown
    assert "Live migration" not in shown


def test_a_reader_gets_an_estimate_instead_of_a_forecast(bob: Client) -> None:
    shown = ask(bob)
    assert "You have read-only access to this cluster." in shown
    assert "own estimate" in shown
    assert not Inquiry.objects.exists()


def test_a_reader_cannot_read_the_forecast_of_an_operator(alice: Client, bob: Client) -> None:
    ask(alice)
    address = answer(GOOD)
    refused = bob.get(address)
    assert refused.status_code == 403
    assert "DC-01" not in refused.content.decode()


def test_a_user_without_access_gets_no_forecast(alice: Client, charlie: Client) -> None:
    ask(alice)
    assert charlie.post(DRAIN).status_code == 404
    assert charlie.get(answer(GOOD)).status_code == 404


def test_an_expired_forecast_says_so(alice: Client) -> None:
    ask(alice)
    address = answer(GOOD)
    Inquiry.objects.update(asked_at=timezone.now() - inquiries.KEEP_FOR)
    gone = alice.get(address)
    assert gone.status_code == 404
    assert "forecast has expired" in gone.content.decode()


def test_a_forecast_uses_the_values_of_the_dialog(alice: Client) -> None:
    ask(alice, target="ams-hv02")
    assert inquiries.commands_of(Inquiry.objects.get()) == (PauseNode("ams-hv01", target="ams-hv02"),)


def test_a_forecast_without_a_required_value_asks_for_it(alice: Client) -> None:
    shown = ask(alice, "/clusters/ams/forecast/move-machine?kind=role&key=dc-02")
    assert "Enter the settings" in shown
    assert not Inquiry.objects.exists()


@pytest.mark.parametrize(
    "action", ["save?kind=role&key=dc-01", "turn-off?kind=role&key=dc-01", "break-power?kind=node&key=ams-hv02"]
)
def test_dialogs_of_disruptive_actions_request_a_forecast(alice: Client, action: str) -> None:
    assert (
        f'hx-post="/clusters/ams/forecast/{action.partition("?")[0]}?'
        in alice.get(f"/clusters/ams/do/{action}").content.decode()
    )
    assert "load delay" in ask(alice, f"/clusters/ams/forecast/{action}")


def test_dialogs_of_reversible_actions_request_no_forecast(alice: Client) -> None:
    assert "/forecast/" not in alice.get("/clusters/ams/do/live-migrate?kind=role&key=dc-02").content.decode()
    assert alice.post("/clusters/ams/forecast/live-migrate?kind=role&key=dc-02").status_code == 404


def test_a_forecast_for_too_many_objects_is_omitted_with_a_reason(alice: Client) -> None:
    few = "kind=role&key=dc-01&key=dc-02"
    ask(alice, f"/clusters/ams/forecast/save?{few}")
    assert len(Inquiry.objects.get().commands) == 2
    many = few + "&key=dev-01&key=dev-02&key=ca-01&key=mon-01"
    assert "at most 5 items" in alice.get(f"/clusters/ams/do/save?{many}").content.decode()
    assert alice.post(f"/clusters/ams/forecast/save?{many}").status_code == 404


def test_the_break_panel_requests_the_forecast_of_a_power_failure(alice: Client) -> None:
    panel = alice.get("/clusters/ams/break/?sel=ams-hv02").content.decode()
    assert "If you cut the power of AMS-HV02 now" in panel
    assert 'hx-post="/clusters/ams/forecast/break-power?kind=node&amp;key=ams-hv02"' in panel


def test_names_in_a_forecast_are_escaped(alice: Client) -> None:
    outcome = ForecastOutcome("x", "<b>x</b>", RoleEffect.STOPS, Method.UNKNOWN, "<i>", "", "off", 0, 0, 0)
    shown = read(alice, Forecast((say("forecast-nodes-leave", nodes="<u>"),), (outcome,), (("stops", 1),)))
    assert not re.search(r"<b>x|<i>|<u>", shown)


def test_a_forecast_is_translated_into_dutch(alice: Client) -> None:
    ask(alice)
    shown = alice.get(answer(GOOD), headers={"accept-language": "nl"}).content.decode()
    assert "1 rol kan weg zonder onderbreking" in shown


def test_a_forecast_needs_a_csrf_token(alice: Client) -> None:
    strict = Client(enforce_csrf_checks=True)
    strict.cookies = alice.cookies
    assert strict.post(DRAIN).status_code == 403
    assert not Inquiry.objects.exists()


def confirm(browser: Client, address: str) -> tuple[int, str]:
    """Confirm the action after its forecast was shown. Return the status and the page."""
    key = address.rpartition("/")[2]
    shown = send_dialog(
        browser, "/clusters/ams/do/pause-drain?kind=node&key=ams-hv01", {"token": "click", "foretold": key}
    )
    return shown.status_code, shown.content.decode()


def test_other_owners_than_in_the_forecast_ask_nothing(alice: Client) -> None:
    ask(alice)
    changed = Forecast((), (replace(MOVES, source="ams-hv99"),), (("moves", 1),))
    assert confirm(alice, answer(changed))[0] == 204


def test_fencing_can_be_confirmed_while_other_roles_change(cluster: Cluster, alice: Client) -> None:
    ask(alice)
    Inquiry.objects.update(commands=[codec.encode(FenceNode("ams-hv01"))])
    key = answer(GOOD).rpartition("/")[2]
    assert not inquiries.is_forecast_outdated(cluster, key)
    forecast = inquiries.forecast_of(Inquiry.objects.get())
    assert forecast
    for other in (replace(forecast.fenced[0], roles=()), replace(forecast.fenced[0], in_service=False)):
        Inquiry.objects.update(answer=codec.encode(replace(forecast, fenced=(other,))))
        assert inquiries.is_forecast_outdated(cluster, key)


def test_a_second_click_needs_no_second_confirmation(alice: Client, cluster: Cluster) -> None:
    ask(alice)
    address = answer(Forecast((), (replace(MOVES, source=owner("dc-01")),), (("moves", 1),)))
    confirm(alice, address)
    Inquiry.objects.update(answer=codec.encode(Forecast((), (replace(MOVES, source="ams-hv99"),), (("moves", 1),))))
    assert confirm(alice, address)[0] == 204
    assert Operation.objects.count() == 1


def test_every_offline_action_says_what_may_be_lost_in_the_order_of_fcm(alice: Client) -> None:
    shown = alice.get("/clusters/ams/do/set-offline-action?kind=role&key=dc-02").text
    places = [
        shown.index(text) for text in ("saved to disk", "is turned off", "Unsaved work is lost", "Data may be lost")
    ]
    assert places == sorted(places)


@pytest.mark.parametrize("action", ["move-machine", "stop-machine"])
def test_moving_or_stopping_a_machine_shows_possible_data_loss(alice: Client, action: str) -> None:
    shown = alice.get(f"/clusters/ams/do/{action}?kind=role&key=dc-02").content.decode()
    assert all(sentence(loss) in shown for loss in EFFECTS[OfflineAction.SAVE].loses)


def test_the_loss_of_a_node_can_be_forecast(alice: Client) -> None:
    assert "If AMS-HV01 fails now" in alice.get("/clusters/ams/lost/ams-hv01", follow=True).content.decode()
    ask(alice, "/clusters/ams/lost/ams-hv01")
    assert inquiries.commands_of(Inquiry.objects.get()) == (InjectFault(Fault(FaultType.POWER, "ams-hv01")),)


def test_the_loss_of_a_missing_node_cannot_be_forecast(alice: Client) -> None:
    assert alice.get("/clusters/ams/lost/none").status_code == 404


@pytest.mark.slow_variants
@pytest.mark.parametrize(("state", "offered"), [(NodeState.UP, True), (NodeState.DOWN, False)])
def test_the_loss_forecast_is_offered_only_for_nodes_that_are_up(
    alice: Client, cluster: Cluster, state: NodeState, offered: bool
) -> None:
    sample_cluster.store(cluster, instead=(Node("ams-hv02", "AMS-HV02", state),))
    assert ("What if this node fails?" in whole_menu(alice, "/clusters/ams/nodes/ams-hv02")) is offered
