"""What the console itself causes on Windows is no failure, and hides none."""

import pytest

from clusters.domain.items import Role
from clusters.domain.log import Cause
from clusters.domain.operations import Status
from clusters.models import Incident, Transition
from tests.clusters.incidents.operated_clusters import operated_windows

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

CLUSTER = """\
cluster name=LAB profile=2022 nodes=3 memory=64g witness=share
csv vol1 on=N1
vm web on=N2 csv=vol1 memory=2g
vm low on=N2 csv=vol1 memory=1g priority=low"""


@pytest.fixture
def windows(monkeypatch):
    with operated_windows(CLUSTER, monkeypatch) as cluster:
        yield cluster


def web(cluster):
    return next(role for role in cluster.state.all(Role) if role.name == "web")


def failed_roles():
    return [row.name for row in Incident.objects.filter(rule="role-failed")]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("pause_s", [1, 6, 25])
def test_the_roles_that_leave_a_stopping_node_do_not_fail_over_however_seldom_they_are_read(windows, pause_s):
    windows.pause_s = pause_s
    assert windows.carry_out("stop-node N2") == {Status.SUCCEEDED}
    windows.wait_an_hour()
    assert windows.alarms() == []
    assert not Transition.objects.filter(cause=Cause.FAILOVER, kind=Role.kind).exists()


def test_a_role_that_does_not_start_after_it_has_left_a_stopping_node_is_an_incident(windows):
    windows.outside("fail start-fails web.vm")
    windows.carry_out("stop-node N2")
    windows.wait_an_hour()
    assert failed_roles() == ["web"]


@pytest.mark.thorough
def test_a_machine_that_loses_its_node_during_the_live_migration_of_a_shutdown_is_an_incident(windows):
    windows.lose_notifications()
    operations = windows.request("shut-down-node N2")
    for seconds in (0, 1, 1):
        windows.observe(seconds)
    assert web(windows).status == "live-migrating"
    windows.outside("fail power N2")
    windows.finish(operations)
    windows.wait_an_hour()
    assert "web" in [role["name"] for row in Incident.objects.all() for role in row.roles]


def test_a_machine_stays_off_on_purpose_after_its_clone_but_a_failed_start_is_an_incident(windows):
    windows.carry_out("shut-down web")
    windows.wait_an_hour()
    assert windows.carry_out("clone-machine web clone_name=twin") == {Status.SUCCEEDED}
    windows.wait_an_hour()
    assert (web(windows).persistent_online, windows.alarms()) == (False, [])
    windows.outside("fail start-fails web.vm\nstart web")
    windows.wait_an_hour()
    assert failed_roles() == ["web"]
