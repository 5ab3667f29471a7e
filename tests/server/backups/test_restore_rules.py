"""After a restore, no work continues by itself and nothing final comes back. The same tests run with PostgreSQL."""

import asyncio
import sqlite3
from collections import Counter
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest
from allauth.mfa.models import Authenticator
from django.apps import apps
from django.core.management.base import CommandError
from django.db import connection
from django.utils import timezone

from clustermgr.accounts.models import OpenIdLinkRequest, OpenIdProvider
from clustermgr.accounts.services.factors import recovery
from clustermgr.alerts.models import AlertAddress, AlertMessage, Silence
from clustermgr.alerts.services import outbox
from clustermgr.connections.models import SelfTestRun
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.validation.failover import DiskFailover, FailoverMove
from clustermgr.maintenance.domain.validation.run import Validation
from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clustermgr.maintenance.services import patching, validation
from clustermgr.server.backups import postgresql, rules
from clustermgr.walls.models import PairingCode, Screen, Wall
from clustermgr.walls.services import screens
from clusters.access import token_lists, tokens
from clusters.domain.commands import MoveRole
from clusters.domain.operations import Status
from clusters.domain.requests.approvals import Outcome
from clusters.ledger import retentions
from clusters.models import Approval, AuditEntry, Blob, Claim, Operation, Retention
from clusters.operations import approvals, services
from tests.auditlog.stored import write
from tests.clusters.operations.test_controller import ControlledCluster
from tests.server.backups.test_backup import manage, no_old_connections, recorded_migrations, renew_threads
from vms.models import ScreenTicket

__all__ = ("no_old_connections", "recorded_migrations")
pytestmark = pytest.mark.django_db(transaction=True)

HOUR = timedelta(hours=1)


def test_every_table_has_one_rule_for_a_restore():
    kept = [f"{group.app}.{name}" for group in rules.KEPT for name in group.names.split()]
    tables = [model._meta.label for model in apps.get_models(include_auto_created=True) if not model._meta.proxy]
    assert Counter([*rules.CHANGED, *rules.DELETED, *kept]) == Counter(tables), "see clustermgr/server/backups/rules.py"


def lose_database():
    if connection.vendor == "sqlite":
        connection.close()
        for part in ("", "-wal", "-shm"):
            Path(f"{connection.settings_dict['NAME']}{part}").unlink(missing_ok=True)
    else:
        with connection.cursor() as cursor:
            cursor.execute(postgresql._DROP_TABLES)


def has_database():
    if connection.vendor == "sqlite":
        return Path(connection.settings_dict["NAME"]).exists()
    return bool(connection.introspection.table_names())


@pytest.fixture
def controlled(cluster, alice, monkeypatch):
    controlled = ControlledCluster(cluster, alice)
    monkeypatch.setattr(timezone, "now", controlled.clock)
    asyncio.run(controlled.steps(1))
    return controlled


def open_work(controlled):
    """Store one of everything that is planned, queued or waiting."""
    cluster, user, now = controlled.cluster, controlled.user, controlled.now
    sent = services.request(cluster, MoveRole("web01", "n3"), user)
    asyncio.run(controlled.steps(1))
    Blob.objects.create(cluster=cluster, name=f"journal/{sent.pk}", at=now, body=b"{}")
    services.request(cluster, MoveRole("web02", "n3"), user)
    patching.start(cluster, Run((NodeWork("n1"),), controlled.engine.at, restarts=True), user, "", now)
    moves = DiskFailover("disk", "Disk", (FailoverMove("n2", "N2"),))
    validation.RUNS.start(cluster, Validation(failover=moves), user, "", now)
    approvals.store(cluster, user, approvals.removal(cluster), "")
    address = AlertAddress.objects.create(name="Desk", service="webhook", ciphertext=b"", created_at=now)
    for held in (False, True):
        AlertMessage.objects.create(address=address, place=None, level=2, created_at=now, due_at=now, held=held)
    Silence.objects.create(cluster=cluster, begins_at=now, ends_at=now + HOUR)
    SelfTestRun.objects.create(cluster=cluster, requested_at=now)
    PairingCode.objects.create(code="ABCDEF", key_digest="new", created_at=now)
    ScreenTicket.objects.create(digest="ticket", cluster=cluster, role="web01", user=user, valid_until=now + HOUR)
    provider = OpenIdProvider.objects.create(name="Company")
    OpenIdLinkRequest.objects.create(provider=provider, subject="s", is_email_verified=True, requested_at=now)


@pytest.mark.slow
@pytest.mark.parametrize("is_lost", [False, True], ids=["over the database", "database is gone"])
def test_no_work_of_the_backup_continues(controlled, tmp_path, is_lost):
    open_work(controlled)
    manage("backup", tmp_path / "copy")
    controlled.engine.works.clear()
    if is_lost:
        lose_database()
    text = manage("restore", tmp_path / "copy", "--keep-access")
    renew_threads()
    controlled.controller = controlled.new_controller()
    for _ in range(2):
        asyncio.run(controlled.steps(1))
        patching.step(PatchingRun.objects.get())
    assert len(controlled.engine.received) == 1
    assert [operation.status for operation in Operation.objects.all()] == [Status.UNKNOWN] * 2
    assert ValidationRun.objects.get().ended_at
    assert Approval.objects.get().outcome == Outcome.EXPIRED
    assert [message.given_up and not message.held for message in outbox.undelivered()] == [True, True]
    for model in (Claim, Blob, SelfTestRun, PairingCode, ScreenTicket, OpenIdLinkRequest):
        assert not model.objects.exists(), model
    assert Silence.objects.exists()
    for words in ("lab: the operation move-role web02", "lab: patching run", "lab: validation run", "Requests for"):
        assert words in text
    patching.decide(PatchingRun.objects.get(), "resume", "", controlled.user, controlled.engine.at)
    assert not patching.run_of(PatchingRun.objects.get()).paused


@pytest.mark.slow
def test_what_was_called_off_after_the_backup_stays_so(controlled, tmp_path):
    open_work(controlled)
    manage("backup", tmp_path / "copy")
    patching.decide(PatchingRun.objects.get(), "stop", "", controlled.user, controlled.engine.at)
    Approval.objects.update(outcome=Outcome.REJECTED, decided_by_name="bob", decided_at=controlled.now, answer="No")
    Silence.objects.all().delete()
    for _ in range(2):
        assert "patching run" not in manage("restore", tmp_path / "copy")
        row = PatchingRun.objects.get()
        assert (bool(row.ended_at), patching.run_of(row).decisions[0].decision) == (True, "stop")
        assert Approval.objects.values_list("outcome", "decided_by_name", "answer").get() == ("rejected", "bob", "No")
        assert not Silence.objects.filter(ends_at__gt=timezone.now()).exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("is_lost", "options", "working"),
    [
        (False, (), ["kept"]),
        (False, ("--keep-access",), ["kept"]),
        (False, ("--end-access",), []),
        (True, ("--keep-access",), ["deleted", "ended", "kept"]),
        (True, ("--end-access",), []),
    ],
)
def test_ended_access_stays_ended_or_the_administrator_decides(alice, tmp_path, is_lost, options, working):
    now, wall, names = timezone.now(), Wall.objects.create(name="Room", slug="room"), ("deleted", "ended", "kept")
    times = {"paired_at": now, "seen_at": now, "access_until": now + HOUR}
    paired = [Screen.objects.create(wall=wall, name=name, key_digest=name, **times) for name in names]
    created = [tokens.create(alice, name, ["read"], now)[0] for name in names]
    codes = dict(zip(names, recovery.create(alice), strict=False))
    manage("backup", tmp_path / "copy")
    paired[0].delete()
    created[0].delete()
    screens.revoke(paired[1], now)
    tokens.end(created[1], now)
    assert all(recovery.use(alice, codes[name], now) for name in names[:2])
    if is_lost:
        lose_database()
        with pytest.raises(CommandError, match=r"\(tokens: 3, wall displays: 3, recovery codes: \d+\).*--end-access"):
            manage("restore", tmp_path / "copy")
        assert not has_database()
    manage("restore", tmp_path / "copy", *options)
    assert sorted(token.name for token in token_lists.valid(now)) == working
    assert [screen.name for screen in Screen.objects.filter(revoked_at=None)] == working
    assert [name for name in names if recovery.use(alice, codes[name], now)] == working


@pytest.mark.thorough
def test_the_screens_of_a_backup_keep_their_access_on_a_new_installation(alice, tmp_path):
    now, wall = timezone.now(), Wall.objects.create(name="Room", slug="room")
    Screen.objects.create(wall=wall, name="a", key_digest="a", paired_at=now, seen_at=now, access_until=now + HOUR)
    manage("backup", tmp_path / "copy")
    wall.delete()
    type(alice).objects.update(date_joined=now)  # other accounts with the same numbers
    with pytest.raises(CommandError, match=r"\(wall displays: 1\)"):
        manage("restore", tmp_path / "copy")
    assert not Screen.objects.exists()
    manage("restore", tmp_path / "copy", "--keep-access")
    assert Screen.objects.get().revoked_at is None


def test_a_database_that_is_older_than_the_backup_confirms_no_access(alice, tmp_path):
    tokens.create(alice, "script", ["read"], timezone.now())
    write(2)
    manage("backup", tmp_path / "copy")
    AuditEntry.objects.all().delete()
    with pytest.raises(CommandError, match=r"\(tokens: 1\)"):
        manage("restore", tmp_path / "copy")


@pytest.mark.slow
def test_access_that_had_ended_in_the_backup_needs_no_decision(alice, cluster, tmp_path):
    now = timezone.now()
    tokens.end(tokens.create(alice, "ended\ttoken\u2028", ["read"], now)[0], now)
    Silence.objects.create(cluster=cluster, begins_at=now - HOUR, ends_at=now)
    times = {"paired_at": now, "seen_at": now, "access_until": now + HOUR, "revoked_at": now}
    Screen.objects.create(wall=Wall.objects.create(name="Room", slug="room"), name="a", key_digest="a", **times)
    Authenticator.objects.create(user=alice, type=Authenticator.Type.TOTP, data={"secret": "of an app"})
    manage("backup", tmp_path / "copy")
    lose_database()
    assert "The backup is restored." in manage("restore", tmp_path / "copy")


@pytest.mark.slow
def test_a_backup_of_sqlite_is_refused_by_postgresql_with_the_way_to_move(tmp_path):
    with closing(sqlite3.connect(tmp_path / "copy")) as database:
        database.execute("CREATE TABLE django_migrations (app, name)")
    with pytest.raises(CommandError, match=r'"Move from SQLite to PostgreSQL" in docs/run/processes\.md'):
        postgresql.migrations(tmp_path / "copy")


@pytest.mark.slow
def test_a_restore_shortens_no_retention(alice, tmp_path):
    Retention.objects.create(name="HISTORY_DAYS", days=3650)
    manage("backup", tmp_path / "copy")
    Retention.objects.update(days=100)
    Retention.objects.create(name="AUDIT_DAYS", days=2000)
    manage("restore", tmp_path / "copy")
    assert (retentions.history_days(), retentions.audit_days()) == (3650, 2000)
