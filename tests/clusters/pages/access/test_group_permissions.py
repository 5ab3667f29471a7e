"""The members of a group have its permissions on clusters."""

import pytest
from django.contrib.auth.models import Group, User

from clusters.access import permissions
from clusters.ledger import notify
from clusters.models import Grant, GroupGrant
from clusters.operations import services


@pytest.fixture
def group(charlie):
    """A group of which Charlie is a member."""
    group = Group.objects.create(name="Night shift")
    User.objects.get(username="charlie").groups.add(group)
    return group


def test_a_member_may_do_what_the_group_may(charlie, cluster, group):
    assert charlie.get("/clusters/ams/").status_code == 404
    GroupGrant.objects.create(group=group, cluster=cluster, tier=Grant.Tier.READER)
    assert charlie.get("/clusters/ams/").status_code == 200
    audience = permissions.audience(User.objects.get(username="charlie"))
    assert (audience.may_read(cluster.pk), audience.may_operate(cluster.pk)) == (True, False)


def test_a_permission_without_a_cluster_is_also_for_future_clusters(group):
    GroupGrant.objects.create(group=group, tier=Grant.Tier.OPERATOR)
    later = services.add_cluster("later", "later", "simulator")
    assert permissions.audience(User.objects.get(username="charlie")).may_operate(later.pk)


def test_the_highest_permission_counts(alice, cluster, group):
    user = User.objects.get(username="alice")
    user.groups.add(group)
    GroupGrant.objects.create(group=group, tier=Grant.Tier.READER)
    found = permissions.audience(user)
    assert found.reads is None
    assert found.operates == {cluster.pk}


def test_others_do_not_get_the_permissions_of_the_group(bob, group):
    GroupGrant.objects.create(group=group, tier=Grant.Tier.OPERATOR)
    assert not permissions.audience(User.objects.get(username="bob")).operates


def test_open_pages_check_their_permissions_after_a_change(group, monkeypatch, django_capture_on_commit_callbacks):
    notifications = []

    async def clusters_changed():
        notifications.append("clusters")

    monkeypatch.setattr(notify, "clusters_changed", clusters_changed)
    with django_capture_on_commit_callbacks(execute=True):
        grant = GroupGrant.objects.create(group=group, tier=Grant.Tier.OPERATOR)
    with django_capture_on_commit_callbacks(execute=True):
        grant.delete()
    with django_capture_on_commit_callbacks(execute=True):
        User.objects.get(username="charlie").groups.clear()
    assert len(notifications) == 3


def test_a_superuser_gives_a_group_its_permissions_on_the_page_of_the_group(cluster, group, admin_client):
    inline = {"grants-TOTAL_FORMS": 1, "grants-INITIAL_FORMS": 0, "grants-0-cluster": cluster.pk, "grants-0-tier": 2}
    answer = admin_client.post(f"/admin/auth/group/{group.pk}/change/", {"name": group.name, **inline})
    assert answer.status_code == 302
    assert group.grants.get().cluster == cluster
