"""A cluster without a grant is invisible: in pages, lists, counts, filters, searches, live updates and the
administration."""

import ast
from collections.abc import Iterator
from typing import Any

import pytest
from django.apps import apps
from django.contrib import admin
from django.contrib.auth.models import Permission, User
from django.http import QueryDict
from django.test import Client
from django.urls import reverse

from clusters.access import permissions
from clusters.admin.readonly import ReadOnly
from clusters.domain.commands import StopRole
from clusters.live import page_views
from clusters.models import Cluster, Grant, Operation
from clusters.operations import services
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, address
from tests.support import sample_cluster
from tests.support.responses import text
from tests.support.source_code import PRODUCT, Module, calls, modules

SECRET = "classified"
PAGE_MODULES = (
    "clusters.presenters",
    "clusters.views",
    "clusters.live.core_regions",
    "clusters.live.page_views",
    "clusters.live.updates",
    "vms.presenters.details",
    "vms.views",
)
SUPERUSER_MODULES = tuple(f"clusters.views.{page}" for page in ("adding", "alerts", "connection", "self_test", "walls"))
SUPERUSER_MODULES += ("clustermgr.accounts.views.programs",)
SUPERUSER_MODULES += tuple(
    f"clustermgr.accounts.views.access.{page}"
    for page in "giving mapped_groups right_form rights sign_in_page sources view_as".split()
    + "all_sessions audit directory ways.openid ways.proxy".split()
)
SUPERUSER_MODULES += ("clustermgr.accounts.views.openid.providers",)
SIGN_IN_MODULES = ("clustermgr.accounts.views.factors.own", "clustermgr.accounts.views.openid.visits")
TOKEN_MODULES = ("clustermgr.accounts.views.tokens", "clustermgr.accounts.presenters.tokens")
"""Tokens belong to accounts. Their page filters the names of clusters itself, because it also names disabled ones."""
MODELS = [model for app in ("clusters", "vms") for model in apps.get_app_config(app).get_models()]


@pytest.fixture
def other(cluster: Cluster) -> Cluster:
    """A cluster that Alice has no access to. All its names contain a secret word."""
    other = services.add_cluster(SECRET, f"{SECRET}-cluster", "simulator")
    sample_cluster.store(other, hostile=SECRET)
    dave = User.objects.create_user(f"dave-{SECRET}")
    Grant.objects.create(user=dave, cluster=other, tier=Grant.Tier.OPERATOR)
    services.request(other, StopRole("dc-01"), dave, SECRET)
    return other


@pytest.fixture
def staff(alice: Client, other: Cluster) -> Client:
    """Alice as a member of staff with every Django permission."""
    User.objects.filter(username="alice").update(is_staff=True)
    User.objects.get(username="alice").user_permissions.set(Permission.objects.all())
    return alice


def text_of(client: Client, path: str, **query: str) -> str:
    return text(client.get(path, query))


@pytest.mark.slow
def test_no_page_of_a_cluster_shows_another_one(alice: Client, other: Cluster) -> None:
    assert [name for name in CLUSTER_ADDRESSES if SECRET in text_of(alice, address(name))] == []


def test_the_start_page_counts_only_accessible_clusters(alice: Client, other: Cluster) -> None:
    before = text_of(alice, "/")
    Grant.objects.filter(cluster=other).delete()
    services.remove_cluster(other)
    assert SECRET not in before
    assert before.count('class="cluster-row') == text_of(alice, "/").count('class="cluster-row')


@pytest.mark.slow_variants
@pytest.mark.parametrize("query", [SECRET, "hv", "dc-0", "1135"])
def test_a_search_finds_only_accessible_clusters(alice: Client, other: Cluster, query: str) -> None:
    assert f"/clusters/{SECRET}/" not in text_of(alice, "/find/", q=query)


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["", "roles/", "operations/", "events/", "break/"])
def test_live_updates_contain_only_accessible_clusters(
    cluster: Cluster, alice: Client, other: Cluster, name: str
) -> None:
    audience = permissions.audience(User.objects.get(username="alice"))
    view = page_views.view_of(f"/clusters/ams/{name}", audience, "en")
    assert view is not None
    assert view.clusters == (cluster.pk,)
    assert page_views.view_of(f"/clusters/{SECRET}/{name}", audience, "en") is None


def test_live_updates_of_the_start_page_contain_only_accessible_clusters(
    cluster: Cluster, alice: Client, other: Cluster
) -> None:
    view = page_views.view("start", {}, QueryDict(), permissions.audience(User.objects.get(username="alice")), "en")
    assert view is not None
    assert view.clusters == (cluster.pk,)


# The administration, for a member of the staff with every permission


def admin_path(model: Any, view: str = "changelist", *args: Any) -> str:
    return reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_{view}", args=args)


@pytest.mark.slow
def test_no_admin_table_lists_filters_or_finds_a_hidden_cluster(staff: Client) -> None:
    for model in MODELS:
        assert SECRET not in text_of(staff, admin_path(model)), model
        assert SECRET not in text_of(staff, admin_path(model), q=SECRET[1:]), model  # the page repeats the search text


@pytest.mark.slow
def test_admin_pages_of_a_hidden_cluster_cannot_be_opened(staff: Client, other: Cluster) -> None:
    for model in MODELS:
        own = "pk" if model is Cluster else "cluster"
        for row in model.objects.filter(**{own: other.pk})[:1] if hasattr(model, own) else ():
            answer = staff.get(admin_path(model, "change", row.pk))
            assert answer.status_code == 302, model  # a redirect to the index, as for a missing row


@pytest.mark.slow
def test_selection_lists_offer_only_accessible_clusters(staff: Client) -> None:
    query = {"app_label": "clusters", "model_name": "grant", "field_name": "cluster"}
    assert SECRET not in text_of(staff, "/admin/autocomplete/", **query)


@pytest.mark.slow
def test_an_admin_action_finds_no_rows_of_a_hidden_cluster(staff: Client, other: Cluster) -> None:
    machines = apps.get_model("vms", "VirtualMachine")._default_manager.filter(cluster=other)
    selection = {"action": "save", "_selected_action": [row.pk for row in machines], "index": "0"}
    staff.post("/admin/vms/virtualmachine/", selection)
    staff.post(
        "/admin/vms/virtualmachine/", {**selection, "token": "x", "rows": ",".join(str(row.pk) for row in machines)}
    )
    assert not apps.get_model("clusters", "BulkEdit")._default_manager.exists()
    assert Operation.objects.count() == 1


@pytest.mark.slow
def test_a_member_of_staff_cannot_grant_permissions(staff: Client, other: Cluster) -> None:
    alice = User.objects.get(username="alice")
    staff.post(admin_path(Grant, "add"), {"user": alice.pk, "cluster": other.pk, "tier": 2})
    staff.post(reverse("admin:auth_user_change", args=[alice.pk]), {"username": "alice", "is_superuser": "on"})
    staff.post(reverse("admin:clusters_cluster_change", args=[other.pk]), {"name": "mine"})
    alice.refresh_from_db()
    assert not alice.is_superuser
    assert permissions.audience(alice).may_operate(other.pk) is False


@pytest.mark.slow
def test_a_member_of_staff_cannot_change_the_password_of_a_superuser(staff: Client) -> None:
    root = User.objects.create_superuser("root", password="the old one")
    path = reverse("admin:auth_user_password_change", args=[root.pk])
    assert staff.post(path, {"password1": "a new long one", "password2": "a new long one"}).status_code == 403
    root.refresh_from_db()
    assert root.check_password("the old one")


def test_every_admin_table_with_clusters_is_restricted() -> None:
    unrestricted = {model.__name__ for model in MODELS if not isinstance(admin.site._registry[model], ReadOnly)}
    of_superusers = {"ApiToken", "PairingCode", "Program", "Screen", "Wall"}
    of_superusers |= {"LimitedPermission", "StoredAnswer", "ListOrder"}
    of_superusers |= {"AuditChain", "AuditEntry", "AuditReceiver", "RefusalCount"}
    of_superusers |= {"FactorNotice", "FactorRule", "CompanyAccount", "DirectoryGroup", "Directory", "Secret"}
    of_superusers |= {"OpenIdLinkRequest", "OpenIdProvider", "OpenIdRenewal", "OpenIdRevocation"}
    of_superusers |= {"AlertAddress", "AlertMessage", "AlertRule", "QuietHours", "Silence"}
    assert (
        unrestricted
        == {"Cluster", "Grant", "GroupGrant", "HiddenColumns", "RefusedSignIn", "SavedQuery", "WrongTries"}
        | {"FirstSteps"}
        | of_superusers
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    "table",
    [
        "wall",
        "screen",
        "pairingcode",
        "alertaddress",
        "alertmessage",
        "alertrule",
        "quiethours",
        "silence",
        "apitoken",
        "program",
        "companyaccount",
        "secret",
        "auditentry",
    ],
)
def test_only_superusers_see_walls_and_alerts(staff: Client, table: str) -> None:
    assert staff.get(f"/admin/clusters/{table}/").status_code == 403


# Queries in the source code


def queries(module: Module) -> Iterator[ast.Call]:
    """Return the first call of each query, such as `….objects.filter(…)` or `get_object_or_404(…)`."""
    for name, call in calls(module):
        manager = name.split(".")[-2:-1]
        if manager in (["objects"], ["_default_manager"]) or name.startswith("get_object_or"):
            yield call


@pytest.mark.slow
def test_every_query_for_a_page_names_its_cluster() -> None:
    """Clusters are read by `selectors`, which need an audience."""
    assert not [
        module.at(query)
        for module in modules(*PRODUCT)
        if module.name.startswith(PAGE_MODULES)
        and module.name not in SUPERUSER_MODULES + TOKEN_MODULES + SIGN_IN_MODULES
        for query in queries(module)
        if not any(str(keyword.arg).startswith("cluster") for keyword in query.keywords)
    ]
