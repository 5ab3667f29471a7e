"""A token with the scope `act` destroys nothing, whatever the content of its request and the state are."""

from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.actions.registry import ACTIONS as TABLE
from clusters.domain.keys import Key
from clusters.domain.requests.scopes import Scope
from clusters.ledger import snapshots
from clusters.models import ApprovalRule, Claim, Grant, Operation
from clusters.presenters.as_command.calls import action_call
from tests.approvals.requests.conftest import with_hardware
from tests.fixtures.api import user_with
from tests.fixtures.pages import cluster  # noqa: F401 (fixture)
from tests.support import sample_cluster
from tests.support.api_client import ApiClient
from vms.domain.commands import ApplyCheckpoint
from vms.domain.hardware import Checkpoint
from vms.domain.items import OfflineAction

ACTIONS = "clusters/ams/actions"
DC = {"objects": ["DC-02"]}
APPLY = DC | {"checkpoint": "before the update"}


@pytest.fixture
def script(cluster, monkeypatch):  # noqa: F811
    monkeypatch.setattr("clusters.operations.inquiries.ANSWER_TIMEOUT", timedelta(0))  # no controller runs
    with_hardware(cluster, offline_action=OfflineAction.TURN_OFF)
    return ApiClient(user_with("script", cluster, Grant.Tier.OPERATOR), Scope.ACT)


@pytest.mark.parametrize("more", [{}, {"keep_as": None}])
def test_a_checkpoint_is_applied_after_the_current_state_is_kept(script, more):
    assert script.post(f"{ACTIONS}/apply-checkpoint", APPLY | more).status_code == 202
    kept = ApplyCheckpoint("dc-02", "checkpoint-1", "Before applying Before the update")
    assert codec.decode(Operation.objects.get().command) == kept


@pytest.mark.parametrize(
    ("taken", "name"),
    [
        (["Before applying older"], "Before applying old"),
        (["Before applying old"], "Before applying old (2)"),
        (["Vóór het toepassen van old", "Before applying old (2)"], "Before applying old (3)"),
    ],
)
def test_each_kept_state_has_its_own_name(script, cluster, taken, name):  # noqa: F811
    checkpoints = tuple(Checkpoint(f"checkpoint-{number}", one) for number, one in enumerate(["old", *taken]))
    sample_cluster.store(cluster, instead=tuple(sample_cluster.machine("DC-02", "ams-hv02", checkpoints=checkpoints)))
    assert script.post(f"{ACTIONS}/apply-checkpoint", DC | {"checkpoint": "old"}).status_code == 202
    assert codec.decode(Operation.objects.get().command).keep_as == name


def test_the_command_of_a_dialog_that_discards_the_state_says_so(script, cluster):  # noqa: F811
    state = snapshots.current(cluster.pk).state
    call = action_call(state, TABLE["apply-checkpoint"], [Key("role", "dc-02")], {"checkpoint": "checkpoint-1"}, "")
    assert call.fields["keep_as"] == ""


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("action", "body", "effect"),
    [
        ("apply-checkpoint", APPLY | {"keep_as": ""}, "DC-02: the current state is not kept."),
        ("stop-machine", DC, "DC-02: the offline action is Turn off."),
        ("move-machine", DC | {"target": "AMS-HV05"}, "DC-02: the offline action is Turn off."),
    ],
)
def test_an_action_that_destroys_needs_that_scope(script, action, body, effect):
    path = f"{ACTIONS}/{action}"
    refused = script.post(path, body)
    assert (refused.status_code, refused.json()["code"]) == (403, "destroy-scope-missing")
    assert refused.json()["detail"].startswith(effect)
    checked = script.post(path, body, check="yes").json()
    assert (checked["risk"], checked["may_request"], Operation.objects.count()) == ("destroys", False, 0)
    assert ApiClient(script.user).post(path, body).status_code == 202


def test_the_menu_knows_what_the_state_makes_a_request_destroy(script):
    def lacking_scope(api, *objects):
        menu = api.get(ACTIONS, kind="vm", object=objects).json()["items"]
        return {
            one["name"] for one in menu if not one["possible"] and one["refusal"]["code"] == "destroy-scope-missing"
        }

    assert lacking_scope(script, "DC-02") == {"stop-machine", "move-machine", "move-machine-best"}
    assert lacking_scope(script, "DC-02", "DC-01") == lacking_scope(ApiClient(script.user), "DC-02") == set()


def test_only_the_objects_that_would_lose_data_are_refused(script):
    answer = script.post(f"{ACTIONS}/stop-machine", {"objects": ["DC-01", "DC-02"]}).json()
    assert [one["name"] for one in answer["operations"]] == ["DC-01"]
    assert [(one["object"], one["code"]) for one in answer["refused"]] == [("DC-02", "destroy-scope-missing")]


def test_deleting_a_checkpoint_is_refused_before_the_input_is_read(script):
    assert script.post(f"{ACTIONS}/delete-checkpoint", {"unknown": 1}).json()["code"] == "scope-missing"
    assert ApiClient(script.user).post(f"{ACTIONS}/delete-checkpoint", APPLY).status_code == 202


def test_a_setting_that_turns_the_machine_off_needs_that_scope(script):
    path, body = "clusters/ams/machines/DC-01/settings", {"offline_action": "turn-off"}
    assert script.send("PATCH", path, body).json()["code"] == "destroy-scope-missing"
    assert ApiClient(script.user).send("PATCH", path, body).status_code == 202


@pytest.mark.slow_variants
@pytest.mark.parametrize(("verb", "status"), [("repeat", "failed"), ("undo", "succeeded")])
def test_so_do_a_repetition_and_an_undo(script, verb, status):
    (stop,) = ApiClient(script.user).post(f"{ACTIONS}/stop-machine", DC).json()["operations"]
    Operation.objects.update(status=status, ended_at=timezone.now(), undo=Operation.objects.get().command)
    Claim.objects.all().delete()
    path = f"clusters/ams/operations/{stop['id']}/{verb}"
    assert script.post(path).json()["code"] == "destroy-scope-missing"
    assert ApiClient(script.user).post(path).status_code == 202


UNSHARE = f"{ACTIONS}/unshare-disk"
VOLUME = {"objects": ["csv-02"], "accept": ["storage", "data"]}


def test_an_accepted_limit_gives_no_right_to_cut_the_power(script):
    assert script.post(UNSHARE, VOLUME | {"accept": []}).json()["code"] == "not-safe"
    refused = script.post(UNSHARE, VOLUME)
    assert (refused.status_code, refused.json()["code"]) == (403, "destroy-scope-missing")
    assert "would stop as in a power cut" in refused.json()["detail"]
    assert (script.post(UNSHARE, VOLUME, check="yes").json()["may_request"], Operation.objects.count()) == (False, 0)
    (operation,) = ApiClient(script.user).post(UNSHARE, VOLUME).json()["operations"]
    Operation.objects.update(status="failed", ended_at=timezone.now())
    Claim.objects.all().delete()
    again = script.post(f"clusters/ams/operations/{operation['id']}/repeat", {"accept": VOLUME["accept"]})
    assert again.json()["code"] == "destroy-scope-missing"


def test_nor_to_approve_that(script, cluster):  # noqa: F811
    ApprovalRule.objects.create(cluster=cluster, level="interrupts")
    request = ApiClient(script.user).post(UNSHARE, VOLUME).json()["approval"]
    olga, address = user_with("olga", cluster, Grant.Tier.OPERATOR), f"clusters/ams/approvals/{request['id']}/approve"
    assert [ApiClient(olga, scope).post(address).status_code for scope in (Scope.ACT, Scope.DESTROY)] == [403, 200]


def test_only_the_machines_that_cannot_be_asked_to_shut_down_are_refused(script, cluster):  # noqa: F811
    with_hardware(cluster, offline_action=OfflineAction.SHUT_DOWN, guest_shutdown=False)
    answer = script.post(f"{ACTIONS}/stop-machine", {"objects": ["DC-01", "DC-02"]}).json()
    assert [one["name"] for one in answer["operations"]] == ["DC-01"]
    assert [(one["object"], one["code"]) for one in answer["refused"]] == [("DC-02", "destroy-scope-missing")]
