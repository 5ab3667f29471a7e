"""What people see and can do after the console has objected."""

import json

import pytest

from clusters.domain.commands import SetRole
from clusters.models import Approval, BulkEdit, Operation
from tests.bulk.office import text_of
from tests.impacts.test_ways_and_moments import FORCE, GROW
from tests.support.form_fields import Fields
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction, Power, VirtualMachine

DIFFERENCE = "web: “Forced shutdown, stays offline” instead of “Shutdown, stays offline”."


def results():
    return dict(Operation.objects.order_by("pk").values_list("subject", "status"))


def changed(console, command):
    console.change_outside(command)
    console.advance(0)


def test_the_dialog_returns_with_the_difference_and_can_be_confirmed(console):
    form = console.dialog("stop-machine", "role", "web")
    changed(console, FORCE)
    returned = console.confirm(form)
    assert (returned.status_code, DIFFERENCE in returned.text, results()) == (422, True, {})
    assert console.client.post(form.url, Fields(returned.text).values).status_code == 204


def test_of_several_machines_only_the_changed_one_is_left_out(console):
    form = console.dialog("stop-machine", "role", "web", "app")
    changed(console, FORCE)
    assert DIFFERENCE in console.confirm(form).text
    assert results() == {"web": "refused", "app": "queued"}
    assert list(Operation.objects.get(subject="app").impact["objects"]) == ["role/app"]


def test_try_again_shows_the_difference_to_the_first_attempt(console):
    console.confirm(console.dialog("stop-machine", "role", "web"))
    changed(console, FORCE)
    url = f"{console.path}again/{Operation.objects.get(status='failed').key}"
    asked = console.client.post(url)
    assert (asked.status_code, DIFFERENCE in asked.text) == (422, True)
    assert console.client.post(url, Fields(asked.text).values).status_code == 204
    assert results() == {"web": "queued"}


def test_an_inflated_impact_does_not_pass_the_risk_that_decided_about_approval(console):
    everything = json.dumps({"version": 1, "objects": {"any-role": {"down": 5}}})
    console.confirm(console.dialog("stop-machine", "role", "web", impact=everything))
    changed(console, SetOfflineAction("web", OfflineAction.TURN_OFF))
    assert Operation.objects.get().message["code"] == "risk-has-risen"


def test_a_damaged_field_confirms_nothing(console):
    form = console.dialog("stop-machine", "role", "web")
    no_such_grade = '{"version": 1, "objects": {"role/web": {"down": 9, "lost": 1}}}'
    for damaged in ("", "{", "[]", no_such_grade, '{"version": 0, "objects": {}}'):
        form.fields["impact"] = damaged
        assert console.confirm(form).status_code == 422


@pytest.mark.slow
def test_a_preview_that_was_shown_twice_keeps_the_impact_of_the_confirmed_one(console):
    first = console.bulk_action("stop-machine", "web", "app")
    changed(console, FORCE)
    second = console.bulk_page()
    assert "Forced shutdown, stays offline: web" in text_of(second)
    console.confirm(first)
    console.finish()
    assert BulkEdit.objects.get().counts == {"left-out": 1, "done": 1}
    assert "Try 1 again" in text_of(console.bulk_page())


@pytest.mark.slow
def test_after_an_approval_a_machine_gets_all_of_its_changes_or_none(console):
    console.require_approval()
    console.confirm(console.csv_file("Name,Memory,Keep apart from\nweb,6 GB,one\napp,6 GB,two\n"))
    changed(console, GROW)
    assert "from “8 GB” to “32 GB”" in text_of(console.approver.get("/access/requests/"))
    console.approve()
    console.finish()
    assert [console.engine.facts.role(role).anti_affinity for role in ("web", "app")] == [(), ("two",)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_linked", [True, False])
def test_stopping_a_bulk_edit_withdraws_its_approval_request(console, is_linked):
    console.require_approval()
    console.confirm(console.bulk_action("stop-machine", "web", "app"))
    result = console.bulk_page()
    assert "Stop the remaining 2" in result.text
    if not is_linked:
        BulkEdit.objects.update(approval=None, sent=0)
    console.client.post(f"{result.request['PATH_INFO']}stop/")
    assert Approval.objects.get().outcome == "withdrawn"
    console.approve()
    console.finish()
    assert (results(), BulkEdit.objects.get().counts) == ({}, {"stopped": 2})


@pytest.mark.slow
def test_a_bulk_edit_of_version_1_4_is_held_to_the_effects_that_it_has_stored(console):
    form = console.bulk_action("stop-machine", "web", "app", "test")
    console.client.post(form.url, form.fields)
    BulkEdit.objects.update(impact=None, accepted={"offline-action-turns-off": ["web"]})
    for role in ("web", "app"):
        changed(console, SetOfflineAction(role, OfflineAction.TURN_OFF))
    console.worker.step()
    console.finish()
    powers = {machine.id: machine.power for machine in console.engine.facts.all(VirtualMachine)}
    assert powers == {"web": Power.OFF, "app": Power.RUNNING, "test": Power.SAVED}


@pytest.mark.slow
def test_previews_and_approval_requests_warn_of_machines_that_would_meet(console):
    for role in ("web", "test"):
        changed(console, SetRole(role, (("anti_affinity", "apart"),)))
    console.require_approval()
    form = console.bulk_action("move", "web")
    chosen = {name: value for name, value in form.fields.items() if name != "confirm"}
    chosen |= {"preview": "1", "way": "move-machine", "target": "N2"}
    preview = console.client.post(form.url, chosen, follow=True)
    console.confirm(console.preview(preview))
    for page in (preview, console.approver.get("/access/requests/")):
        assert "test, web would" in text_of(page)
