"""Finding and filtering the lines of the page Replication."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.replication.services.survey import survey_for
from clusters.domain.values.replication import ReplicationMode
from clusters.models import Grant, Source
from clusters.operations import services
from tests.rehearsals.pages.test_rehearsals import observe
from tests.replication.two_sites import WORKING, primary, replica, site
from vms.models import LastFailoverTest

pytestmark = pytest.mark.usefixtures("recovery")


def survey(user="alice"):
    return survey_for(User.objects.get(username=user))


def names(lines):
    return [line.pair.name for line in lines]


def test_lines_are_found_by_cluster_name_and_server(recovery):
    observe(recovery, site(replica("app", replication=replace(WORKING, replica_server="FAR")), replica("db")))
    found = survey()
    assert names(found.matching("", "gro")) == names(found.matching("", "")) == ["app", "db"]
    assert names(found.matching("far", "")) == names(found.matching("APP", "ams")) == ["app"]
    assert found.matching("", "other") == []
    assert (found.find("gro:db").pair.name, found.find("gro:web")) == ("db", None)


def test_machines_without_a_replica_are_found_likewise():
    found = survey()
    assert [cluster.slug for cluster, _role in found.unreplicated("", "")] == ["ams", "gro"]
    assert [cluster.slug for cluster, _role in found.unreplicated("web hv-gro", "")] == ["gro"]


def test_a_primary_leads_to_its_first_replica(recovery):
    third = services.add_cluster("aaa", "hv-aaa", "simulator")
    Grant.objects.create(user=User.objects.get(username="alice"), cluster=third, tier=Grant.Tier.READER)
    observe(third, site(replica("db", replication_mode=ReplicationMode.EXTENDED_REPLICA)))
    assert survey().find("ams:db").pair.replica.cluster == "gro"


def test_a_replica_that_would_not_start_comes_first_with_its_last_test(cluster, recovery):
    observe(cluster, site(primary("app"), primary("db")))
    observe(recovery, site(replica("app"), replica("db", 99)))
    test = LastFailoverTest.objects.create(cluster=recovery, role="db", ended_at=timezone.now(), result="failed")
    assert [(line.pair.name, line.last_test) for line in survey().lines] == [("db", test), ("app", None)]


@pytest.mark.parametrize(("user", "code"), [("alice", "replica-cluster-outdated"), ("bob", "replica-not-seen")])
def test_a_lost_or_hidden_replica_cluster_gives_no_yes(recovery, bob, user, code):
    Source.objects.filter(cluster=recovery).update(failing_since=timezone.now())
    assert {line.start.verdict.missing[0].message.code for line in survey(user).lines} == {code}
