"""Adds a simulated cluster with approval to a running console, for the tests of browsers, clients and servers."""

from collections.abc import Iterator
from contextlib import contextmanager
from uuid import uuid4

from tests.support.console_process import Console

PASSWORD = "a password of hers"
ADD = """
from django.contrib.auth.models import User
from django.utils import timezone
from clusters.access import tokens
from clusters.api.powers import present_powers
from clusters.models import ApprovalRule, Grant
from clusters.operations.services import add_cluster
size = dict(sample="sized", profile="2022", nodes=3, machines=9, node_names="HV01,HV02,HV03", AutoBalancerMode="0")
cluster = add_cluster(slug, slug, "simulator", dict(size, began=timezone.now().isoformat()))
ApprovalRule.objects.create(cluster=cluster, level="interrupts")
for name in ("first", "second", "third"):
    user = User.objects.create_user(slug + "-" + name, password=password)
    Grant.objects.create(user=user, cluster=cluster, tier=2)
    print(tokens.create(user, "script", ["destroy"], timezone.now(), powers=present_powers())[1])
"""
REMOVE = """
from django.contrib.auth.models import User
from clusters.models import Approval, Cluster
from clusters.operations.services import remove_cluster
remove_cluster(Cluster.objects.get(slug=slug), is_approved=True)
Approval.objects.filter(cluster=None).delete()
User.objects.filter(username__startswith=slug).delete()
"""


@contextmanager
def cluster_with_approval(console: Console) -> Iterator[tuple[str, list[str]]]:
    """Yield its id, and a token for each of its three operators: `<id>-first`, `<id>-second` and `<id>-third`."""
    slug = f"approval{uuid4().hex[:4]}"
    values = f"slug, password = {slug!r}, {PASSWORD!r}"
    tokens = console.manage("shell", "--no-imports", "--command", values + ADD).split()
    try:
        yield slug, tokens
    finally:
        console.manage("shell", "--no-imports", "--command", values + REMOVE)
