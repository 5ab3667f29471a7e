"""The administration of Django: shows all data, and edits nothing that was observed."""

import pytest
from django.apps import apps
from django.contrib.auth.models import Permission, User
from django.db.models import Model
from django.test import Client
from pytest_django.fixtures import Settings

from clusters.access import permissions
from clusters.domain.items import Node, Role
from clusters.domain.states import RoleState, RoleType
from clusters.ledger.lease import LeaseLost
from clusters.models import Cluster
from clusters.models import Node as StoredNode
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
