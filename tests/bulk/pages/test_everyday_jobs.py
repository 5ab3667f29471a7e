"""The ways between the list, a machine, the form, the preview and the result, and who can take them."""

import re
from html import unescape

import pytest
from django.contrib.auth.models import User

from clusters.models import ApprovalRule, Cluster, Grant
from tests.bulk.office import MACHINES, ROLES, hidden_fields, planned, text_of
from vms.models import VirtualMachine


def link(page, text):
    return unescape(re.search(rf'href="([^"]+)"[^>]*>\s*{text}\s*<', page.text)[1])


def listed(page):
    return [row.name for row in page.context["cl"].result_list]


def sign_in(office, *, is_staff=True, **tiers):
    user = User.objects.create_user("operator", is_staff=is_staff)
    for name, tier in tiers.items():
        Grant.objects.create(user=user, cluster=office.clusters[name].cluster, tier=tier)
    office.client.force_login(user)


@pytest.mark.thorough
def test_staff_need_only_their_rights_to_clusters_and_each_link_opens(office):
    hidden = office.add("Hidden").cluster
    sign_in(office, A=Grant.Tier.OPERATOR)
    result = office.apply(office.preview("VM-0001", notes=("set", "ours")))
    assert (office.machine("VM-0001").notes, office.machine("VM-0001", "Hidden").notes) == ("ours", "")
    machine = office.client.get(link(office.client.get(MACHINES), "VM-0001"))
    pages = [result, machine, office.client.get("/admin/")]
    for address in {one for page in pages for one in re.findall(r'<a [^>]*href="(/[^"]*)"', page.text)}:
        answer = office.client.get(unescape(address), follow=True)
        assert (answer.status_code, "Hidden-" in answer.text) == (200, False), address
    other = VirtualMachine.objects.filter(cluster=hidden).first()
    for view in ("change", "history"):
        assert office.client.get(f"{MACHINES}{other.pk}/{view}/").status_code == 302
    Cluster.objects.update(enabled=False)
    assert listed(office.client.get(ROLES)) == []


def test_an_operator_who_is_not_staff_is_told_so(office):
    sign_in(office, is_staff=False, A=Grant.Tier.OPERATOR)
    page = office.client.get("/clusters/a/roles/").text
    assert ("Needs the staff status." in page, "/admin/" in page) == (True, False)


def test_a_refusal_names_its_cluster(office):
    office.add("B")
    sign_in(office, A=Grant.Tier.OPERATOR, B=Grant.Tier.READER)
    assert "B: You have read-only access to this cluster." in text_of(office.preview(notes=("set", "x")))


@pytest.mark.slow
def test_the_page_of_a_machine_has_its_settings_and_history(office):
    office.apply(office.preview("VM-0001", notes=("set", "<ours>")))
    page = office.client.get(link(office.client.get(f"{MACHINES}?q=0001"), "VM-0001"))
    settings, _, history = text_of(page).partition("History")
    assert "Notes <ours>" in settings
    assert re.search("root.*Reason: a reason", history)
    assert link(page, "Open in the console") == "/clusters/a/roles/VM-0001"
    form = office.client.post(link(page, "Virtual machines"), {**hidden_fields(page), "action": "change-settings"})
    assert "Change settings of 1 virtual machine" in text_of(form)


@pytest.mark.slow
def test_one_edit_replaces_a_tag_and_keeps_the_filters(office):
    office.change("VM-0001", tags=("Test", "web"))
    office.change("VM-0002", tags=("test",))
    address = f"{MACHINES}?tag=TEST"
    ids = [row.pk for row in office.client.get(address).context["cl"].result_list]
    form = office.client.post(address, {"action": "change-settings", "_selected_action": ids, "index": "0"})
    fields = {"preview": "1", "how-tags": "replace", "value-tags": "test", "replacement-tags": "prod"}
    preview = office.client.post(link(form, "Back to the list"), hidden_fields(form) | fields, follow=True)
    assert planned(preview) == {"VM-0001": {"tags": "prod,web"}, "VM-0002": {"tags": "prod"}}
    again = office.client.get(link(preview, "Back to the form"))
    assert 'name="replacement-tags" value="prod"' in again.text
    result = office.apply(preview)
    assert link(again, "Back to the list") == link(result, "Virtual machines") == address
    assert listed(office.client.get(link(result, "Show in the list"))) == ["VM-0001", "VM-0002"]


@pytest.mark.thorough
def test_a_size_that_no_node_has_gives_a_warning(office):
    office.apply(office.choose("shut-down", "VM-0001"))
    warning = "No node of A has enough memory to start VM-0001."
    assert warning in text_of(office.preview("VM-0001", memory_mb=("set", "4096")))
    assert warning not in text_of(office.preview("VM-0001", memory_mb=("set", "4096 MB")))
    assert "enough processors to start VM-0001." in text_of(office.preview("VM-0001", cpus=("set", "2000")))


@pytest.mark.thorough
def test_a_move_shows_the_nodes_and_what_will_not_fit(office):
    def move(*names, target=""):
        fields = {"preview": "1", "way": "live-migrate", "target": target}
        return office.client.post(MACHINES, hidden_fields(office.choose("move", *names)) | fields, follow=True)

    preview = move("VM-0004")
    result = office.apply(preview)
    route = f"A-HV01 → {office.machine('VM-0004').owner} VM-0004"
    assert route in text_of(preview)
    assert route in text_of(result)
    for name in ("VM-0002", "VM-0003"):
        office.change(name, memory_mb=office.clusters["A"].engine.facts.node("A-HV01").memory_mb // 2)
    assert "A-HV03 → A-HV01 Will not fit VM-0003" in text_of(move("VM-0002", "VM-0003", target="A-HV01"))


@pytest.mark.slow
def test_a_second_request_for_the_same_approval_leads_to_the_first(office):
    ApprovalRule.objects.create(cluster=office.clusters["A"].cluster, level="interrupts")
    first, second = (office.confirm(office.choose("shut-down")).request["PATH_INFO"] for _ in range(2))
    office.worker.step()
    assert link(office.client.get(second), "Open the first edit with these changes") == first
    assert "Waiting for approval 4" in text_of(office.client.get(first))


@pytest.mark.slow
def test_only_machines_with_the_old_name_get_its_replacement(office):
    office.change("VM-0001", preferred_owners=("A-HV01", "A-HV02"))
    fields = {"how-preferred_owners": "replace", "value-preferred_owners": "a-hv01", "preview": "1"}
    fields |= {"replacement-preferred_owners": "A-HV03", **hidden_fields(office.choose("change-settings"))}
    preview = office.client.post(MACHINES, fields, follow=True)
    assert planned(preview) == {"VM-0001": {"preferred_owners": "A-HV03,A-HV02"}}


@pytest.mark.slow
def test_a_machine_that_will_be_left_out_needs_no_acceptance(office):
    preview = office.preview("VM-0001", "VM-0002", memory_mb=("increase", "1"))
    office.change("VM-0001", memory_mb=20480)
    assert "Left out 1" in text_of(office.apply(preview))
    assert office.machine("VM-0001").memory_mb == 20480


def test_a_reader_is_offered_only_the_export(office):
    sign_in(office, A=Grant.Tier.READER)
    page = office.client.get(MACHINES).text
    assert ("export/" in page, "import/" in page, "change-settings" in page) == (True, False, False)
