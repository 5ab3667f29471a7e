"""A patching run depends on the sign-in of its user. People learn that in time, and with the right cause."""

import pytest
from django.contrib.auth.models import Group, User

from clustermgr.maintenance.domain.patching.waiting import waiting_run
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clusters.models import GroupGrant, Operation
from tests.accounts.openid.test_renewal import renew_after
from tests.fixtures.pages import cluster, pretend
from tests.support.api_client import ApiClient

__all__ = ("cluster", "pretend")

PLAN = "/clusters/ams/patching/"


@pytest.fixture
def anna(cluster, signer):  # in this order: the sample cluster needs an empty database
    GroupGrant.objects.create(group=Group.objects.get(name="Team"), cluster=cluster, tier=2)
    return signer.signed_in()


def expire_sign_in(signer):
    valid, signer.refresh_token = signer.refresh_token, "expired"
    renew_after(minutes=15)
    signer.refresh_token = valid


def alerts_after_step():
    patching.step(PatchingRun.objects.get())
    return [problem.summary.code for problem in waiting_run(patching.run_of(PatchingRun.objects.get()), 1, "ams")]


def test_the_plan_warns_only_people_of_a_provider(anna, root):
    assert "only while your sign-in at Company is valid" in anna.get(PLAN).text
    assert "your sign-in" not in root.get(PLAN).text
    plan = ApiClient(User.objects.get(username="anna")).post("clusters/ams/patching", check="yes").json()
    assert plan["warning"]["code"] == "patching-needs-sign-in"


@pytest.mark.slow
def test_a_planned_run_alerts_before_its_time_and_is_ready_after_a_new_sign_in(anna, signer):
    anna.post(PLAN, {"node": ["ams-hv01"], "delay": "4"})
    assert alerts_after_step() == []
    expire_sign_in(signer)
    assert alerts_after_step() == ["patching-user-not-confirmed"]
    signer.signed_in()
    assert alerts_after_step() == []
    assert not patching.run_of(PatchingRun.objects.get()).paused


@pytest.mark.slow
def test_a_run_in_progress_names_the_cause_and_another_operator_continues_it(anna, signer, root):
    page = anna.post(PLAN, {"node": ["ams-hv01"]}).url
    expire_sign_in(signer)
    assert alerts_after_step() == ["patching-user-not-confirmed"]
    assert "Company no longer confirms anna" in root.get(page).text
    assert not Operation.objects.exists()
    root.post(f"{page}decide/?decision=resume")
    assert alerts_after_step() == []
    assert Operation.objects.get().requested_by_name == "root"
