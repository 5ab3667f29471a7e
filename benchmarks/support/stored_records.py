"""Stores many events, incidents and users, for `bench_growth.py`."""

from datetime import datetime, timedelta
from itertools import batched
from pathlib import Path

from django.conf import settings
from django.contrib.auth.models import Group, User
from django.core.management import call_command
from django.utils import timezone

from clustermgr.walls.models import Wall
from clusters.access import tokens
from clusters.domain.incidents.incident import AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, say
from clusters.incidents.records import columns
from clusters.models import Cluster, Grant, GroupGrant, LogEntry
from clusters.models import Incident as StoredIncident

PERIOD = timedelta(hours=7)  # so recent that every page that counts records includes them
USERS_PER_GROUP = 10


def fill(events: int, incidents: int, users: int) -> None:
    """Add the administrator with a token in the file `token`, a wall, and the records of the first cluster."""
    call_command("firststart")
    cluster, now = Cluster.objects.earliest("pk"), timezone.now()
    _, token = tokens.create(User.objects.get(), "benchmark", ["read"], now)
    (Path(settings.VAR_DIR) / "token").write_text(token, encoding="ascii")
    Wall.objects.create(name="Wall", slug="wall")
    add_events(cluster, range(events), now)
    add_incidents(cluster, range(incidents), now)
    add_users(cluster, range(users))


def add_events(cluster: Cluster, numbers: range, now: datetime) -> None:
    """Add events, of which every tenth is an error."""
    LogEntry.objects.bulk_create(
        LogEntry(
            cluster=cluster, seq=0, at=_time(number, numbers, now), level=1 if number % 10 else 3, code=1641,
            subject_kind="role", subject=f"role{number % 100}", text=f"Event {number}", native_id=f"stored{number}",
        )
        for number in numbers
    )  # fmt: skip


def add_incidents(cluster: Cluster, numbers: range, now: datetime, is_open: bool = False) -> None:
    """Add failures of different nodes, each with one role."""
    rows = []
    for number in numbers:
        at, level = _time(number, numbers, now), IncidentLevel.CRITICAL
        ended = None if is_open else at + timedelta(minutes=1)
        roles = (AffectedRole(f"role{number}", f"ROLE-{number}", IncidentOutcome.RESTARTED, "", at, NOTHING),)
        subject, name, summary = Key("node", f"node{number}"), f"NODE-{number}", say("incident-node-down")
        incident = Incident(RuleCode.NODE_DOWN, subject, name, level, level, at, summary, roles, ended, ended)
        rows.append(StoredIncident(cluster=cluster, recorded_at=at, seq=0, **columns(incident, ended or at)))
    StoredIncident.objects.bulk_create(rows)


def add_users(cluster: Cluster, numbers: range) -> None:
    """Add readers of the cluster. Each is also in a group of operators."""
    users = User.objects.bulk_create(User(username=f"user{number:05}") for number in numbers)
    Grant.objects.bulk_create(Grant(user=user, cluster=cluster, tier=Grant.Tier.READER) for user in users)
    for members in batched(users, USERS_PER_GROUP, strict=False):
        group = Group.objects.create(name=f"Group of {members[0].username}")
        group.user_set.set(members)
        GroupGrant.objects.create(group=group, cluster=cluster, tier=Grant.Tier.OPERATOR)


def _time(number: int, numbers: range, now: datetime) -> datetime:
    return now - timedelta(minutes=10) - PERIOD * (1 - number / numbers.stop)
