"""On a simulated cluster, a machine is deleted in the console, and another one gets its name."""

import csv
from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.auth.models import User

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import parse
from clusters.access import permissions
from clusters.domain.actions.definition import Tier
from clusters.domain.keys import Key
from clusters.models import AuditEntry, EndedRole, Grant, Incident, LimitedPermission, Operation, Transition
from clusters.operations import undoing
from clusters.presenters.details.why import transitions
from tests.history.observed_cluster import ObservedCluster, texts
from tests.support.responses import text

pytestmark = pytest.mark.django_db(transaction=True)

SETUP = """
cluster profile=2022 nodes=2 witness=share
csv vol1 on=N1
vm test on=N2 memory=2g state=off
"""


@pytest.fixture
def run(monkeypatch):
    engine = runner.set_up(runner.Progress(VIRTUAL_MACHINES, VOCABULARY), parse(SETUP).blocks[0].lines)
    return ObservedCluster(engine, monkeypatch)


def carry_out(run, *lines):
    for line in lines:
        run.request(line)
        for _ in range(2):
            run.advance(20)
    assert set(Operation.objects.values_list("status", flat=True)) == {"succeeded"}


def compared(run, since):
    response = run.client.get(f"{run.path}compare.csv", {"from": since.isoformat()})
    rows = list(csv.reader(text(response).splitlines()))[1:]
    return [(*row[:5], row[7]) for row in rows]


def test_the_permission_for_a_machine_ends_with_it(run):
    anna = User.objects.create_user("anna")
    Grant.objects.create(user=anna, cluster=run.cluster, tier=Grant.Tier.READER)
    limit = {"limit_kind": "machine", "limit_value": "test", "action_set": "use"}
    LimitedPermission.objects.create(user=anna, cluster=run.cluster, **limit)
    assert not permissions.action_refusal(
        permissions.audience(anna), run.cluster, "shut-down", run.engine.facts, Key("role", "test")
    )
    carry_out(run, "delete test")
    assert not LimitedPermission.objects.exists()
    assert AuditEntry.objects.filter(event="rights-changed", details__change="removed").count() == 1
    carry_out(run, "create test size=80g")
    assert permissions.audience(anna).rights(run.cluster.pk) is Tier.READER


@pytest.mark.slow
@pytest.mark.parametrize("before_upgrade", [False, True])
def test_compare_shows_one_machine_removed_and_one_added(run, before_upgrade):
    since = run.at
    carry_out(run, "delete test", "create test size=80g")
    if before_upgrade:
        EndedRole.objects.all().delete()
        import_module("clusters.migrations.0064_roles_deleted_earlier").record_deletions(apps, None)
    assert compared(run, since) == [
        ("Added and removed", "test", "Virtual Machine", "Existed", "Removed", "admin-lab"),
        ("Added and removed", "test", "Virtual Machine", "–", "Added", "admin-lab"),
    ]


@pytest.mark.slow
def test_each_machine_has_its_own_history(run):
    carry_out(run, "move test to=N1")
    before = run.at
    assert transitions(run.cluster, "role", "test").count() == 1
    carry_out(run, "delete test", "create test size=80g")
    assert not transitions(run.cluster, "role", "test").filter(before="N2", after="N1").exists()
    assert "13003" not in texts(run.page("roles/test?tab=events"), ("main",))
    assert "13002" in texts(run.page("roles/test?tab=events"), ("main",))
    earlier = texts(run.page("roles/test?tab=around", before), ("main",))
    assert "Removed" in earlier
    assert "Added" not in earlier
    assert not undoing.find_latest(Operation.objects.exclude(action="create-vm"))


@pytest.mark.slow
def test_a_failure_of_the_new_machine_does_not_open_the_incident_of_the_old_one(run):
    for _ in range(2):
        carry_out(run, "change-outside test memory=4g", "delete test", "create test size=80g")
    assert [row.times for row in Incident.objects.filter(kind="role", key="test")] == [1, 1]


@pytest.mark.slow
@pytest.mark.parametrize("is_stored_wrongly", [False, True])
def test_a_setting_of_a_machine_that_is_off_has_its_author(run, is_stored_wrongly):
    since = run.at
    carry_out(run, "set role test priority=high")
    assert list(Transition.objects.filter(what="priority").values_list("cause", flat=True)) == ["user"]
    if is_stored_wrongly:  # as released versions did
        Transition.objects.filter(what="priority").update(cause="outside", operation=None)
    assert compared(run, since) == [("Settings", "test", "Priority", "Medium", "High", "admin-lab")]
    around = " ".join(texts(run.page("roles/test?tab=around", since + timedelta(seconds=30)), ("main",)))
    assert "admin-lab" in around
    assert "Outside this console" not in around
