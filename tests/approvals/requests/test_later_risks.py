"""The risk counts again when a queued operation starts, and when an operation is undone or repeated."""

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clusters.contract.backend import Observation
from clusters.domain import codec
from clusters.domain.commands import SetRole
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.ledger import lease, snapshots
from clusters.models import Approval, Claim, Grant, Operation
from clusters.operations import services
from clusters.operations.controller import Controller
from clusters.presenters.words.sentences import sentence
from tests.approvals.requests.conftest import confirmed, with_hardware
from tests.clusters.confirmation.reading import Block
from tests.clusters.ledger.test_identities import Showing
from tests.fixtures.api import user_with
from tests.support import sample_cluster
from tests.support.api_client import ApiClient
from tests.support.dialog_posts import impact_in
from vms.domain.commands import SetMachine, SetOfflineAction, TurnOffMachine
from vms.domain.items import OfflineAction

DETACH = SetMachine("dc-02", detached_disks=("disk-2",))
MORE_MEMORY = SetMachine("dc-02", (("memory_mb", "32768"),))
with_controller = pytest.mark.django_db(transaction=True)


class Observing(Showing):
    async def observe(self, cursor):
        return Observation(sample_cluster.NOON, self.items)


@pytest.fixture
def user(alice, rule):
    rule.delete()
    return User.objects.get(username="alice")


def start(cluster, status):
    """Let a new controller find DC-02 in this state, which is not stored yet. Return what it has sent."""
    with_hardware(cluster, status=status)
    backend = Observing(snapshots.current(cluster.pk).state)
    with_hardware(cluster, status="off")
    term = lease.acquire(cluster.pk, "test", timezone.now())
    async_to_sync(Controller(cluster.pk, backend, term).step)()
    lease.release(cluster.pk, term)
    return backend.engine.received


def queued(cluster, user, command=DETACH, status="off", **more):
    with_hardware(cluster, status=status)
    return services.request(cluster, command, user, **more)


def succeed():
    Operation.objects.update(status="succeeded", ended_at=timezone.now())
    Claim.objects.all().delete()


@pytest.mark.slow
@with_controller
@pytest.mark.parametrize("values", [(), (("offline_action", "0"),)])
def test_a_disk_is_not_taken_from_a_machine_that_was_started_meanwhile(cluster, user, alice, values):
    operation = queued(cluster, user, SetMachine("dc-02", values, detached_disks=("disk-2",)))
    assert start(cluster, "running") == []
    operation.refresh_from_db()
    assert (operation.status, operation.submitted_at, Claim.objects.count()) == ("failed", None, 0)
    text = sentence(codec.decode(operation.message))
    assert all(part in text for part in ("was not sent", "DC-02", "Data", "Request it again"))
    with_hardware(cluster)
    assert confirmed(alice, f"/clusters/ams/again/{operation.key}").status_code == 204
    assert start(cluster, "running") == [Operation.objects.latest("pk").key]


@pytest.mark.slow
@with_controller
@pytest.mark.parametrize(
    ("before", "after", "stored"),
    [
        ("off", "off", {}),
        ("running", "running", {}),
        ("off", "running", {"accepted_risk": None, "accepted_immediate_risk": None}),
        ("off", "running", {"status": "running"}),
    ],
    ids=["unchanged", "accepted", "of an earlier version", "sent before a restart"],
)
def test_other_operations_run(cluster, user, before, after, stored):
    operation = queued(cluster, user, status=before)
    Operation.objects.update(**stored)
    assert start(cluster, after) == [operation.key]


@pytest.mark.slow
@with_controller
@pytest.mark.parametrize(("first", "is_sent"), [(("apart_always", "true"), True), (("priority", "1000"), False)])
def test_the_changes_of_one_object_are_accepted_together(cluster, user, first, is_sent):
    queued(cluster, user, SetRole("dc-02", (first,)), batch="b")
    second = queued(cluster, user, batch="b")
    Operation.objects.exclude(pk=second.pk).update(status="succeeded")
    assert start(cluster, "running") == [second.key] * is_sent


@pytest.mark.slow
@with_controller
def test_a_step_of_a_run_may_interrupt_because_the_run_was_accepted(cluster, user):
    with_hardware(cluster, status="off")
    patching.RUNS.request(PatchingRun(pk=1, cluster=cluster, requested_by=user), DETACH, "0")
    assert start(cluster, "running") == [Operation.objects.get().key]


@pytest.mark.slow
def test_an_undo_says_what_it_interrupts_first(cluster, user, alice):
    address = f"/clusters/ams/undo/{queued(cluster, user, MORE_MEMORY).key}"
    succeed()
    with_hardware(cluster, memory_mb=32768)
    for fields in ({}, {"impact": "other"}):
        asked = alice.post(address, fields)
        assert "DC-02: loses memory while running" in asked.text
        assert 'name="typed"' not in asked.text
    assert Operation.objects.count() == 1
    for _ in range(2):
        assert alice.post(address, impact_in(asked.text) | {"reason": "CHG-1"}).status_code == 204
    assert Operation.objects.get(status="queued").reason.endswith("(requested by alice). CHG-1")


def test_an_undo_says_that_the_machine_will_be_turned_off_later(cluster, user, alice):
    with_hardware(cluster, offline_action=OfflineAction.TURN_OFF)
    operation = services.request(cluster, SetOfflineAction("dc-02", OfflineAction.SAVE), user)
    succeed()
    with_hardware(cluster, offline_action=OfflineAction.SAVE)
    asked = alice.post(f"/clusters/ams/undo/{operation.key}")
    assert (asked.status_code, 'name="typed"' in asked.text) == (422, False)
    assert Block(asked.text).warnings[0] == sentence(say("offline-action-will-turn-off", names="DC-02"))


def test_an_undo_that_destroys_needs_the_name_and_the_password(cluster, user, alice, bob, monkeypatch):
    address = f"/clusters/ams/undo/{queued(cluster, user, MORE_MEMORY, 'running').key}"
    succeed()
    Operation.objects.update(undo=codec.encode(TurnOffMachine("dc-02")))
    assert bob.post(address).status_code == 403
    assert "Type the name exactly" in confirmed(alice, address, typed="wrong").text
    with monkeypatch.context() as later:
        later.setattr("clusters.access.signin.is_password_entry_old", lambda request: True)
        assert "Enter your password again" in confirmed(alice, address, typed="DC-02").text
    assert Operation.objects.count() == 1
    assert confirmed(alice, address, typed="DC-02").status_code == 204


@pytest.mark.slow
@pytest.mark.parametrize("verb", ["undo", "repeat"])
def test_the_api_says_what_an_undo_or_a_repetition_would_do(cluster, verb):
    user = user_with("script", cluster, Grant.Tier.OPERATOR)
    address = f"clusters/ams/operations/{queued(cluster, user, MORE_MEMORY).key}/{verb}"
    reader = ApiClient(user, Scope.READ)
    assert reader.post(address, check="yes").status_code == 409
    succeed()
    Operation.objects.update(status="succeeded" if verb == "undo" else "failed")
    with_hardware(cluster, memory_mb=65536)
    check = reader.post(address, check="yes").json()
    assert (check["risk"], check["needs_approval"]) == ("interrupts", True)
    assert "DC-02: loses memory while running" in check["effects"][0]["detail"]
    assert (reader.post(address).status_code, Approval.objects.count()) == (403, 0)
    assert ApiClient(user, Scope.ACT).post(address).json()["code"] == "approval-required"
    assert Operation.objects.count() == 1
