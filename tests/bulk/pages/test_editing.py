"""From the form through the preview to the result, and back with an undo."""

import re
from datetime import timedelta

import pytest
from django.contrib.auth.models import Permission, User

from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services import sending
from clustermgr.bulk.services.following import end_after_restore
from clustermgr.bulk.worker import BulkWorker
from clusters.domain.commands import SetRole
from clusters.domain.items import Role
from clusters.models import Approval, ApprovalRule, Copy, Grant, Operation
from clusters.models.cluster import COPY_SAMPLE
from clusters.operations import services
from tests.auditlog.stored import new_entries
from tests.bulk.office import MACHINES, ROLES, hidden_fields, text_of
from tests.clusters.pages.limits.people import Given, give
from vms.domain.commands import SetMachine
from vms.domain.items import OfflineAction, Power
from vms.models import VirtualMachine as StoredMachine

MORE = ("increase", "4")


def change(office, name, **values):
    """Somebody else changes a machine."""
    services.request(office.clusters["A"].cluster, SetMachine(name, tuple(values.items())), office.user)
    for _ in range(3):
        office.observe()


def test_machines_of_two_clusters_are_changed_and_changed_back(office):
    office.add("B", machines=2)
    before = office.memory()
    preview = office.preview(memory_mb=MORE, tags=("add", "ring-2"), offline_action="=2")
    assert "Changes for 6 of 6 virtual machines" in text_of(preview)
    assert "Add ring-2 6 Immediately" in text_of(preview)
    assert not Operation.objects.exists()

    result = office.apply(preview)
    assert "Done: 6 of 6 virtual machines" in text_of(result)
    assert office.memory() == {machine: size + 4 for machine, size in before.items()}
    changed = office.machine("VM-0001", "B")
    assert ("ring-2" in changed.tags, changed.offline_action) == (True, OfflineAction.SHUT_DOWN)
    assert set(Operation.objects.values_list("action", "reason")) == {("set-vm", "a reason")}

    undo = office.press(result, "undo")
    assert "loses memory while running" in text_of(undo)
    office.apply(undo)
    assert office.memory() == before
    assert "ring-2" not in office.machine("VM-0001", "B").tags


def test_a_preview_that_is_sent_twice_adds_once(office):
    before, preview = office.memory(), office.preview("VM-0001", memory_mb=MORE)
    for _ in range(2):
        office.apply(preview)
    assert office.memory()["A", "VM-0001"] == before["A", "VM-0001"] + 4
    assert Operation.objects.count() == 1


@pytest.mark.slow
def test_a_machine_that_has_changed_since_the_preview_is_left_out_and_named(office):
    preview = office.preview("VM-0001", "VM-0002", notes=("set", "ours"), priority="=1000")
    change(office, "VM-0002", notes="theirs")
    result = text_of(office.apply(preview))
    assert "VM-0002 This is not carried out" in result
    assert "Notes: the value has changed from “–” to “theirs”" in result
    assert [office.machine(name).notes for name in ("VM-0001", "VM-0002")] == ["ours", "theirs"]


@pytest.mark.slow
def test_an_undo_leaves_out_what_somebody_has_changed_since(office):
    result = office.apply(office.preview("VM-0001", "VM-0002", notes=("set", "ours")))
    change(office, "VM-0002", notes="theirs")
    office.apply(office.press(result, "undo"))
    assert [office.machine(name).notes for name in ("VM-0001", "VM-0002")] == ["", "theirs"]


@pytest.mark.slow
def test_only_the_failures_are_tried_again(office):
    preview = office.preview(notes=("set", "ours"))
    office.confirm(preview)
    services.request(office.clusters["A"].cluster, SetRole("VM-0002", (("failback", "on"),)), office.user)
    result = office.apply(preview)
    assert "Done: 3 of 4" in text_of(result)
    again = office.press(result, "again")
    assert "Changes for 1 of 1 virtual machine" in text_of(again)
    office.apply(again)
    assert office.machine("VM-0002").notes == "ours"


@pytest.mark.slow
def test_a_value_for_the_next_start_is_shown_as_such_and_can_be_undone(office):
    preview = office.preview("VM-0001", cpus=("increase", "2"))
    assert "At the next start" in text_of(preview)
    result = office.apply(preview)
    assert "Applied at the next start 1" in text_of(result)
    office.apply(office.press(result, "undo"))
    assert office.machine("VM-0001").pending == ()


@pytest.mark.slow
def test_the_room_of_a_node_is_judged_for_all_changes_together(office):
    single = office.add("B", nodes=1, machines=2)
    most = single.engine.facts.nodes()[0].memory.free_mb * 2 // 3 // 1024
    preview = office.preview("VM-0001", "VM-0002", memory_mb=("increase", str(most)))
    assert BulkEdit.objects.get(cluster=single.cluster).counts == {"waiting": 1, "refused": 1}
    assert "has too little free memory for all these changes" in text_of(preview)
    listed = office.client.get(re.search(r'href="([^"]+-refused)"', preview.text)[1]).context["cl"].result_list
    assert [(row.cluster.name, row.name) for row in listed][-1] == ("B", "VM-0002")


@pytest.mark.slow
def test_a_cluster_that_could_no_longer_lose_a_node_must_be_accepted(office):
    nodes = office.clusters["A"].engine.facts.nodes()
    large = min(node.memory.free_mb for node in nodes) * 9 // 10 // 1024
    preview = office.preview(memory_mb=("increase", str(large)))
    assert "Afterwards, A cannot lose a node." in text_of(preview)
    assert "Accept each consequence" in text_of(office.confirm(preview, accepts=False))
    assert not BulkEdit.objects.exclude(confirmed_at=None).exists()


@pytest.mark.slow
def test_many_machines_need_a_reason(office):
    office.add("B")
    assert "Enter a reason." in text_of(office.confirm(office.preview(notes=("set", "x")), reason=" "))


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("wishes", "error"),
    [
        ({}, "Choose at least one change."),
        ({"tags": ("set", " ")}, "Enter a value"),
        ({"tags": ("", "ignored")}, "Choose at least one change."),
        ({"memory_mb": ("set", "12 MB")}, "Enter at least 32 MB."),
        ({"priority": "=1500"}, "Select an option."),
        ({"preferred_owners": ("set", "nowhere")}, "The cluster has no node named nowhere."),
    ],
)
def test_the_form_says_what_is_wrong(office, wishes, error):
    assert error in text_of(office.preview(**wishes))
    assert not BulkEdit.objects.exists()


def test_the_form_opens_again_with_what_was_entered(office):
    preview = office.preview("VM-0001", memory_mb=("increase", "1.5"), offline_action="=2")
    form = office.client.get(f"{preview.request['PATH_INFO']}form/")
    assert 'value="1.5"' in form.text
    assert hidden_fields(form)["rows"].isdecimal()


def test_nodes_can_be_named_only_for_one_cluster(office):
    office.add("B")
    assert "For one cluster at a time." in text_of(office.preview(preferred_owners=("set", "A-HV01")))
    assert not BulkEdit.objects.exists()


@pytest.mark.slow
def test_the_owners_of_roles_are_changed_and_changed_back(office):
    facts = office.clusters["A"].engine.facts
    wishes = {"preferred_owners": ("set", "a-hv02, A-HV01"), "possible_owners": ("remove", "A-HV03")}
    result = office.apply(office.preview("VM-0001", address=ROLES, **wishes))
    assert facts.find(Role, "VM-0001").preferred_owners == ("A-HV02", "A-HV01")
    assert {one.possible_owners for one in facts.resources_of("VM-0001")} == {None, ("A-HV01", "A-HV02")}
    office.apply(office.press(result, "undo"))
    assert {one.possible_owners for one in facts.resources_of("VM-0001")} == {None}


@pytest.mark.slow
def test_a_cluster_can_be_left_out(office):
    other, before = office.add("B"), office.memory()
    address = office.preview(memory_mb=MORE).request["PATH_INFO"]
    office.apply(office.client.post(f"{address}leave-out/", {"cluster": other.cluster.pk}, follow=True))
    assert {cluster for (cluster, name), size in office.memory().items() if size != before[cluster, name]} == {"A"}


@pytest.fixture
def halfway(office, monkeypatch):
    """The first 25 of 34 lines are sent."""
    monkeypatch.setattr(sending, "IN_ONE_TRANSACTION", 25)
    office.add("B", machines=30)
    result = office.confirm(office.preview(notes=("set", "ours")))
    office.worker.step()
    assert Operation.objects.count() == 29
    return result


@pytest.mark.slow
def test_another_process_continues_where_the_first_has_ended(office, halfway):
    office.worker = BulkWorker("another")
    office.now += timedelta(minutes=2)
    office.work()
    assert "Done: 34 of 34" in text_of(office.client.get(halfway.request["PATH_INFO"]))
    assert Operation.objects.count() == 34


@pytest.mark.slow
def test_nothing_more_is_sent_after_a_long_interruption(office, halfway):
    office.worker = BulkWorker("another")
    office.now += timedelta(hours=2)
    office.work()
    assert Operation.objects.count() == 29


@pytest.mark.slow
def test_what_waits_can_be_stopped(office, halfway):
    with new_entries() as entries:
        office.press(halfway, "stop")
    assert {(entry.event, entry.person) for entry in entries} == {("run-decided", "root")}
    office.worker.step()
    office.work()
    assert (Operation.objects.count(), office.machine("VM-0030", "B").notes) == (29, "")
    assert "Stopped by root." in text_of(office.client.get(halfway.request["PATH_INFO"]))


@pytest.mark.slow
def test_nothing_more_is_sent_for_a_user_who_was_disabled(office, halfway):
    User.objects.update(is_active=False)
    office.work()
    assert Operation.objects.count() == 29


@pytest.mark.slow
def test_a_restore_ends_the_edit(office, halfway):
    for part in BulkEdit.objects.all():
        end_after_restore(part, office.now)
    office.work()
    assert Operation.objects.count() == 29
    assert "Result unknown 34" in text_of(office.client.get(halfway.request["PATH_INFO"]))


@pytest.mark.slow
def test_one_approval_covers_all_lines_of_a_cluster(office):
    large = office.add("B", machines=30)
    ApprovalRule.objects.create(cluster=large.cluster, level="interrupts")
    preview = office.choose("shut-down")
    assert "A second person must approve this." in text_of(preview)
    office.confirm(preview)
    office.worker.step()
    assert (len(Approval.objects.get().names), Operation.objects.filter(cluster=large.cluster).count()) == (30, 0)
    Approval.objects.update(outcome="rejected")
    office.work(seconds=60)
    assert BulkEdit.objects.get(cluster=large.cluster).counts == {"stopped": 30}


@pytest.mark.slow
def test_moves_and_power_actions_end_on_the_same_page(office):
    form = office.choose("move", "VM-0001", "VM-0002")
    preview = office.client.post(MACHINES, {**hidden_fields(form), "preview": "1", "way": "live-migrate"}, follow=True)
    owners = [office.machine(name).owner for name in ("VM-0001", "VM-0002")]
    assert "Done: 2 of 2" in text_of(office.apply(preview))
    assert all(office.machine(name).owner != owner for name, owner in zip(("VM-0001", "VM-0002"), owners, strict=True))
    assert "Done: 1 of 1" in text_of(office.apply(office.choose("save", "VM-0001")))
    assert office.machine("VM-0001").power is Power.SAVED


@pytest.mark.slow
def test_readers_see_only_the_results_of_their_clusters_and_change_nothing(office):
    office.add("HIDDEN")
    preview = office.preview(notes=("set", "ours"))
    result, unconfirmed = office.apply(preview), office.preview(notes=("set", "later"))
    reader = User.objects.create_user("reader", is_staff=True)
    reader.user_permissions.set(Permission.objects.filter(codename__startswith="view_"))
    Grant.objects.create(user=reader, cluster=office.clusters["A"].cluster, tier=Grant.Tier.READER)
    office.client.force_login(reader)
    address = result.request["PATH_INFO"]
    for page in (address, f"{address}lines/", f"{address}lines/?format=csv", f"{address}progress/", "/admin/"):
        assert "HIDDEN" not in office.client.get(page).text
    assert "Done: 4 of 4" in text_of(office.client.get(address))
    assert office.client.get(unconfirmed.request["PATH_INFO"]).status_code == 404
    assert office.press(result, "stop").status_code == 403
    assert "Nothing would change." in text_of(office.confirm(office.press(result, "undo")))


@pytest.mark.slow
def test_a_limited_permission_covers_only_its_machines_and_cannot_be_widened_with_tags(office):
    change(office, "VM-0001", tags="web")
    user = User.objects.create_user("web", is_staff=True)
    user.user_permissions.set(Permission.objects.filter(codename__startswith="view_"))
    give(user, Given("tag", "web", "operate-machines", cluster="a"))
    before = office.memory()
    office.client.force_login(user)
    office.apply(office.preview(memory_mb=MORE))
    assert office.memory() == before | {("A", "VM-0001"): before["A", "VM-0001"] + 4}
    assert 'name="confirm"' not in office.preview("VM-0002", tags=("add", "web")).text


@pytest.mark.slow
def test_a_copy_is_changed_only_under_its_own_filter_and_is_marked(office):
    original = office.clusters["A"].cluster
    copy = office.add("B").cluster
    copy.options["sample"] = COPY_SAMPLE
    copy.save()
    Copy.objects.create(cluster=copy, original=original, original_name="A", taken_at=office.now)
    ids = list(StoredMachine.objects.filter(cluster=copy).values_list("pk", flat=True))
    chosen = {"action": "save", "_selected_action": ids, "index": "0"}
    assert 'name="confirm"' not in office.client.post(MACHINES, chosen, follow=True).text
    preview = office.client.post(f"{MACHINES}?cluster__id__exact={copy.pk}", chosen, follow=True)
    assert "B (copy)" in text_of(preview)
    assert "Done: 4 of 4" in text_of(office.apply(preview))
    assert (office.machine("VM-0001", "B").power, office.machine("VM-0001").power) == (Power.SAVED, Power.RUNNING)


@pytest.mark.slow
def test_the_form_shows_the_present_values_and_the_preview_leaves_out_what_is_set_already(office):
    office.apply(office.preview("VM-0001", offline_action="=2"))
    assert "Offline action Now: Save (3), Shut down (1)" in text_of(office.choose("change-settings"))
    preview = text_of(office.preview(offline_action="=2"))
    assert "Save → Shut down 3" in preview
    assert "No change needed: VM-0001" in preview


@pytest.mark.slow
def test_machines_that_were_deleted_since_the_form_opened_are_reported(office):
    form = office.choose("change-settings", "VM-0001")
    StoredMachine.objects.all().delete()
    sent = {**hidden_fields(form), "preview": "1", "how-priority": "=0"}
    assert "no longer exists" in office.client.post(MACHINES, sent, follow=True).text


def test_an_action_that_is_refused_for_all_has_no_button(office):
    preview = office.choose("start-role")
    assert "4 are refused." in text_of(preview)
    assert 'name="confirm"' not in preview.text


@pytest.mark.slow
def test_the_administration_lists_recent_edits_for_those_who_may_read_their_cluster(office):
    address = office.apply(office.preview("VM-0001", notes=("set", "ours"))).request["PATH_INFO"]
    assert address in office.client.get("/admin/").text
    stranger = User.objects.create_user("stranger", is_staff=True)
    stranger.user_permissions.set(Permission.objects.filter(codename__startswith="view_"))
    office.client.force_login(stranger)
    assert address not in office.client.get("/admin/").text
    assert office.client.get(address).status_code == 404


@pytest.mark.slow
def test_memory_must_fit_the_maximum_that_waits_for_the_next_start(office):
    office.apply(office.preview("VM-0001", memory_max_mb=("set", "9")))
    assert "must be between the minimum" in text_of(office.preview("VM-0001", memory_mb=MORE))


def test_an_action_that_needs_a_reason_needs_it_for_one_machine_too(office):
    assert "Enter a reason." in text_of(office.confirm(office.choose("stop-machine", "VM-0001"), reason=""))


@pytest.mark.slow
def test_a_move_keeps_the_node_of_its_preview_although_another_has_become_better(office):
    fields = {**hidden_fields(office.choose("move", "VM-0001")), "preview": "1", "way": "live-migrate"}
    preview = office.client.post(MACHINES, fields, follow=True)
    assert "A-HV01 → A-HV02 VM-0001" in text_of(preview)
    office.apply(office.choose("save", "VM-0003"))
    office.apply(preview)
    assert office.machine("VM-0001").owner == "A-HV02"
