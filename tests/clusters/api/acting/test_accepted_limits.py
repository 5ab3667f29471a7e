"""A request that is not safe needs consent for each limit: when it is made, and again when its operation starts."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.commands import StopNode, StopRole
from clusters.domain.forecast import Forecast, ForecastOutcome, RoleEffect
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import Method
from clusters.domain.states import RoleState
from clusters.ledger import snapshots
from clusters.models import ApprovalRule, Grant, Inquiry, Operation, Source
from clusters.operations import inquiries, services
from tests.clusters.api.acting.test_only_if_safe import PINNED, STOP, started, three_votes, with_controller
from tests.clusters.domain.verdicts.small_cluster import WEB
from tests.fixtures.api import user_with
from tests.rehearsals.pages.test_rehearsals import observe
from tests.support.api_client import ApiClient
from vms.domain.commands import CreateCheckpoint

CLUSTER = "clusters/ams"
N1 = {"objects": ["N1"]}
OWNERS = {"accept": ["owners"]}


@pytest.fixture
def no_forecast(monkeypatch):
    """A dry run would wait for the forecast of a controller, and none runs."""
    monkeypatch.setattr(inquiries, "ANSWER_TIMEOUT", timedelta(0))


def outcome():
    row = Operation.objects.latest("pk")
    return row.status, codec.decode(row.message).code if row.message else ""


def starting():
    return three_votes(replace(WEB, state=RoleState.PENDING))


def constrained():
    return three_votes(replace(WEB, placement_reasons=(say("why-not-understood"),)))


def test_only_the_name_of_the_limit_is_consent(api, cluster, no_forecast):
    observe(cluster, three_votes(PINNED))
    impact = api.post(STOP, N1, check="yes").json()["impact"]
    for habit in ({}, {"only_if_safe": False}, {"impact": impact}, {"accept": ["storage"]}):
        refused = api.post(STOP, N1 | habit).json()
        assert refused["code"] == "not-safe"
        assert refused["detail"].endswith(" To do it anyway, add accept: owners.")
    assert api.post(STOP, N1 | {"accept": ["all"]}).status_code == 422
    assert api.post(STOP, N1 | OWNERS).status_code == 202
    assert Operation.objects.get().accepted_limits == ["owners"]


def test_the_dry_run_has_the_same_refusal(api, reader, cluster):
    observe(cluster, three_votes(PINNED))
    refused, accepted = (reader.post(STOP, body, check="yes").json() for body in (N1, N1 | OWNERS))
    assert (refused["changed"], refused["refused"]) == (False, api.post(STOP, N1).json()["refused"])
    assert (accepted["changed"], accepted["refused"], accepted["verdict"]["answer"]) == (True, [], "no")


def test_an_unknown_verdict_refuses_the_stop_of_a_node_but_no_move(api, cluster):
    observe(cluster, three_votes())
    Source.objects.update(seen_at=timezone.now() - timedelta(hours=2))
    refused = api.post(STOP, {"objects": ["N3"]}).json()
    assert (refused["code"], refused["params"]["accept"]) == ("safety-unknown", "data")
    assert api.post(f"{CLUSTER}/actions/move-machine", {"objects": ["web"], "target": "N2"}).status_code == 202
    assert api.post(STOP, {"objects": ["N3"], "accept": ["data"]}).status_code == 202


def test_stopping_the_cluster_needs_no_further_consent(api, cluster, no_forecast):
    observe(cluster, three_votes())
    checked = api.post(f"{CLUSTER}/actions/stop-cluster", check="yes").json()
    assert checked["verdict"]["answer"] == "no"
    assert api.post(f"{CLUSTER}/actions/stop-cluster", {"confirm": checked["confirm"]}).status_code == 202


@pytest.mark.slow_variants
@with_controller
@pytest.mark.parametrize(("accept", "sent"), [({}, []), (OWNERS, ["N1"])])
def test_the_limits_are_checked_again_at_the_start(api, cluster, accept, sent):
    observe(cluster, three_votes())
    assert api.post(STOP, N1 | accept).status_code == 202
    assert started(cluster, three_votes(PINNED)) == sent
    assert sent or outcome() == ("failed", "not-safe")


@with_controller
def test_an_operation_of_a_run_or_an_earlier_version_is_not_judged(api, cluster):
    observe(cluster, three_votes())
    assert services.request(cluster, StopNode("N1"), api.user).accepted_limits is None
    assert started(cluster, three_votes(PINNED)) == ["N1"]


@with_controller
@pytest.mark.slow_variants
@pytest.mark.parametrize(("accept", "sent"), [({}, []), (OWNERS, ["N1"])])
def test_an_approval_keeps_the_limits_of_its_request(api, cluster, accept, sent):
    observe(cluster, three_votes())
    ApprovalRule.objects.create(cluster=cluster, level="interrupts")
    approval = api.post(STOP, N1 | accept).json()["approval"]["id"]
    ApiClient(user_with("carol", cluster, Grant.Tier.OPERATOR)).post(f"{CLUSTER}/approvals/{approval}/approve")
    assert Operation.objects.get().accepted_limits == accept.get("accept", [])
    assert started(cluster, three_votes(PINNED)) == sent


@pytest.mark.slow_variants
@pytest.mark.parametrize(("verb", "fields"), [("repeat", {"status": "failed"}), ("undo", {"status": "succeeded"})])
def test_undo_and_repeat_need_the_same_consent(api, cluster, verb, fields):
    observe(cluster, three_votes(PINNED))
    first = services.request(cluster, StopNode("N1"), api.user)
    Operation.objects.update(undo=first.command, ended_at=timezone.now(), **fields)
    first.claims.all().delete()
    path = f"{CLUSTER}/operations/{first.key}/{verb}"
    assert api.post(path).json()["code"] == api.post(path, check="yes").json()["code"] == "not-safe"
    assert api.post(path, {"accept": "owners"}).json()["field"] == "accept"
    assert api.post(path, OWNERS).status_code == 202
    assert Operation.objects.latest("pk").accepted_limits == ["owners"]


@with_controller
def test_a_role_that_is_starting_is_waited_for(api, cluster):
    observe(cluster, starting())
    assert api.post(STOP, N1).status_code == 202
    assert (started(cluster, starting()), outcome()) == ([], ("queued", "waits-for-verdict"))
    assert started(cluster, three_votes()) == ["N1"]


@with_controller
def test_a_role_that_hangs_ends_the_wait(api, cluster):
    observe(cluster, starting())
    api.post(STOP, N1)
    Operation.objects.update(requested_at=timezone.now() - timedelta(minutes=6))
    assert (started(cluster, starting()), outcome()) == ([], ("failed", "safety-unknown"))


@pytest.mark.slow_variants
@with_controller
@pytest.mark.parametrize("has_plan", [True, False])
def test_the_console_asks_the_scheduler_about_a_constraint(api, cluster, has_plan):
    state = constrained()
    observe(cluster, state)
    assert api.post(STOP, N1).status_code == 202
    for _step in range(2):
        assert (started(cluster, state), outcome()) == ([], ("queued", "waits-for-verdict"))
    inquiry = Inquiry.objects.get()
    if has_plan:
        inquiries.record_forecast(inquiry, Forecast(()), snapshots.current(cluster.pk), timezone.now())
        assert started(cluster, state) == ["N1"]
    else:
        inquiries.record_failure(inquiry, say("backend-failed"), timezone.now())
        assert (started(cluster, state), outcome()) == ([], ("failed", "safety-unknown"))


def beside(command, api, cluster):
    """Request the stop of N1 six minutes ago, after a command that is still running. Return the scheduler's inquiry."""
    observe(cluster, constrained())
    running = services.request(cluster, StopNode("N3"), api.user)
    running.claims.all().delete()
    Operation.objects.update(command=codec.encode(command), status="running", submitted_at=timezone.now())
    assert api.post(STOP, N1).status_code == 202
    Operation.objects.update(requested_at=timezone.now() - timedelta(minutes=6))
    assert "N1" not in started(cluster, constrained())
    return Inquiry.objects.get()


@with_controller
def test_a_checkpoint_does_not_hold_up_the_answer_of_the_scheduler(api, cluster):
    inquiry = beside(CreateCheckpoint("db"), api, cluster)
    inquiries.record_forecast(inquiry, Forecast(()), snapshots.current(cluster.pk), timezone.now())
    assert "N1" in started(cluster, constrained())


@with_controller
def test_an_operation_that_may_change_the_plan_is_waited_for_until_it_ends(api, cluster):
    inquiry = beside(StopRole("db"), api, cluster)
    inquiries.record_forecast(inquiry, Forecast(()), snapshots.current(cluster.pk), timezone.now())
    assert "N1" not in started(cluster, constrained())
    assert outcome() == ("queued", "waits-for-verdict")
    Operation.objects.filter(status="running").update(status="succeeded", ended_at=timezone.now())
    assert started(cluster, constrained()) == ["N1"]


@with_controller
def test_a_no_of_the_scheduler_has_the_code_and_the_limit_of_a_refusal(api, cluster):
    observe(cluster, constrained())
    api.post(STOP, N1)
    started(cluster, constrained())
    lost = ForecastOutcome("web", "web", RoleEffect.STOPS, Method.OWNER, "N1", "", "offline", 0, 2000, None)
    plan = Forecast((), outcomes=(lost,))
    inquiries.record_forecast(Inquiry.objects.get(), plan, snapshots.current(cluster.pk), timezone.now())
    assert started(cluster, constrained()) == []
    failed = api.get(f"{CLUSTER}/operations/{Operation.objects.get().key}").json()
    refused = api.post(STOP, N1).json()
    assert (failed["code"], failed["detail"]) == (refused["code"], refused["detail"])
    assert (refused["code"], refused["params"]["accept"]) == ("not-safe", "owners")
    assert refused["detail"].endswith(" To do it anyway, add accept: owners.")
