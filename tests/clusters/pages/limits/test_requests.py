"""What people with limited permissions see and request: selections, follow-ups, forms, incidents, and the API."""

from datetime import timedelta
from functools import partial
from html import unescape

import pytest
from django.contrib.auth.models import Permission, User
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.access import permissions
from clusters.domain.commands import SetRole
from clusters.domain.operations import Status
from clusters.models import Claim, Incident, Inquiry, LimitedPermission, Operation
from clusters.operations import services
from tests.clusters.pages.limits import people
from tests.clusters.pages.limits.oracle import Given
from tests.support.api_client import ApiClient
from tests.support.bulk_forms import confirm_preview, preview_of
from tests.support.dialog_posts import send_dialog
from vms.domain.commands import ShutDownMachine
from vms.models import VirtualMachine

OWN, FOREIGN = "dc-02", "dc-01"
ONLY_WEB = "You may do this only for machines with the tag web."


@pytest.fixture
def user(cluster):
    people.store(cluster, {OWN: ("Web",), FOREIGN: ("db",)})
    return people.user_with(people.OPERATE_WEB)


@pytest.fixture
def browser(user):
    return people.browser_of(user)


@pytest.fixture
def root(db):
    return User.objects.create_superuser("root")


def text(response):
    return unescape(response.content.decode())


def do(browser, action, *keys, page="do", **answers):
    send = partial(send_dialog, browser) if page == "do" else browser.post
    return send(f"{reverse(page, args=['ams', action])}?kind=role", {"key": keys, "token": "t", **answers})


def accepted():
    return sorted(Operation.objects.exclude(status=Status.REFUSED).values_list("subject", flat=True))


def end_all(status):
    Operation.objects.update(status=status, ended_at=timezone.now())
    Claim.objects.all().delete()


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "address",
    [
        "/clusters/ams/menu/role/{}",
        "/clusters/ams/roles/{}/screen/",
        "/clusters/ams/settings/{}",
        "/find/?q=shut+down+{}",
        "do:shut-down",
        "node-answers:",
    ],
)
def test_menus_dialogs_search_and_board_name_the_limit(browser, address):
    if ":" in address:
        name, _, action = address.partition(":")
        address = reverse(name, args=["ams", *filter(None, [action])]) + "?kind=role&key={}"
    own, foreign = (browser.get(address.format(key)) for key in (OWN, FOREIGN))
    assert (own.status_code, foreign.status_code) == (200, 200)
    assert ONLY_WEB in text(foreign)
    assert ONLY_WEB not in text(own)
    assert "read-only" not in text(own) + text(foreign)


def test_of_a_selection_only_the_own_machines_are_requested(browser):
    assert ONLY_WEB in text(do(browser, "shut-down", FOREIGN, OWN))
    assert accepted() == [OWN]
    refused = Operation.objects.get(status=Status.REFUSED)
    assert browser.post(reverse("again", args=["ams", refused.key])).status_code == 403


def test_a_changed_tag_counts_with_the_next_request(cluster, browser):
    people.store(cluster, {FOREIGN: ("web",)})
    assert [do(browser, "shut-down", key).status_code for key in (OWN, FOREIGN)] == [403, 204]


def test_a_repeated_click_succeeds_after_the_machine_has_left_the_node(cluster):
    people.store(cluster, {}, {OWN: "ams-hv01"})
    api = ApiClient(people.user_with(Given("node", "ams-hv01", "operate")))
    call = "clusters/ams/actions/live-migrate", {"objects": [OWN], "target": "ams-hv02"}
    assert api.post(*call, headers={"Idempotency-Key": "a" * 20}).status_code == 202
    people.store(cluster, {}, {OWN: "ams-hv02"})
    assert api.post(*call, headers={"Idempotency-Key": "a" * 20}).status_code == 202
    assert api.post(*call).json()["detail"] == "You may do this only on the node AMS-HV01."


def test_expiry_is_checked_when_the_permission_is_used(browser):
    LimitedPermission.objects.update(expires_at=timezone.now() - timedelta(seconds=1))
    assert do(browser, "shut-down", OWN).status_code == 404


@pytest.mark.slow_variants
@pytest.mark.parametrize("way", ["page", "api"])
@pytest.mark.parametrize(("name", "status"), [("cancel", None), ("undo", Status.SUCCEEDED), ("again", Status.FAILED)])
def test_follow_ups_need_the_permission_for_their_command(cluster, user, browser, root, way, name, status):
    own, foreign = (services.request(cluster, SetRole(key, (("failback", "on"),)), root) for key in (OWN, FOREIGN))
    if status:
        end_all(status)

    def send(operation):
        if way == "page":
            return browser.post(reverse(name, args=["ams", operation.key]))
        return ApiClient(user).post(f"clusters/ams/operations/{operation.key}/{name.replace('again', 'repeat')}")

    menu = text(browser.get(reverse("menu", args=["ams", "operation", foreign.key])))
    assert ONLY_WEB in menu
    assert send(foreign).status_code == 403
    assert send(own).status_code in (200, 202, 204)
    assert Operation.objects.filter(subject=FOREIGN, cancel_requested=False).count() == 1


def test_the_undo_of_a_batch_leaves_the_machines_of_others(cluster, browser, root):
    first, _ = (
        services.request(cluster, SetRole(key, (("failback", "on"),)), root, batch="b") for key in (FOREIGN, OWN)
    )
    end_all(Status.SUCCEEDED)
    assert ONLY_WEB in text(browser.post(reverse("undo", args=["ams", first.key]) + "?together"))
    assert accepted() == [FOREIGN, OWN, OWN]


def test_a_forecast_is_made_only_for_own_commands(cluster, browser, root):
    assert [do(browser, "shut-down", key, page="forecast").status_code for key in (FOREIGN, OWN)] == [403, 200]
    assert browser.get(reverse("inquiry", args=["ams", Inquiry.objects.get().key])).status_code == 200
    do(people.browser_of(root), "shut-down", FOREIGN, page="forecast")
    assert browser.get(reverse("inquiry", args=["ams", Inquiry.objects.latest("pk").key])).status_code == 403


def test_the_form_properties_changes_only_own_machines(browser):
    def apply(key, **values):
        return browser.post(reverse("properties", args=["ams"]) + "?kind=role", {"key": key, **values})

    failback = {"failback": "on", "seen-failback": "off"}
    assert [apply(key, **failback).status_code for key in (FOREIGN, OWN)] == [403, 204]
    assert accepted() == [OWN]


def test_a_tag_of_somebody_else_cannot_be_set(user):
    people.user_with(Given("tag", "db", "use", cluster="all"))
    api, path = ApiClient(user), f"clusters/ams/machines/{OWN}/settings"
    for query in ({"check": "yes"}, {}):
        assert api.send("PATCH", path, {"tags": ["web", "DB"]}, **query).json()["code"] == "tag-gives-rights"
    assert api.send("PATCH", path, {"tags": ["web", "blue"]}).status_code == 202


@pytest.mark.slow
def test_the_administration_changes_only_own_machines(user, browser):
    User.objects.filter(pk=user.pk).update(is_staff=True)
    user.user_permissions.add(Permission.objects.get(codename="view_virtualmachine"))
    rows = [str(pk) for pk in VirtualMachine.objects.filter(key__in=(OWN, FOREIGN)).values_list("pk", flat=True)]
    preview = preview_of(browser, "shut-down", rows)
    assert ONLY_WEB in text(preview)
    confirm_preview(browser, preview)
    assert accepted() == [OWN]


def test_only_incidents_of_own_machines_are_acknowledged(cluster, user, browser):
    now = timezone.now()
    facts = {"level": 3, "highest_level": 3, "began_at": now, "recorded_at": now, "changed_at": now, "seq": 1}
    own, foreign = (
        Incident.objects.create(cluster=cluster, rule="role-failed", kind="role", key=key, name=key, **facts)
        for key in (OWN, FOREIGN)
    )
    assert browser.post(reverse("acknowledge", args=["ams", own.pk])).status_code == 403
    people.give(user, Given("tag", "web", "chosen", ("acknowledge",)))
    assert browser.post(reverse("acknowledge", args=["ams", foreign.pk])).status_code == 403
    assert ApiClient(user).post(f"clusters/ams/incidents/{foreign.pk}/acknowledge").status_code == 403
    assert ApiClient(user).post("clusters/ams/incidents/acknowledge").json()["acknowledged"] == [str(own.pk)]
    assert browser.post(reverse("acknowledge", args=["ams", own.pk])).status_code == 302
    assert list(Incident.objects.exclude(acknowledged_at=None)) == [own]


def test_the_api_says_what_is_permitted(user):
    api, both = ApiClient(user), {"objects": [OWN, FOREIGN]}
    (shown,) = api.get("me").json()["clusters"]
    assert (shown["permission"], [(permit["limit"], permit["value"]) for permit in shown["limited"]]) == (
        "reader",
        [("tag", "web")],
    )
    check = api.post("clusters/ams/actions/live-migrate-best", both, check="yes").json()
    assert (check["may_request"], len(check["refused"])) == (True, 1)
    assert not api.post("clusters/ams/actions/live-migrate-best", {"objects": [FOREIGN]}, check="yes").json()[
        "may_request"
    ]
    # Both are running: that the goal is reached is no success for the machine of somebody else.
    answer = api.post("clusters/ams/actions/start-role", both).json()
    assert (len(answer["unchanged"]), len(answer["refused"])) == (1, 1)


def test_a_disabled_user_has_no_limited_permissions(cluster, user):
    user.is_active = False
    with pytest.raises(permissions.Denied):
        services.request(cluster, ShutDownMachine(OWN), user)


def test_equal_rights_are_one_audience_and_cost_others_no_query(user, bob, django_assert_num_queries):
    member = people.user_with(Given("tag", "web", "operate-machines", by_group=True))
    assert len({permissions.audience(user), permissions.audience(member)}) == 1
    reader = User.objects.get(username="bob")
    with django_assert_num_queries(1):
        assert not permissions.audience(reader).limits


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"limit_value": " "}, "limit_value"),
        ({"limit_value": "a,b"}, "limit_value"),
        ({"limit_kind": "node"}, "cluster"),
        ({"action_set": "chosen"}, "actions"),
        ({"action_set": "chosen", "actions": ["pause-drain"]}, "actions"),
    ],
)
def test_a_permission_that_could_permit_nothing_is_invalid(values, field):
    with pytest.raises(ValidationError) as raised:
        LimitedPermission(**{"limit_kind": "tag", "limit_value": "web", "action_set": "use", **values}).clean()
    assert list(raised.value.message_dict) == [field]
