"""Names from clusters and users are text on every page, and never markup."""

from html.parser import HTMLParser

import pytest
from django.apps import apps
from django.contrib.auth.models import User
from django.db.models import Model
from django.test import Client
from django.urls import reverse
from django.utils.html import escape

from clustermgr.bulk.admin.selecting import action_labels
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import StopRole
from clusters.models import Cluster, Role
from clusters.operations import services
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, address
from tests.support import sample_cluster
from tests.support.dialog_posts import send_dialog
from vms.models import VirtualMachine

HOSTILE = "\"'--></script></title><img src=x onerror=alert(1)><svg/onload=alert(2)>{{7*7}}`"
OBJECTS = {
    "cluster": "self", "node": "ams-hv06", "disk": "csv-02", "network": "net-1", "resource": "cluster-name",
    "role": HOSTILE.lower(), "vm": HOSTILE.lower(),
}  # fmt: skip
MODELS = [model for app in ("clusters", "vms") for model in apps.get_app_config(app).get_models()]


class Markup(HTMLParser):
    """Collects markup that could do harm in a browser."""

    def __init__(self) -> None:
        super().__init__()
        self.found: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        names = dict(attrs)
        if any(name.startswith("on") for name in names) or names.get("src") == "x" or "style" in names:
            self.found.append(str(self.get_starttag_text()))
        for name in ("href", "src", "action", "hx-get", "hx-post"):
            if (names.get(name) or "").strip().lower().startswith(("javascript:", "data:", "//")):
                self.found.append(str(self.get_starttag_text()))


def dangerous_markup(page: str) -> list[str]:
    markup = Markup()
    markup.feed(page)
    return markup.found


@pytest.fixture
def hostile_cluster(cluster: Cluster) -> Cluster:
    """All objects have the hostile name, and an operation has it as its reason."""
    sample_cluster.store(cluster, hostile=HOSTILE[:255])
    Cluster.objects.filter(pk=cluster.pk).update(name=HOSTILE[:255], description=HOSTILE[:255])
    return cluster


@pytest.mark.slow
def test_names_are_escaped_on_every_page(alice: Client, hostile_cluster: Cluster) -> None:
    pages = [page for name in CLUSTER_ADDRESSES if not (page := alice.get(address(name))).streaming]
    assert not [found for page in pages if (found := dangerous_markup(page.content.decode()))]


@pytest.mark.parametrize("path", ["sheets/role.csv", "sheets/role/dc-02"])
def test_a_csv_file_is_never_opened_as_a_page(alice: Client, hostile_cluster: Cluster, path: str) -> None:
    headers = alice.get(f"/clusters/ams/{path}").headers
    assert headers["Content-Type"] == "text/csv; charset=utf-8"
    assert headers["X-Content-Type-Options"] == "nosniff"
    assert headers["Content-Disposition"].startswith("attachment")


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["/", "/find/?q=onload", f"/find/?q={HOSTILE}", f"/clusters/ams/roles/?q={HOSTILE}"])
def test_search_texts_are_escaped(alice: Client, hostile_cluster: Cluster, path: str) -> None:
    assert dangerous_markup(alice.get(path).content.decode()) == []


@pytest.mark.slow
@pytest.mark.parametrize("kind", OBJECTS)
def test_names_are_escaped_in_every_dialog(alice: Client, hostile_cluster: Cluster, kind: str) -> None:
    for name in sorted(name for name, action in ACTIONS.items() if kind in action.kinds):
        page = alice.get(f"/clusters/ams/do/{name}", {"kind": kind, "key": OBJECTS[kind]})
        assert page.status_code == 200
        assert dangerous_markup(page.content.decode()) == []


def test_entered_texts_are_escaped(alice: Client, hostile_cluster: Cluster) -> None:
    page = send_dialog(
        alice, "/clusters/ams/do/turn-off?kind=role&key=dc-02", {"typed": HOSTILE, "reason": HOSTILE}
    ).content.decode()
    assert escape(HOSTILE) in page
    assert dangerous_markup(page) == []


def test_the_user_name_is_escaped_on_the_sign_in_page(db: None) -> None:
    page = Client().post("/accounts/login/", {"username": HOSTILE, "password": "x", "next": HOSTILE}).content.decode()
    assert dangerous_markup(page) == []


@pytest.fixture
def root(hostile_cluster: Cluster) -> Client:
    client = Client()
    user = User.objects.create_superuser("root", first_name=HOSTILE[:150])
    client.force_login(user)
    services.request(hostile_cluster, StopRole("dc-01"), user, HOSTILE)
    return client


@pytest.mark.slow
def test_names_are_escaped_in_the_administration(root: Client) -> None:
    for model in MODELS:
        path = f"admin:{model._meta.app_label}_{model._meta.model_name}"
        assert dangerous_markup(root.get(reverse(f"{path}_changelist")).content.decode()) == []
        for row in model._default_manager.all()[:3]:
            assert dangerous_markup(root.get(reverse(f"{path}_change", args=[row.pk])).content.decode()) == []


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("model", "kind"), [(VirtualMachine, "vm"), (Role, "role")])
def test_names_are_escaped_in_the_preview_of_bulk_actions(root: Client, model: type[Model], kind: str) -> None:
    path = reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_changelist")
    selection = {"_selected_action": [row.pk for row in model._default_manager.all()], "index": "0"}
    for name in action_labels(kind):
        page = root.post(path, {**selection, "action": name}, follow=True).content.decode()
        assert escape(HOSTILE) in page
        assert dangerous_markup(page) == []
