"""A primary is not started while its replica has taken over."""

import pytest
from django.contrib.auth.models import User

from clustermgr.replication.services.old_primaries import start_refusal
from clusters.domain.commands import StartRole, StopRole
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.ledger import snapshots
from clusters.models import Cluster
from clusters.operations import services
from tests.rehearsals.pages.test_rehearsals import observe
from tests.replication.two_sites import in_state, primary, replica, site
from vms.domain.commands import ResumeMachine
from vms.domain.items import Power

pytestmark = pytest.mark.django_db
OFF = {"state": RoleState.OFFLINE, "persistent_online": False, "status": "off", "machine": {"power": Power.OFF}}


@pytest.fixture(autouse=True)
def failed_over(cluster, recovery):
    observe(cluster, site(primary("app", **OFF), primary("db", **OFF)))
    observe(recovery, site(replica("app"), replica("db", replication=in_state("failover-waits"))))


def refusal(cluster, role):
    return services.expected_refusal(cluster, StartRole(role), snapshots.current(cluster.pk).state).code


def test_only_the_old_primary_is_refused_until_the_failover_is_cancelled(cluster, recovery):
    with pytest.raises(services.Refused) as refused:
        services.request(cluster, StartRole("db"), User.objects.get(username="alice"))
    assert refused.value.message == say("replica-has-taken-over")
    assert refusal(cluster, "app") == refusal(recovery, "db") == ""
    observe(recovery, site(replica("db")))
    assert refusal(cluster, "db") == ""


@pytest.mark.parametrize("state", ["failing-over", "failover-waits", "failed-over"])
def test_a_primary_is_neither_started_nor_resumed_from_the_beginning_of_the_failover(cluster, recovery, state):
    observe(recovery, site(replica("db", replication=in_state(state))))
    seen = snapshots.current(cluster.pk).state
    codes = [start_refusal(cluster, command("db"), seen).code for command in (StartRole, ResumeMachine, StopRole)]
    assert codes == ["replica-has-taken-over", "replica-has-taken-over", ""]


def test_only_a_primary_with_the_same_guid_is_kept_off(cluster, recovery):
    failed_over = {"replication": in_state("failed-over")}
    observe(recovery, site(replica("db", **failed_over), replica("new", machine={"uuid": ""}, **failed_over)))
    for state in (site(replica("db")), site(primary("db", machine={"uuid": ""})), site(primary("db")[0])):
        assert not start_refusal(cluster, StartRole("db"), state)


@pytest.mark.parametrize("slug", ["ams", "gro"])
def test_copies_have_no_part_in_it(slug):
    Cluster.objects.filter(slug=slug).update(options={"sample": "copy"})
    assert Cluster.objects.get(slug=slug).is_copy
    assert refusal(Cluster.objects.get(slug="ams"), "db") == ""
