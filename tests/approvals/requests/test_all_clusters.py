"""One level can apply to all clusters, also to those that are added later, but not to copies."""

import pytest
from django.contrib.auth.models import User

from clusters.models import Approval, ApprovalRule, AuditEntry, Operation
from clusters.models.cluster import COPY_SAMPLE
from clusters.operations import approvals, services
from tests.approvals.requests.conftest import PAGE, browser_of, decide, turn_off

ALL, OWN = f"{PAGE}levels/", f"{PAGE}levels/ams/"


@pytest.fixture
def rule():
    """No cluster has a level of its own."""


def add(slug, **options):
    return services.add_cluster(slug, slug, "simulator", options)


def test_present_and_new_clusters_need_approval_but_copies_do_not(root, alice, olga, cluster):
    assert root.post(ALL, {"level": "destroys"}).status_code == 302
    turn_off(alice)
    assert not Operation.objects.exists()
    assert "1 request waits for your approval" in olga.get("/clusters/ams/").text
    assert [approvals.level_of(one) for one in (add("new"), add("copy", sample=COPY_SAMPLE))] == ["destroys", "off"]
    shown = {line.slug: line.level for line in root.get(PAGE).context["requests"].levels}
    assert (shown["ams"], shown["new"]) == ("Actions that destroy",) * 2
    assert AuditEntry.objects.filter(event="setting-changed", details__after="destroys").count() == 1


def test_only_administrators_set_it_and_each_cluster_needs_two_people(root, alice, cluster):
    assert alice.post(ALL, {"level": "destroys"}).status_code == 403
    add("lonely")
    assert "at least two people who may operate lonely" in root.post(ALL, {"level": "destroys"}).text
    assert approvals.level_of(cluster) == "off"


def test_a_cluster_can_have_a_higher_level_but_no_lower_one(root, alice, cluster):
    root.post(ALL, {"level": "destroys"})
    assert "Change the setting for all clusters first" in root.post(OWN, {"level": "off"}).text
    root.post(OWN, {"level": "interrupts"})
    assert (approvals.level_of(cluster), Approval.objects.count()) == ("interrupts", 0)


def test_one_person_cannot_lower_the_level_of_a_cluster_through_that_of_all(root, alice, cluster):
    copy = add("copy", sample=COPY_SAMPLE)
    for level in ("interrupts", "destroys", "off"):
        root.post(ALL, {"level": level})
    assert [approvals.level_of(one) for one in (cluster, copy, add("new"))] == ["interrupts", "off", "off"]


def test_a_waiting_request_does_not_lower_a_cluster_below_all(root, cluster):
    second = browser_of(User.objects.create_superuser("second"))
    ApprovalRule.objects.create(cluster=cluster, level="destroys")
    root.post(OWN, {"level": "off"})
    root.post(ALL, {"level": "destroys"})
    assert decide(second, Approval.objects.get()).status_code == 422
