"""Stores people with limited permissions, and the sample cluster with tags and moved machines."""

from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

from django.contrib.auth.models import Group, User
from django.test import Client
from django.utils import timezone

from clusters.domain.items import Role
from clusters.models import Cluster, LimitedPermission
from tests.clusters.pages.limits.oracle import Given
from tests.support import sample_cluster
from vms.domain.items import VirtualMachine

USE_WEB = Given("tag", "web", "use")
OPERATE_WEB = Given("tag", "web", "operate-machines")


def give(user, given):
    holder = {"user": user}
    if given.by_group:
        holder = {"group": Group.objects.create(name=uuid4().hex)}
        user.groups.add(holder["group"])
    return LimitedPermission.objects.create(
        **holder,
        cluster=None if given.cluster == "all" else Cluster.objects.get(slug=given.cluster),
        limit_kind=given.limit,
        limit_value=given.value,
        action_set=given.action_set,
        actions=list(given.actions),
        expires_at=timezone.now() + timedelta(hours=-1 if given.is_expired else 1),
    )


def user_with(*given):
    user = User.objects.create_user(uuid4().hex[:12])
    for permission in given:
        give(user, permission)
    return user


def browser_of(user):
    client = Client()
    client.force_login(user)
    return client


def store(cluster, tags, owners=None):
    """Store the sample cluster with these tags and nodes, both by machine."""
    owners = owners or {}
    changed = (
        replace(item, tags=tags.get(item.id, ()), owner=owners.get(item.id, item.owner))
        for item in sample_cluster.items()
        if isinstance(item, Role | VirtualMachine) and item.id in {*tags, *owners}
    )
    sample_cluster.store(cluster, instead=tuple(changed))
