"""The permissions of every address for every kind of user.

The table is compared with the existing addresses, so that a new address must be added here."""

from dataclasses import replace

import pytest
from django.apps import apps
from django.contrib.auth.models import User
from django.test import Client
from django.urls import get_resolver, reverse

from clusters.domain.commands import StopRole
from clusters.domain.values.traits import Trait
from clusters.models import AuditEntry, Cluster, Grant, Operation
from clusters.operations import services
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster
from tests.support.menus import whole_menu

USER_ADDRESSES = {"start": (), "find": (), "incidents": (), "sessions": (), "sessions-end": (), "columns": ("role",)}
USER_ADDRESSES |= {"query-save": (), "query-delete": (1,), "handover": (), "document": ("terms",), "terms": ("en",)}
USER_ADDRESSES |= {"first-steps": (), "help": (), "housekeeping": (), "housekeeping-sheet": ()}
USER_ADDRESSES |= {"replication": (), "replication-sheet": (), "failover-steps": ()}
USER_ADDRESSES |= {"timebar-clusters": (), "access": (), "view-as-stop": ()}
USER_ADDRESSES |= {"approvals": (), "approval-count": (), "document-picture": ("nodes",)}
USER_ADDRESSES |= {f"approval-{end}": ("ap-1",) for end in ("approve", "reject", "withdraw", "emergency", "forecast")}
USER_ADDRESSES |= {"view": ("node",), "download": (), "tree": (), "start-load": (), "start-processors": ()}
USER_ADDRESSES |= {"tokens": (), "token-new": (), "token-renew": (1,), "token-end": (1,), "program-token": (1,)}
CLUSTER_ADDRESSES: dict[str, tuple[str, ...]] = {
    **dict.fromkeys(
        (
            "cluster branch selection break break-faults menu-root roles nodes storage networks events operations "
            "new-machine new-machine-summary patching placement pools pools-sheet network-settings network-changes "
            "patching-windows patching-interruptions overview-load overview-processors "
            "quorum quorum-changes audit capacity add-node add-node-checks validation validation-latest new-role "
            "new-role-summary add-disk reset-events acknowledge-all properties node-answers node-matches processors"
        ).split(),
        (),
    ),
    **dict.fromkeys(("configuration", "protections", "protect", "unprotect"), ()),
    **dict.fromkeys(("logs", "logs-progress", "logs-cancel"), ()),
    **dict.fromkeys(("recordings", "recording-switch"), ()),
    **dict.fromkeys(("recording", "recording-scenario"), ("1",)),
    **dict.fromkeys(("copy", "reset-copy", "reset-copy-command", "delete-copy-command"), ()),
    **{f"rehearsals{end}": () for end in ("", "-start", "-start-command", "-progress", "-nights")},
    **{f"rehearsals-{end}": ("1",) for end in ("cancel", "accept", "sheet")},
    "menu": ("role", "dc-02"),
    **dict.fromkeys(("do", "command"), ("live-migrate",)),
    **{f"{form}-command": () for form in "properties new-role add-node add-disk quorum network-settings".split()},
    **{f"{form}-command": () for form in "protect unprotect patching validation logs copy".split()},
    **dict.fromkeys(("acknowledge-command", "keep-command"), ("1",)),
    "approval-command": ("ap-1", "approve"),
    "properties-changes": (),
    **dict.fromkeys(("compare", "compare-sheet"), ()),
    **dict.fromkeys(("look-back", "look-back-now"), ()),
    "plan": ("pause-drain",),
    "targets": ("live-migrate",),
    **dict.fromkeys(("cancel", "undo", "again", "undo-command", "again-command"), ("op-1",)),
    "forecast": ("pause-drain",),
    "lost": ("ams-hv01",),
    **dict.fromkeys(("inquiry", "inquiry-age", "inquiry-next-loss", "inquiry-again"), ("nobodys",)),
    "inquiry-why": ("nobodys", "dc-02"),
    **dict.fromkeys(
        "incident acknowledge patching-run patching-decide patching-sheet patching-schedule".split(), ("1",)
    ),
    **dict.fromkeys("validation-report validation-cancel validation-sheet windows-report".split(), ("1",)),
    **dict.fromkeys(("readings", "usage"), ("role", "dc-02")),
    "list-sheet": ("event",),
    "move-sheet": ("role", "dc-02"),
    **dict.fromkeys("role machine-settings machine-screen machine-screen-ticket".split(), ("dc-02",)),
    "machine-screen-rdp": ("dc-02",),
    "machine-screen-picture": ("dc-02",),
    "checkpoint": ("apply", "dc-02"),
    **dict.fromkeys(("housekeeping-details", "housekeeping-keep"), ("1",)),
    **dict.fromkeys(("evacuation", "read-sizes"), ("csv-02",)),
    "balancing": (),
    "timebar-moment": (),
    **dict.fromkeys(("node", "node-roles"), ("ams-hv01",)),
    "dependencies": ("dc-02",),
}
SUPERUSER_ADDRESSES: dict[str, tuple[str, ...]] = {
    "add": (),
    "add-file": (),
    "add-file-script": (),
    "add-step": ("name",),
    "approval-level": ("ams",),
    "approval-general-level": (),
    "access-sign-in": (),
    **dict.fromkeys(("audit-log", "audit-csv", "audit-json", "audit-check", "audit-receiver-add"), ()),
    **dict.fromkeys(("audit-receiver", "audit-send"), (1,)),
    **dict.fromkeys(("directory", "directory-remove"), ()),
    "factor-rule": (),
    "all-sessions": (),
    "all-sessions-end": (1,),
    "mapped-groups": ("proxy",),
    **dict.fromkeys(("mapped-group", "mapped-group-remove"), ("proxy", 1)),
    **dict.fromkeys(("access-give", "access-new-group", "access-effect", "view-as"), ()),
    **dict.fromkeys(("access-person", "access-group"), (1,)),
    **dict.fromkeys(("access-change", "access-change-effect", "access-remove", "access-remove-command"), ("person", 1)),
    **dict.fromkeys(
        (
            "connection connection-name connection-tests connection-switch connection-patch-command connection-remove "
            "connection-time-zone connection-migration-transport connection-allow-actions connection-delegation "
            "connection-endpoint connection-former-node"
        ).split(),
        ("ams",),
    ),
    "connection-change": ("ams", "nodes"),
    **{f"connection-self-test{end}": ("ams",) for end in ("", "-switch", "-progress", "-recording")},
    **{f"connection-self-test-actions{end}": ("ams",) for end in ("", "-progress")},
    **dict.fromkeys("walls walls-save walls-delete walls-find walls-approve walls-revoke".split(), ()),
    **{f"alert-{form}-command": () for form in ("address-add", "rules", "quiet-hours", "silences")},
    "alert-address-command": (1,),
    **{f"walls-{form}-command": () for form in ("save", "delete", "revoke")},
    "access-give-command": (),
    **dict.fromkeys("alerts alert-address-add alert-quiet-hours alert-rules alert-silences".split(), ()),
    **dict.fromkeys("alert-address alert-test alert-retry program program-delete".split(), (1,)),
    "program-new": (),
}
QUERIES = {
    **dict.fromkeys(("do", "command", "properties-command", "properties-changes"), "?kind=role&key=dc-02"),
    **dict.fromkeys(("protect", "unprotect"), "?kind=role&key=dc-02"),
    "plan": "?kind=node&key=ams-hv01",
    "targets": "?kind=role&key=dc-02",
    "forecast": "?kind=node&key=ams-hv01",
    "break-faults": "?target=role/dc-02",
    "menu-root": "?kind=role&key=dc-02",
    "node-answers": "?key=dc-02",
    "selection": "?kind=role&sel=dc-02",
    "properties": "?kind=role&key=dc-02",
}
FIELDS = {"target": "ams-hv02", "token": "click"}

MODELS = [model for app in ("clusters", "vms") for model in apps.get_app_config(app).get_models()]


def address(name: str, slug: str = "ams") -> str:
    return reverse(name, args=[slug, *CLUSTER_ADDRESSES[name]]) + QUERIES.get(name, "")


@pytest.fixture
def other(cluster: Cluster) -> Cluster:
    """A cluster that only Dave operates, with one of his operations."""
    other = services.add_cluster("utr", "hv-utr", "simulator")
    sample_cluster.store(other)
    dave = User.objects.create_user("dave")
    Grant.objects.create(user=dave, cluster=other, tier=Grant.Tier.OPERATOR)
    services.request(other, StopRole("dc-01"), dave)
    return other


WALL_ADDRESSES = {"wall", "wall-readings", "screen"}
"""See `tests/walls`."""
SIGN_IN_ADDRESSES = {"login", "logout", "password_change", "password_change_done", "proxy-sign-in", "proxy-signed-out"}
SIGN_IN_ADDRESSES |= {"factor", "factor-passkey", "login-passkey", "confirm-passkey"}
SIGN_IN_ADDRESSES |= {f"factors{end}" for end in ("", "-app", "-passkey", "-recovery", "-remove")}
SIGN_IN_ADDRESSES |= {
    f"openid-{end}" for end in "confirm sign-in callback sign-out add provider test delete link".split()
}
"""See `tests/accounts`."""
SERVER_ADDRESSES = {"health", "health-faults", "set_language"}
"""See `tests/server`."""


def test_the_table_contains_every_address() -> None:
    assert {name for name in get_resolver().reverse_dict if isinstance(name, str)} == {
        *USER_ADDRESSES, *CLUSTER_ADDRESSES, *SUPERUSER_ADDRESSES, *WALL_ADDRESSES,
        *SIGN_IN_ADDRESSES, *SERVER_ADDRESSES
    }  # fmt: skip


# Each test requests all addresses, because storing the cluster takes longer than all requests.


@pytest.mark.slow
@pytest.mark.parametrize("method", ["get", "post"])
def test_every_address_needs_a_signed_in_user(cluster: Cluster, method: str) -> None:
    fields = FIELDS if method == "post" else None
    answers = {name: getattr(Client(), method)(address(name), fields) for name in CLUSTER_ADDRESSES}
    accepted = (name for name, answer in answers.items() if answer.status_code != 405)
    assert [name for name in accepted if not answers[name].headers["Location"].startswith("/accounts/login/")] == []


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("method", ["get", "post"])
def test_a_cluster_without_a_grant_looks_like_a_missing_one(charlie: Client, method: str) -> None:
    for name in CLUSTER_ADDRESSES:
        existing, missing = (getattr(charlie, method)(address(name, slug)) for slug in ("ams", "none"))
        assert existing.status_code == missing.status_code, name
        assert existing.status_code in (404, 405), name
        assert b"DC-0" not in existing.content, name


@pytest.mark.slow
@pytest.mark.parametrize("method", ["get", "post"])
def test_only_superusers_manage_connections(alice: Client, method: str) -> None:
    for name, args in SUPERUSER_ADDRESSES.items():
        assert getattr(alice, method)(reverse(name, args=args)).status_code in (403, 405), name
        assert getattr(Client(), method)(reverse(name, args=args)).status_code in (302, 405), name
    assert Cluster.objects.filter(slug="ams", enabled=True).exists()


@pytest.mark.slow
def test_a_reader_cannot_request_actions(bob: Client) -> None:
    statuses = {name: bob.post(address(name), FIELDS).status_code for name in CLUSTER_ADDRESSES}
    assert statuses.pop("read-sizes") == 204  # it only reads, as the page of a machine does
    assert {name: status for name, status in statuses.items() if status not in (403, 404, 405)} == {}
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_an_operator_of_one_cluster_has_no_access_to_another(alice: Client, other: Cluster) -> None:
    statuses = {name: alice.post(address(name, "utr"), FIELDS).status_code for name in CLUSTER_ADDRESSES}
    assert {name: status for name, status in statuses.items() if status not in (404, 405)} == {}
    assert Operation.objects.count() == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize("slug", ["ams", "utr"])
def test_an_operation_of_another_cluster_cannot_be_cancelled(alice: Client, other: Cluster, slug: str) -> None:
    operation = Operation.objects.get()
    assert alice.post(reverse("cancel", args=[slug, operation.key])).status_code == 404
    assert not Operation.objects.get().cancel_requested


def test_a_reader_cannot_cancel_operations(bob: Client, cluster: Cluster) -> None:
    operation = services.request(cluster, StopRole("dc-01"), User.objects.create_superuser("root"))
    assert bob.post(reverse("cancel", args=["ams", operation.key])).status_code == 403
    assert not Operation.objects.get().cancel_requested


@pytest.mark.parametrize("path", ["password_reset/", "reset/MQ/set-password/"])
def test_there_is_no_password_reset_by_mail(db: None, path: str) -> None:
    assert Client().get(f"/accounts/{path}").status_code == 404


@pytest.mark.parametrize("next_page", ["https://evil.example/", "//evil.example/", "javascript:alert(1)"])
def test_signing_in_does_not_redirect_to_other_sites(db: None, next_page: str) -> None:
    User.objects.create_user("erin", password="a password of hers")
    signed_in = {"username": "erin", "password": "a password of hers", "next": next_page}
    assert Client().post("/accounts/login/", signed_in).headers["Location"] == "/"


def test_a_reader_sees_that_actions_are_disabled(alice: Client, bob: Client) -> None:
    for browser, tier in ((alice, False), (bob, True)):
        page = browser.get("/clusters/ams/break/").content.decode()
        assert ('data-tier="reader"' in page) is tier
        assert ('id="readers-why"' in page) is tier
        count = page[: page.index('id="menu"')].count("hx-post=") - page.count(' forecast-panel"')
        assert page.count("data-operator hx-post") == count


def test_a_superuser_is_shown_as_administrator(cluster: Cluster) -> None:
    root = Client()
    root.force_login(User.objects.create_superuser("root"))
    assert "<span>Administrator</span>" in root.get("/clusters/ams/").content.decode()


@pytest.mark.slow
def test_get_requests_change_no_data(cluster: Cluster) -> None:
    root = Client()
    root.force_login(User.objects.create_superuser("root"))
    before = stored()
    for name in CLUSTER_ADDRESSES:
        root.get(address(name))
    for name, args in SUPERUSER_ADDRESSES.items():
        root.get(reverse(name, args=args))
    for model in MODELS:
        root.get(reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_changelist"))
    AuditEntry.objects.filter(event__in=("audit-exported", "screen-picture-shown")).delete()
    assert stored() == before


def stored() -> dict[str, list[object]]:
    """Return every row of every table of the console."""
    return {model.__name__: list(model._default_manager.order_by("pk").values()) for model in MODELS}


def test_only_superusers_can_destroy_a_cluster(cluster: Cluster, alice: Client, admin_client: Client) -> None:
    sample_cluster.store(cluster, instead=(replace(state_of(cluster).cluster, traits=(Trait.SIMULATED,)),))
    reason, menu = "Only administrators of this console can do this.", f"/clusters/{cluster.slug}/menu/cluster/self"
    assert reason in whole_menu(alice, menu)
    page = whole_menu(admin_client, menu)
    assert "Destroy cluster" in page
    assert reason not in page
