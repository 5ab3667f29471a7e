"""Tokens and limited rights keep the powers of the version in which they were given."""

import pytest
from django.urls import reverse

from clusters.domain import codec
from clusters.domain.actions.permits import LimitKind, PermitScope
from clusters.domain.requests.rights import requests
from clusters.domain.requests.rights.action_sets import ActionSet, permit_of
from clusters.domain.requests.scopes import Scope
from clusters.domain.state import State
from clusters.domain.values.releases import PRESENT, Release
from clusters.models import ApiToken, ApprovalRule, Grant, LimitedPermission, Operation
from clusters.presenters.current_state import state_of
from tests.backends.pacemaker import recordings
from tests.clusters.pages.limits.people import browser_of
from tests.fixtures.api import user_with
from tests.project.test_version import SECTIONS
from tests.support.api_client import ApiClient
from tests.support.responses import text
from vms.domain.commands import CloneMachine, SetMachine

ACTIONS = "clusters/ams/actions"
CLONE = {"objects": ["DEV-03"], "clone_name": "DEV-04"}
CLONE_COMMAND = CloneMachine("dev-03", "DEV-04")


def from_1_2(client):
    ApiToken.objects.filter(pk=client.token.pk).update(release=Release.V1_2)
    return client


def right(user, cluster, action_set, release, kind="cluster", value=""):
    return LimitedPermission.objects.create(
        user=user, cluster=cluster, limit_kind=kind, limit_value=value, action_set=action_set, release=release
    )


def test_new_tokens_have_the_version_of_the_changelog(api):
    assert SECTIONS[0][0].startswith(f"{PRESENT.number}.")
    assert api.get("me").json()["created_in_version"] == PRESENT.number


def test_an_older_token_gives_no_rights_and_says_why(superuser, reader):
    refused = from_1_2(superuser).post("rights", {"account": "bob", "cluster": "*", "role": "operate"})
    assert (refused.status_code, refused.json()["code"]) == (403, "token-is-older")
    assert refused.json()["params"] == {"created": "1.2", "since": "1.3"}
    assert not LimitedPermission.objects.exists()
    assert superuser.post("silences", {"cluster": "ams", "minutes": 5}).status_code == 201
    assert "Created in version 1.2" in text(browser_of(superuser.user).get(reverse("tokens")))


def test_the_menu_and_the_check_know_what_an_older_token_lacks(api):
    menu = from_1_2(api).get(ACTIONS, kind="vm", object="DEV-03").json()["items"]
    refusals = {action["name"]: (action["refusal"] or {}).get("code") for action in menu}
    assert (refusals["clone-machine"], refusals["set-priority"]) == ("token-is-older", None)
    assert api.post(f"{ACTIONS}/clone-machine", CLONE, check="yes").json()["may_request"] is False
    assert api.post(f"{ACTIONS}/clone-machine", CLONE).json()["code"] == "token-is-older"


@pytest.mark.parametrize("action", ["stop-cluster", "start-cluster"])
@pytest.mark.parametrize("is_pacemaker", [True, False])
def test_an_older_token_gets_no_power_over_a_whole_pacemaker_cluster(api, monkeypatch, action, is_pacemaker):
    ApiToken.objects.filter(pk=api.token.pk).update(release=Release.V1_6)
    if is_pacemaker:
        monkeypatch.setattr(State, "cluster", recordings.state("healthy").cluster)
    menu = {one["name"]: (one["refusal"] or {}).get("code") for one in api.get(ACTIONS).json()["items"]}
    answer = api.post(f"{ACTIONS}/{action}", {}).json()
    assert (answer.get("code") == "token-is-older") is is_pacemaker
    assert (menu[action] == "token-is-older") is is_pacemaker


def test_an_older_token_cannot_repeat_a_newer_action(api):
    key = api.post(f"{ACTIONS}/save", {"objects": ["DC-01"]}).json()["operations"][0]["id"]
    Operation.objects.update(status="failed", command=codec.encode(CLONE_COMMAND))
    assert from_1_2(api).post(f"clusters/ams/operations/{key}/repeat").json()["code"] == "token-is-older"


def test_an_older_token_cannot_approve_a_newer_action(api, cluster):
    ApprovalRule.objects.create(cluster=cluster, level="destroys")
    asked = api.post(f"{ACTIONS}/turn-off", {"objects": ["DC-02"], "confirm": "DC-02"}).json()["approval"]
    approval = cluster.approvals.get()
    decider = from_1_2(ApiClient(user_with("olga", cluster, Grant.Tier.OPERATOR), Scope.DESTROY))
    for change in ({"topic": "patching-schedule"}, {"content": {"commands": [codec.encode(CLONE_COMMAND)]}}):
        cluster.approvals.update(**{"topic": approval.topic, "content": approval.content} | change)
        assert decider.post(f"clusters/ams/approvals/{asked['id']}/approve").json()["code"] == "token-is-older"


@pytest.mark.parametrize(("release", "status"), [(Release.V1_2, 202), (Release.V1_3, 403)])
def test_an_older_operator_of_machines_may_still_remove_one(reader, cluster, release, status):
    right(reader.user, cluster, "operate-machines", release)
    assert reader.post(f"{ACTIONS}/remove-machine", {"objects": ["DEV-03"]}).status_code == status


@pytest.mark.parametrize(("release", "status"), [(Release.V1_2, 403), (Release.V1_3, 201)])
def test_an_older_operator_of_a_node_cannot_silence_it(reader, cluster, release, status):
    right(reader.user, cluster, "operate", release, "node", "ams-hv01")
    assert reader.post("clusters/ams/alert-silences", {"node": "ams-hv01", "minutes": 5}).status_code == status


@pytest.mark.parametrize(("role", "release"), [("operate-machines", Release.V1_2), ("use", PRESENT)])
def test_a_changed_right_keeps_its_version_unless_it_gets_another_role(superuser, reader, cluster, role, release):
    old = right(reader.user, cluster, "operate-machines", Release.V1_2)
    browser = browser_of(superuser.user)
    assert "Given in version 1.2" in text(browser.get("/access/"))
    sentence = {"who": f"user-{reader.user.pk}", "role": role, "limit": "cluster", "cluster": "ams", "end": "8"}
    browser.post(reverse("access-change", args=["limited", old.pk]), sentence)
    changed = LimitedPermission.objects.get()
    assert (changed.release, changed.expires_at is None) == (release, False)


@pytest.mark.parametrize(
    ("release", "setting", "is_refused"),
    [
        (Release.V1_2, ("stop_action", "turn-off"), False),
        (Release.V1_2, ("offline_action", "0"), True),
        (Release.V1_3, ("stop_action", "turn-off"), True),
    ],
)
def test_an_older_operator_of_machines_may_still_choose_the_stop_action(cluster, release, setting, is_refused):
    rights = frozenset({permit_of(PermitScope(LimitKind.CLUSTER), ActionSet.OPERATE_MACHINES, release=release)})
    assert bool(requests.refusal(rights, SetMachine("dc-01", (setting,)), state_of(cluster))) == is_refused
