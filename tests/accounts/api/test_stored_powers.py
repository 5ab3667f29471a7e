"""Tokens and limited rights keep the powers with which they were given."""

from dataclasses import replace
from importlib import import_module

import pytest
from django.http import HttpResponse
from django.urls import reverse

from clustermgr.server.api.endpoints import ROUTES, Token
from clusters.access import tokens
from clusters.api import me
from clusters.api.acting.actions import action_routes
from clusters.api.powers import present_powers
from clusters.api.problems import ApiProblem
from clusters.api.routes import route
from clusters.domain import codec
from clusters.domain.actions.powers import power_of
from clusters.domain.actions.registry import ACTIONS as REGISTERED
from clusters.domain.items import ClusterInfo
from clusters.domain.requests.rights import action_sets, requests
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import ApiToken, ApprovalRule, Cluster, Grant, Ledger, LimitedPermission, Operation
from clusters.presenters.current_state import state_of
from tests.backends.pacemaker import recordings
from tests.clusters.domain.verdicts.small_cluster import cluster as cluster_with
from tests.clusters.pages.limits.people import browser_of
from tests.fixtures.api import user_with
from tests.support.api_client import ApiClient
from tests.support.responses import text
from vms.domain.commands import CloneMachine, SetMachine

MIGRATION = import_module("clusters.migrations.0118_stored_powers")
ACTIONS = "clusters/ams/actions"
CLONE = {"objects": ["DEV-03"], "clone_name": "DEV-04"}
CLONE_COMMAND = CloneMachine("dev-03", "DEV-04")
V1_2, V1_3, V1_5, V1_6 = 102, 103, 105, 106


def older(client, release=V1_2):
    ApiToken.objects.filter(pk=client.token.pk).update(powers=sorted(MIGRATION.powers_in(release)))
    return client


def right(user, cluster, action_set, release=None, kind="cluster", value="", chosen=()):
    """Store a right as the upgrade from that version does, or a new one."""
    granted = sorted(MIGRATION.granted_in(release, action_set, chosen)) if release else None
    return LimitedPermission.objects.create(
        user=user, cluster=cluster, limit_kind=kind, limit_value=value, action_set=action_set, actions=list(chosen),
        granted=granted,
    )  # fmt: skip


def register_action(monkeypatch):
    """Add an action that belongs to all ready sets, and return its endpoint."""
    added = {**REGISTERED, "wake": replace(REGISTERED["start-role"], name="wake")}
    for module in ("clusters.api.powers", "clusters.api.acting.actions", action_sets.__name__):
        monkeypatch.setattr(f"{module}.ACTIONS", added)
    monkeypatch.setattr("clusters.api.acting.actions.action_description", str)
    return action_routes()[-1]


def add_endpoint(monkeypatch):
    added = route("POST", "wake", Scope.ACT, response=None, tag="Account")(lambda request: HttpResponse())
    monkeypatch.setattr(me, "wake", added, raising=False)
    return added


@pytest.mark.slow_variants
@pytest.mark.parametrize("add", [register_action, add_endpoint])
def test_what_is_added_reaches_only_the_tokens_that_are_created_or_renewed_afterwards(superuser, monkeypatch, rf, add):
    browser = browser_of(superuser.user)
    assert "Renew the token to allow" not in text(browser.get(reverse("tokens")))
    guard = Token(add(monkeypatch))
    with pytest.raises(ApiProblem) as refused:
        guard(rf.post("/", headers={"Authorization": f"Bearer {superuser.text}"}))
    assert refused.value.message.code == "token-is-older"
    assert "Renew the token to allow" in text(browser.get(reverse("tokens")))

    answers = {"name": "renewed", "scope": "act", "days": 30, "all_clusters": "yes"}
    page = text(browser.post(reverse("token-renew", args=[superuser.token.pk]), answers))
    secret = tokens.FORMAT.search(page)[0]
    assert guard(rf.post("/", headers={"Authorization": f"Bearer {secret}"})).token.name == "renewed"


@pytest.mark.slow_variants
@pytest.mark.parametrize("action_set", ["use", "operate-machines", "operate"])
def test_a_new_action_reaches_only_the_limited_rights_that_are_given_afterwards(
    reader, cluster, monkeypatch, action_set
):
    right(reader.user, cluster, action_set, kind="tag", value="old")
    register_action(monkeypatch)
    LimitedPermission.objects.get().save()
    right(reader.user, cluster, action_set, kind="tag", value="new")
    (shown,) = reader.get("me").json()["clusters"]
    assert {permit["value"]: "wake" in permit["actions"] for permit in shown["limited"]} == {"old": False, "new": True}


def test_a_new_token_has_each_endpoint_and_each_stored_power_still_has_its_name():
    """Otherwise, a renamed action or path would be taken from all tokens."""
    assert {endpoint.power for endpoint in ROUTES if endpoint.scope is not Scope.READ} <= present_powers()
    assert set().union(*MIGRATION.POWERS.values()) <= present_powers()


def test_an_older_token_gives_no_rights(superuser, reader):
    refused = older(superuser).post("rights", {"account": "bob", "cluster": "*", "role": "operate"})
    assert (refused.status_code, refused.json()["code"]) == (403, "token-is-older")
    assert not LimitedPermission.objects.exists()
    assert superuser.post("silences", {"cluster": "ams", "minutes": 5}).status_code == 201


def test_the_menu_and_the_check_know_what_an_older_token_lacks(api):
    menu = older(api).get(ACTIONS, kind="vm", object="DEV-03").json()["items"]
    refusals = {action["name"]: (action["refusal"] or {}).get("code") for action in menu}
    assert (refusals["clone-machine"], refusals["set-priority"]) == ("token-is-older", None)
    assert api.post(f"{ACTIONS}/clone-machine", CLONE, check="yes").json()["may_request"] is False
    assert api.post(f"{ACTIONS}/clone-machine", CLONE).json()["code"] == "token-is-older"


@pytest.mark.parametrize("action", ["stop-cluster", "start-cluster"])
@pytest.mark.parametrize("is_pacemaker", [True, False])
def test_an_older_token_gets_no_power_over_a_whole_pacemaker_cluster(api, monkeypatch, action, is_pacemaker):
    older(api, V1_6)
    if is_pacemaker:
        monkeypatch.setattr(State, "cluster", recordings.state("healthy").cluster)
    menu = {one["name"]: (one["refusal"] or {}).get("code") for one in api.get(ACTIONS).json()["items"]}
    answer = api.post(f"{ACTIONS}/{action}", {}).json()
    assert (answer.get("code") == "token-is-older") is is_pacemaker
    assert (menu[action] == "token-is-older") is is_pacemaker


def test_on_windows_the_power_over_the_whole_cluster_has_the_name_of_its_action():
    state = cluster_with(ClusterInfo("self", "a", traits=(Trait.WINDOWS,)))
    assert power_of(REGISTERED["stop-cluster"], state) == "stop-cluster"


def test_an_older_token_is_not_told_to_try_again_before_the_first_observation(superuser):
    Ledger.objects.get_or_create(cluster=Cluster.objects.create(slug="new", name="new", backend="pacemaker"))
    assert superuser.post("clusters/new/actions/start-cluster", {}).status_code == 503
    assert older(superuser, V1_6).post("clusters/new/actions/start-cluster", {}).json()["code"] == "token-is-older"


def test_an_older_token_cannot_repeat_a_newer_action(api):
    key = api.post(f"{ACTIONS}/save", {"objects": ["DC-01"]}).json()["operations"][0]["id"]
    Operation.objects.update(status="failed", command=codec.encode(CLONE_COMMAND))
    assert older(api).post(f"clusters/ams/operations/{key}/repeat").json()["code"] == "token-is-older"


def test_an_older_token_cannot_approve_a_newer_action(api, cluster):
    ApprovalRule.objects.create(cluster=cluster, level="destroys")
    asked = api.post(f"{ACTIONS}/turn-off", {"objects": ["DC-02"], "confirm": "DC-02"}).json()["approval"]
    approval = cluster.approvals.get()
    decider = older(ApiClient(user_with("olga", cluster, Grant.Tier.OPERATOR), Scope.DESTROY))
    for change in ({"topic": "patching-schedule"}, {"content": {"commands": [codec.encode(CLONE_COMMAND)]}}):
        cluster.approvals.update(**{"topic": approval.topic, "content": approval.content} | change)
        assert decider.post(f"clusters/ams/approvals/{asked['id']}/approve").json()["code"] == "token-is-older"


def test_operate_machines_from_1_2_allows_no_more_than_a_new_one(reader, cluster):
    rights = frozenset({right(reader.user, cluster, "operate-machines", V1_2).permit})
    assert reader.post(f"{ACTIONS}/remove-machine", {"objects": ["DEV-03"]}).status_code == 403
    assert reader.post(f"{ACTIONS}/save", {"objects": ["DC-01"]}).status_code == 202
    refusal = requests.refusal(rights, SetMachine("dc-01", (("stop_action", "turn-off"),)), state_of(cluster))
    assert refusal.code == "offline-action-needs-turn-off"


@pytest.mark.parametrize(("action_set", "chosen"), [("operate", []), ("chosen", ["restart-node"])])
@pytest.mark.parametrize(("release", "status"), [(V1_2, 403), (V1_3, 201), (None, 201)])
def test_an_older_operator_of_a_node_cannot_silence_it(reader, cluster, action_set, chosen, release, status):
    right(reader.user, cluster, action_set, release, "node", "ams-hv01", chosen)
    assert reader.post("clusters/ams/alert-silences", {"node": "ams-hv01", "minutes": 5}).status_code == status


@pytest.mark.slow_variants
@pytest.mark.parametrize(("role", "may_restart"), [("operate-machines", False), ("use", True)])
def test_a_changed_right_keeps_its_actions_unless_it_gets_another_role(superuser, reader, cluster, role, may_restart):
    old = right(reader.user, cluster, "operate-machines", V1_5)
    browser = browser_of(superuser.user)
    assert "Does not include what was added later: Restart." in text(browser.get("/access/"))
    sentence = {"who": f"user-{reader.user.pk}", "role": role, "limit": "tag", "value": "web", "cluster": "ams"}
    browser.post(reverse("access-change", args=["limited", old.pk]), sentence | {"end": "8"})
    changed = LimitedPermission.objects.get(limit_value="web", expires_at__isnull=False)
    assert ("restart-machine" in changed.permit.actions) is may_restart
    assert ("added later" in text(browser.get("/access/"))) is not may_restart


@pytest.mark.parametrize(("action_set", "may_restart"), [("operate-machines", False), ("use", True)])
def test_the_same_holds_in_the_administration(superuser, reader, cluster, action_set, may_restart):
    old = right(reader.user, cluster, "operate-machines", V1_5)
    fields = {"user": reader.user.pk, "limit_kind": "tag", "limit_value": "web", "action_set": action_set}
    browser_of(superuser.user).post(reverse("admin:clusters_limitedpermission_change", args=[old.pk]), fields)
    assert ("restart-machine" in LimitedPermission.objects.get(limit_value="web").permit.actions) is may_restart


def test_a_program_that_gives_an_older_right_again_adds_nothing(superuser, reader, cluster):
    right(reader.user, cluster, "use", V1_5)
    assert superuser.post("rights", {"account": "bob", "cluster": "ams", "role": "use"}).status_code == 200
    assert "restart-machine" not in LimitedPermission.objects.get().permit.actions


def test_an_operator_of_the_whole_cluster_lacks_nothing(superuser, reader, cluster):
    right(reader.user, cluster, "operate", V1_2)
    assert "added later" not in text(browser_of(superuser.user).get("/access/"))
    assert reader.post("clusters/ams/alert-silences", {"node": "ams-hv01", "minutes": 5}).status_code == 201
