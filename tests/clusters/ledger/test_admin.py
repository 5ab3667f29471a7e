"""The administration of Django: shows all data, edits nothing that was observed, and previews bulk actions."""

import re
from dataclasses import replace

import pytest
from django.apps import apps
from django.contrib.auth.models import Permission, User
from django.db.models import Model
from django.test import Client
from pytest_django.fixtures import Settings

from clusters.access import permissions
from clusters.domain.commands import SetRole
from clusters.domain.items import Node, Role
from clusters.domain.states import RoleState, RoleType
from clusters.ledger.lease import LeaseLost
from clusters.models import Claim, Cluster, Operation
from clusters.models import Node as StoredNode
from clusters.operations import services
from tests.fixtures.ledger import LedgerWriter
from vms.domain.items import OfflineAction, Power, VirtualMachine
from vms.models import VirtualMachine as StoredMachine

OURS = [model for app in ("clusters", "vms") for model in apps.get_app_config(app).get_models()]
CHANGELIST = "/admin/vms/virtualmachine/"


def machine(name: str, action: OfflineAction = OfflineAction.SAVE) -> tuple[Role, VirtualMachine]:
    """Return a virtual machine that is off, with its role."""
    role = Role(name, f"<b>{name}</b>", type=RoleType.VIRTUAL_MACHINE, state=RoleState.OFFLINE, owner="n1")
    return role, VirtualMachine(name, f"<b>{name}</b>", role=name, power=Power.OFF, owner="n1", offline_action=action)


@pytest.fixture
def admin(db: None) -> Client:
    client = Client()
    client.force_login(User.objects.create_superuser("admin"))
    return client


@pytest.fixture
def machines(books: LedgerWriter) -> list[StoredMachine]:
    books.see(Node("n1", "N1"), *(item for number in range(8) for item in machine(f"vm{number}")))
    return list(StoredMachine.objects.order_by("name"))


def choose(client: Client, action: str, machines: list[StoredMachine]) -> str:
    """Select the machines and an action, and return the preview."""
    selection = {"action": action, "_selected_action": [machine.pk for machine in machines], "index": "0"}
    return client.post(CHANGELIST, selection).content.decode()


def confirm(client: Client, page: str, **answers: str) -> str:
    """Enter the values, and confirm the preview."""
    fields = {f"ask-{name}": value for name, value in answers.items()}
    if "Current settings" in page:
        page = enter_values(client, page, **answers)
    return client.post(CHANGELIST, {**hidden(page), **fields}, follow=True).content.decode()


def enter_values(client: Client, page: str, **answers: str) -> str:
    """Enter the values, and return the preview."""
    fields = {f"ask-{name}": value for name, value in answers.items()}
    return client.post(CHANGELIST, {**hidden(page), **fields}).content.decode()


def hidden(page: str) -> dict[str, str]:
    """Return the hidden fields of the form."""
    return dict(re.findall(r'<input type="hidden" name="([\w-]+)" value="([^"]*)"', page))


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "model", [*apps.get_app_config("clusters").get_models(), *apps.get_app_config("vms").get_models()]
)
def test_every_model_has_a_page(model: type[Model], admin: Client, machines: list[StoredMachine]) -> None:
    meta = model._meta
    assert admin.get(f"/admin/{meta.app_label}/{meta.model_name}/", {"q": "vm"}).status_code == 200


def test_observed_data_cannot_be_edited(admin: Client, machines: list[StoredMachine]) -> None:
    page = admin.get(f"{CHANGELIST}{machines[0].pk}/change/").content.decode()
    assert "&lt;b&gt;vm0&lt;/b&gt;" in page
    assert 'name="_save"' not in page
    assert admin.get(f"{CHANGELIST}add/").status_code == 403


def test_choosing_an_action_changes_nothing(admin: Client, machines: list[StoredMachine]) -> None:
    page = choose(admin, "set-offline-action", machines)
    assert "8 can be changed" in page
    assert "<b>vm" not in page
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_a_confirmed_action_is_one_operation_for_each_object(admin: Client, machines: list[StoredMachine]) -> None:
    confirm(admin, choose(admin, "set-offline-action", machines), action="2", reason="", typed="8")
    operations = Operation.objects.filter(action="set-offline-action")
    assert sorted(operations.values_list("subject", flat=True)) == [f"vm{number}" for number in range(8)]
    assert {operation.command["action"] for operation in operations} == {OfflineAction.SHUT_DOWN}


def test_the_preview_shows_the_current_and_the_new_value(admin: Client, machines: list[StoredMachine]) -> None:
    page = enter_values(admin, choose(admin, "set-offline-action", machines), action="2")
    assert page.count("<td>Save → Shut down</td>") == 8
    assert "8 will change" in page
    assert not Operation.objects.exists()


def test_current_values_are_shown_before_a_new_one_is_entered(admin: Client, machines: list[StoredMachine]) -> None:
    page = choose(admin, "set-priority", machines)
    assert page.count("<td>Medium</td>") == 8
    assert '<option value="2000" selected>' in page


@pytest.mark.slow
def test_objects_that_have_the_new_value_already_are_not_changed(admin: Client, books: LedgerWriter) -> None:
    books.see(Node("n1", "N1"), *machine("one"), *machine("two", OfflineAction.SHUT_DOWN))
    page = enter_values(admin, choose(admin, "set-offline-action", list(StoredMachine.objects.all())), action="2")
    assert "1 will change" in page
    assert "1 will not change" in page
    confirm(admin, page, reason="")
    assert list(Operation.objects.values_list("subject", flat=True)) == ["one"]


@pytest.mark.slow
def test_preferred_owners_can_be_removed(admin: Client, books: LedgerWriter) -> None:
    role, vm = machine("one")
    books.see(Node("n1", "N1"), replace(role, preferred_owners=("n1",)), vm)
    page = enter_values(admin, choose(admin, "set-preferred-owners", list(StoredMachine.objects.all())))
    assert "<td>N1 → –</td>" in page
    confirm(admin, page, reason="")
    assert "preferred_owners" in str(Operation.objects.get().command)


@pytest.mark.slow
def test_a_missing_value_is_requested_again(admin: Client, machines: list[StoredMachine]) -> None:
    page = confirm(admin, choose(admin, "set-offline-action", machines), reason="", typed="8")
    assert "This field is required" in page
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_operations_of_one_confirmation_belong_together(admin: Client, machines: list[StoredMachine]) -> None:
    page = confirm(admin, choose(admin, "set-priority", machines), priority="3000", reason="policy", typed="8")
    assert "8 requested, 0 refused" in page
    assert Operation.objects.filter(action="set-role", reason="policy").count() == 8
    assert len(set(Operation.objects.values_list("batch", flat=True))) == 1


def test_removed_objects_are_reported(admin: Client, machines: list[StoredMachine]) -> None:
    page = choose(admin, "set-priority", machines[:2])
    StoredMachine.objects.all().delete()
    assert "no longer exists" in confirm(admin, page, priority="3000", reason="")


@pytest.mark.slow
def test_sending_the_form_twice_requests_one_operation_for_each_object(
    admin: Client, machines: list[StoredMachine]
) -> None:
    page = choose(admin, "set-priority", machines[:2])
    for _ in range(2):
        confirm(admin, page, priority="3000", reason="")
    assert Operation.objects.count() == 2


def test_an_action_on_many_objects_needs_their_number_typed(admin: Client, machines: list[StoredMachine]) -> None:
    page = choose(admin, "set-priority", machines)
    assert "Type the number of objects" in confirm(admin, page, priority="3000", reason="", typed="7")
    assert not Operation.objects.exists()


def test_refused_objects_are_named_with_their_reason(admin: Client, machines: list[StoredMachine]) -> None:
    """A machine that is off cannot be taken offline."""
    page = choose(admin, "stop-machine", machines[:2])
    assert "2 refused because:" in page
    assert "2 × " in page
    assert 'name="token"' not in page


@pytest.mark.slow
def test_objects_that_become_busy_are_named_and_tried_again(admin: Client, machines: list[StoredMachine]) -> None:
    page = enter_values(admin, choose(admin, "set-priority", machines[:3]), priority="3000")
    user = User.objects.get(username="admin")
    other = services.request(machines[1].cluster, SetRole(machines[1].key, (("failback", "1"),)), user)
    result = admin.post(CHANGELIST, hidden(page) | {"ask-reason": "policy"}).content.decode()
    assert "2 requested, 1 refused." in result
    assert "is busy:" in result
    assert Operation.objects.get(status="refused").subject == machines[1].key
    Operation.objects.filter(pk=other.pk).update(status="succeeded")
    Claim.objects.filter(operation=other).delete()
    again = admin.post(CHANGELIST, hidden(result), follow=True).content.decode()
    assert "1 requested, 0 refused." in again
    assert Operation.objects.filter(reason="policy", status="queued").count() == 3


def test_a_member_of_staff_who_is_a_reader_cannot_request_actions(
    cluster: Cluster, bob: User, machines: list[StoredMachine]
) -> None:
    bob.is_staff = True
    bob.save()
    bob.user_permissions.add(*_may_view())
    client = Client()
    client.force_login(bob)
    assert "8 refused" in choose(client, "set-priority", machines)


def test_machines_of_inaccessible_clusters_are_hidden(charlie: User, machines: list[StoredMachine]) -> None:
    charlie.is_staff = True
    charlie.save()
    charlie.user_permissions.add(*_may_view())
    client = Client()
    client.force_login(charlie)
    # With the bracket of the name, because random tokens in the page may contain "vm0".
    assert "&gt;vm0" not in client.get(CHANGELIST).content.decode()


def test_a_cluster_that_is_added_here_has_a_ledger(admin: Client) -> None:
    inline = {f"grants-{name}": "0" for name in ("TOTAL_FORMS", "INITIAL_FORMS")}
    fields = {"slug": "new", "name": "New", "backend": "pretend", "options": "{}", "time_zone": "UTC"}
    admin.post("/admin/clusters/cluster/add/", {**fields, **inline})
    assert Cluster.objects.get(slug="new").ledger.seq == 0


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("backend", "options", "message"),
    [
        ("nonsense", "{}", "These options are not valid"),
        ("simulator", '{"sample": "utrecht"}', "These options are not valid"),
        ("simulator", '{"sample": "utrecht", "began": "0001-01-01T00:00+00:00"}', "These options are not valid"),
        ("simulator", "[1]", "Enter names with values in braces"),
        ("simulator", "[]", "Enter names with values in braces"),
    ],
)
def test_invalid_options_are_not_stored(
    admin: Client, settings: Settings, backend: str, options: str, message: str
) -> None:
    settings.BACKEND_FACTORY = "clustermgr.server.backend_table.connect"
    inline = {f"grants-{name}": "0" for name in ("TOTAL_FORMS", "INITIAL_FORMS")}
    fields = {"slug": "new", "name": "New", "backend": backend, "options": options, "time_zone": "UTC"}
    page = admin.post("/admin/clusters/cluster/add/", {**fields, **inline}).content.decode()
    assert message in page
    assert not Cluster.objects.exists()


def test_changed_connection_options_reconnect_the_cluster(admin: Client, books: LedgerWriter) -> None:
    inline = {f"grants-{name}": "0" for name in ("TOTAL_FORMS", "INITIAL_FORMS")}
    fields = {"slug": "lab", "name": "Lab", "backend": "pretend", "options": '{"host": "other"}', "time_zone": "UTC"}
    admin.post(f"/admin/clusters/cluster/{books.cluster.pk}/change/", {**fields, **inline})
    with pytest.raises(LeaseLost):
        books.see(Node("n1", "N1"))


def test_removing_a_cluster_deletes_its_history(admin: Client, books: LedgerWriter) -> None:
    books.see(Node("n1", "N1"))
    admin.post(f"/admin/clusters/cluster/{books.cluster.pk}/delete/", {"post": "yes"})
    assert not Cluster.objects.exists()
    assert not StoredNode.objects.exists()


def _may_view() -> list[Permission]:
    return list(Permission.objects.filter(codename__startswith="view_"))


def test_the_slug_of_a_cluster_cannot_be_changed(admin: Client, books: LedgerWriter) -> None:
    page = admin.get(f"/admin/clusters/cluster/{books.cluster.pk}/change/").content.decode()
    assert 'name="slug"' not in page


def test_a_slug_that_is_an_address_of_the_console_is_refused(admin: Client) -> None:
    inline = {f"grants-{name}": "0" for name in ("TOTAL_FORMS", "INITIAL_FORMS")}
    fields = {"slug": "add", "name": "New", "backend": "pretend", "options": "{}", "time_zone": "UTC"}
    page = admin.post("/admin/clusters/cluster/add/", {**fields, **inline}).content.decode()
    assert "console itself uses this name" in page
    assert not Cluster.objects.exists()


def test_the_name_of_another_cluster_is_refused(admin: Client, cluster: Cluster) -> None:
    inline = {f"grants-{name}": "0" for name in ("TOTAL_FORMS", "INITIAL_FORMS")}
    fields = {"slug": "new", "name": "LAB", "backend": "pretend", "options": "{}", "time_zone": "UTC"}
    page = admin.post("/admin/clusters/cluster/add/", {**fields, **inline}).content.decode()
    assert "Another cluster is already called LAB." in page
    assert Cluster.objects.get() == cluster


def test_a_superuser_can_add_users_and_grant_permissions(admin: Client, books: LedgerWriter) -> None:
    fields = {"username": "erin", "usable_password": "true", "password1": "a long one 42", "password2": "a long one 42"}
    admin.post("/admin/auth/user/add/", fields)
    erin = User.objects.get(username="erin")
    admin.post("/admin/clusters/grant/add/", {"user": erin.pk, "cluster": books.cluster.pk, "tier": "1"})
    assert permissions.audience(erin).may_read(books.cluster.pk)
    admin.post(f"/admin/auth/user/{erin.pk}/password/", {"password1": "another one 42", "password2": "another one 42"})
    assert User.objects.get(pk=erin.pk).check_password("another one 42")
