"""The harsher source wins, and a late or missing forecast never reads as a yes."""

import json
from dataclasses import replace

import pytest
from django.utils import timezone

from clusters.domain.forecast import Forecast, ForecastOutcome, RoleEffect
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import Method
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.models import Inquiry, Operation
from clusters.operations import inquiries
from tests.clusters.confirmation.reading import Block
from tests.support import sample_cluster
from tests.support.form_fields import Fields
from vms.domain.items import OfflineAction, VirtualMachine

SHUT_DOWN = "shut-down?kind=role&key=dc-01"
DRAIN = "pause-drain?kind=node&key=ams-hv01"
LIVE = ForecastOutcome(
    "dc-01", "DC-01", RoleEffect.MOVES, Method.LIVE, "ams-hv01", "ams-hv02", "running", 0, 2000, 4096
)
STOPS = replace(LIVE, effect=RoleEffect.STOPS, method=Method.UNKNOWN, target="ams-hv01")
ALSO_STOPS = Forecast(
    (say("forecast-roles-stop", count=2),),
    (STOPS, replace(STOPS, role="dc-02", name="DC-02")),
    (("stops", 2),),
    stopping=("dc-01", "dc-02"),
)


class Form:
    """Asks for its forecast as the browser does."""

    def __init__(self, browser, action, page="do"):
        self.browser, self.action = browser, action
        self.page = browser.get(f"/clusters/ams/{page}/{action}").text
        self.fields = Fields(self.page).values | {"place": "drain" if page == "plan" else "dialog"}
        self.first = self.ask()

    def ask(self, **more):
        return self.browser.post(f"/clusters/ams/forecast/{self.action}", self.fields | more)

    def poll(self):
        return self.ask(inquiry=Inquiry.objects.latest("pk").key)

    def answered(self, forecast):
        inquiry = Inquiry.objects.latest("pk")
        inquiries.record_forecast(inquiry, forecast, snapshots.current(inquiry.cluster_id), timezone.now())
        return self.poll().text

    def failed(self):
        inquiries.record_failure(Inquiry.objects.get(), say("request-not-supported", kind="forecast"), timezone.now())
        return self.poll().text


def change(cluster, kind, identity, **values):
    item = snapshots.current(cluster.pk).state.find(kind, identity)
    sample_cluster.store(cluster, instead=(replace(item, **values),))


def test_one_machine_needs_one_sentence(alice):
    form = Form(alice, SHUT_DOWN)
    assert Block(form.page).is_uncertain
    block = Block(form.answered(Forecast((say("forecast-roles-stop", count=1),), (STOPS,), stopping=("dc-01",))))
    assert (block.answer, block.detail) == ("The machine will shut down, and stay off", "Clients lose the connection.")
    assert (block.is_uncertain, block.warnings, block.rows) == (False, [], {})


def test_only_the_request_is_replaced_while_the_forecast_is_late(alice):
    waiting = Form(alice, SHUT_DOWN).poll()
    assert (waiting["HX-Retarget"], "load delay" in waiting.text, "confirm-answer" in waiting.text) == (
        "this",
        True,
        False,
    )


@pytest.mark.slow_variants
@pytest.mark.parametrize("moment", ["late", "failed"])
def test_a_drain_without_its_forecast_is_no_yes(alice, moment):
    form = Form(alice, DRAIN, "plan")
    block = Block(form.page if moment == "late" else form.failed())
    assert block.is_uncertain
    assert "whether all roles can leave" in f"{block.answer} {block.detail}".lower()
    assert block.tone in ("unk", "warn")
    assert ("estimate" in block.detail) is (moment == "failed")
    assert moment == "failed" or "No interruption" not in form.page


def test_a_role_that_the_forecast_adds_is_marked_and_counted(alice):
    block = Block(Form(alice, SHUT_DOWN).answered(ALSO_STOPS))
    assert block.answer == "2 machines will stop, 1 more than you selected"
    assert block.added == ["DC-02"]
    assert block.rows["DC-02"][1] == "Added by the forecast"


def test_a_forecast_never_softens_the_impact_that_the_form_holds(alice):
    form = Form(alice, DRAIN, "plan")
    form.fields["impact"] = [json.dumps({"version": 1, "objects": {"role/dc-01": {"down": 4}}})]
    block = Block(form.answered(Forecast((), (LIVE,), (("moves", 1),))))
    assert (block.tone, block.rows["DC-01"][0]) == ("crit", "Power cut, restart")
    assert "Live migration" not in block.rows["DC-01"]


def test_a_role_that_cannot_leave_keeps_its_interruption(alice):
    form = Form(alice, DRAIN, "plan")
    form.fields["impact"] = [json.dumps({"version": 1, "objects": {"role/dc-01": {"down": 1}}})]
    stays = replace(STOPS, effect=RoleEffect.STAYS, reason=say("not-enough-memory-anywhere"))
    block = Block(form.answered(Forecast((), (stays,), (("stays", 1),))))
    assert block.rows["DC-01"][0] == "Cannot leave Otherwise: Pause, resume"


def test_a_change_of_the_cluster_is_not_confirmed_by_the_arrival_of_the_forecast(alice, cluster):
    form = Form(alice, "stop-machine?kind=role&key=dc-01")
    change(cluster, VirtualMachine, "dc-01", offline_action=OfflineAction.TURN_OFF)
    shown = form.answered(Forecast((), (STOPS,), stopping=("dc-01",)))
    assert Block(shown).added == ["DC-01"]
    assert [json.loads(part)["objects"] for part in Fields(shown.replace(" disabled", "")).values["impact"]] == [{}]
    assert alice.post("/clusters/ams/do/stop-machine?kind=role", form.fields).status_code == 422


@pytest.mark.parametrize("action", ["shut-down", "save", "pause-machine"])
def test_the_offline_action_does_not_apply_to_a_stop_that_the_command_decides(alice, cluster, action):
    change(cluster, VirtualMachine, "dc-01", offline_action=OfflineAction.TURN_OFF)
    forecast = Forecast((), (STOPS,), stopping=("dc-01",), restarting=("dc-01",))
    block = Block(Form(alice, f"{action}?kind=role&key=dc-01").answered(forecast))
    assert (block.tone, block.rows) == ("warn", {})


def test_a_power_cut_that_only_the_forecast_foresees_needs_the_typed_name(alice, cluster):
    change(cluster, VirtualMachine, "dc-02", offline_action=OfflineAction.TURN_OFF)
    form = Form(alice, SHUT_DOWN)
    added = Fields(form.answered(ALSO_STOPS).replace(" disabled", "")).values
    assert added["typed"] == [""]
    sent = form.fields | added | {"impact": form.fields["impact"] + added["impact"]}
    assert "Type the name" in alice.post("/clusters/ams/do/shut-down?kind=role", sent).text
    assert not Operation.objects.exists()
    assert alice.post("/clusters/ams/do/shut-down?kind=role", sent | {"typed": "DC-01"}).status_code == 204


def test_an_expired_forecast_does_not_take_the_impact_out_of_its_form(alice):
    Form(alice, SHUT_DOWN)
    address = f"/clusters/ams/inquiries/{Inquiry.objects.get().key}"
    Inquiry.objects.all().delete()
    aged = alice.get(f"{address}/age?place=dialog").text
    assert aged.startswith('<p class="confirm-source state-changed"')
    again = alice.post(f"{address}/again", {"place": "dialog"})
    assert (again["HX-Reswap"], again["HX-Trigger"]) == ("none", "forecast-repeated")


def test_a_message_that_counts_more_roles_than_have_lines_stays(alice):
    block = Block(Form(alice, SHUT_DOWN).answered(Forecast((say("forecast-roles-stop", count=400),), (STOPS,))))
    assert block.warnings == ["400 roles would stop."]


def test_a_drain_offers_to_live_migrate_the_machines_that_it_would_pause(alice):
    quick = Forecast(
        (), (replace(LIVE, role="dc-02", name="DC-02", method=Method.QUICK),), (("moves", 1),), pausing=("dc-02",)
    )
    shown = Form(alice, DRAIN, "plan").answered(quick)
    assert 'hx-get="/clusters/ams/do/live-migrate?kind=role&amp;key=dc-02"' in shown


def test_a_restart_shows_the_pending_settings(alice, cluster):
    change(cluster, VirtualMachine, "dc-01", memory_mb=4096, pending=(("memory_mb", "6144"),))
    block = Block(alice.get("/clusters/ams/do/restart-machine?kind=role&key=dc-01").text)
    assert block.answer == "The machine will shut down, and start again"
    assert block.rows == {"Memory": ["4 GB", "6 GB"]}
    assert "pending" not in " ".join(block.notes)


def test_machines_that_leave_a_stopped_node_by_live_migration_do_not_fail_over(alice, cluster):
    state = snapshots.current(cluster.pk).state
    others = tuple(role.id for role in state.all(Role) if role.owner != "ams-hv01")  # none has to make room
    sample_cluster.store(cluster, instead=(replace(state.cluster, traits=(Trait.ALWAYS_DRAINS,)),), without=others)
    outcomes = tuple(replace(LIVE, role=role.id, name=role.name) for role in state.roles_on("ams-hv01"))
    page = Form(alice, "stop-node?kind=node&key=ams-hv01").answered(Forecast((), outcomes))
    assert "briefly unavailable" not in page
    assert "No interruption" in page


def test_a_simulated_power_cut_is_headed_by_its_forecast(alice):
    form = Form(alice, "break-power?kind=node&key=ams-hv01")
    block = Block(form.answered(ALSO_STOPS))
    assert block.answer.startswith("2 machines will ")


def test_a_simulated_power_cut_without_a_forecast_can_interrupt_any_role(alice):
    block = Block(Form(alice, "break-power?kind=node&key=ams-hv01").failed())
    assert block.answer == "Any role of the cluster can be interrupted"
