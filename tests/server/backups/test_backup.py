"""The commands `backup` and `restore`. The same tests run with PostgreSQL."""

import asyncio
import fcntl
import os
import re
import shutil
import sqlite3
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import timedelta
from io import StringIO
from pathlib import Path
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.core.management import call_command
from django.core.management.base import CommandError
from django.db import connection, connections
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone
from pytest_django.fixtures import Settings

from clustermgr.auditlog.services import sealing
from clustermgr.server.backups import occupancy, postgresql, sqlite
from clustermgr.walls.models import Screen, Wall
from clustermgr.walls.services import screens
from clusters.access import tokens
from clusters.ledger.database import threads as database_threads
from clusters.live import frames
from clusters.models import AuditChain, AuditEntry, Cluster, Ledger
from clusters.operations import services
from tests.auditlog.stored import write
from vms.models import KeptTags
from vms.services.tags.store import kept_tags

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def no_old_connections() -> Iterator[None]:
    """A restore replaces the file of the database, so later tests must not use connections to the old one."""
    yield
    renew_threads()


def renew_threads() -> None:
    database_threads._THREADS.shutdown()
    database_threads._THREADS = ThreadPoolExecutor(8, "controllers")
    frames._RENDERER.shutdown()
    frames._RENDERER = ThreadPoolExecutor(1, "frames")
    asyncio.run(sync_to_async(connections.close_all)())  # Django's own thread for queries of coroutines


@pytest.fixture(autouse=True)
def recorded_migrations(transactional_db: None, settings: Settings) -> None:
    """Record all migrations as applied, because a backup contains them. The test database is built without them."""
    settings.MIGRATION_MODULES = {}
    recorder = MigrationRecorder(connection)
    recorder.ensure_schema()
    recorder.migration_qs.all().delete()
    recorder.migration_qs.bulk_create(
        recorder.Migration(app=app, name=name) for app, name in MigrationLoader(None).disk_migrations
    )


def manage(*arguments: object) -> str:
    output = StringIO()
    call_command(*map(str, arguments), stdout=output)
    return output.getvalue()


@pytest.mark.slow
def test_a_restore_returns_the_kept_tags_of_each_cluster(tmp_path: Path) -> None:
    primary, replicas = (services.add_cluster(slug, slug, "pretend") for slug in ("hv", "dr"))
    KeptTags.objects.create(cluster=primary, uuid="a1", tags=["shop", "Zürich"])
    manage("backup", tmp_path / "copy")
    KeptTags.objects.update(tags=["later"])
    KeptTags.objects.create(cluster=replicas, uuid="a1", tags=["later"])
    manage("restore", tmp_path / "copy")
    assert (kept_tags(primary.pk, ""), kept_tags(replicas.pk, "")) == ({"a1": ("shop", "Zürich")}, {})


@pytest.mark.slow
def test_a_restore_returns_the_data_of_the_backup(tmp_path: Path) -> None:
    cluster = services.add_cluster("lab", "Lab", "pretend")
    before = Ledger.objects.get(cluster=cluster)
    manage("backup", tmp_path / "copy")
    cluster.delete()
    User.objects.create_user("later")
    assert "The backup is restored." in manage("restore", tmp_path / "copy")
    assert Cluster.objects.get().slug == "lab"
    assert not User.objects.exists()
    # Open pages compare the epoch, and reload when it is another one.
    assert Ledger.objects.get().epoch != before.epoch


@pytest.mark.slow
def test_both_commands_end_with_the_name_of_the_database(tmp_path: Path) -> None:
    for command in ("backup", "restore"):
        assert connection.settings_dict["NAME"] in manage(command, tmp_path / "copy").splitlines()[-1]


@pytest.mark.slow
def test_a_restore_keeps_the_newer_entries_of_the_audit_log(tmp_path: Path) -> None:
    write(2)
    User.objects.create_user("unsealed-in-the-backup")
    assert "audit-keys, which proves the seals" in manage("backup", tmp_path / "copy")
    write(2)
    User.objects.create_user("later")
    seal, keys = str(sealing.chain()), set(AuditEntry.objects.values_list("key", flat=True))
    assert "keeps its newer entries" in manage("restore", tmp_path / "copy")
    assert AuditEntry.objects.exclude(key__in=keys).get().event == "backup-restored"
    sealing.seal_all(timezone.now())
    assert "Sealed entries: 8." in manage("checkaudit", "--seal", seal)


@pytest.mark.slow
def test_a_restore_over_another_audit_log_names_its_last_seal(tmp_path: Path) -> None:
    write(2)
    manage("backup", tmp_path / "copy")
    AuditEntry.objects.all().delete()
    AuditChain.objects.all().delete()
    write(3)
    seal = str(sealing.chain())
    assert "The audit log is that of the backup." in manage("restore", tmp_path / "copy")
    assert AuditEntry.objects.latest("pk").details["previous_seal"] == seal
    assert "Sealed entries: 2." in manage("checkaudit")


@pytest.mark.slow
def test_a_backup_is_private_and_holds_no_sessions(tmp_path: Path) -> None:
    expires_at = timezone.now() + timedelta(hours=1)
    Session.objects.create(session_key="key-of-alice", session_data="x", expire_date=expires_at)
    manage("backup", tmp_path / "copy")
    assert (tmp_path / "copy").stat().st_mode & 0o777 == 0o600
    assert b"key-of-alice" not in (tmp_path / "copy").read_bytes()
    Session.objects.create(session_key="key-of-bob", session_data="x", expire_date=expires_at)
    manage("restore", tmp_path / "copy")
    # Users who are signed in during the restore stay signed in.
    assert Session.objects.count() == 2


@pytest.mark.slow
def test_a_restore_does_not_return_the_access_of_revoked_screens(tmp_path: Path) -> None:
    User.objects.create_user("admin")
    now, wall = timezone.now(), Wall.objects.create(name="Room", slug="room")
    times = {"paired_at": now, "seen_at": now, "access_until": now + timedelta(days=90)}
    revoked, kept = (Screen.objects.create(wall=wall, name=name, key_digest=name, **times) for name in ("sold", "kept"))
    manage("backup", tmp_path / "copy")
    screens.revoke(revoked, now)
    assert "Screens with access to status walls: 1." in manage("restore", tmp_path / "copy")
    assert list(Screen.objects.filter(revoked_at=None)) == [kept]


@pytest.mark.slow
def test_a_restore_keeps_valid_tokens_and_revives_no_ended_one(tmp_path: Path) -> None:
    now, owner = timezone.now(), User.objects.create_user("alice")
    (leaked, leaked_text), (kept, text) = (tokens.create(owner, name, ["read"], now) for name in ("leaked", "kept"))
    manage("backup", tmp_path / "copy")
    assert text[-64:].encode() not in (tmp_path / "copy").read_bytes()
    tokens.end(leaked, now)
    assert "Valid tokens for the API: 1." in manage("restore", tmp_path / "copy")
    assert tokens.check(text, "192.0.2.1", now) == kept
    with pytest.raises(tokens.InvalidToken, match="token-ended"):
        tokens.check(leaked_text, "192.0.2.1", now)


@pytest.mark.thorough
def test_a_second_restore_keeps_the_original_database(tmp_path: Path) -> None:
    User.objects.create_user("in-both-backups")
    manage("backup", tmp_path / "wrong")
    manage("backup", tmp_path / "right")
    User.objects.create_user("only-in-the-original")
    first, second = manage("restore", tmp_path / "wrong"), manage("restore", tmp_path / "right")
    original, wrong = (Path(re.findall(r"The previous database is now (\S+)\. ", text)[0]) for text in (first, second))
    assert original != wrong
    manage("restore", original)
    assert User.objects.filter(username="only-in-the-original").exists()


@pytest.mark.skipif(connection.vendor != "postgresql", reason="the file of SQLite is only renamed")
def test_a_database_that_cannot_be_saved_is_replaced_only_on_request(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    manage("backup", tmp_path / "copy")
    User.objects.create_user("later")
    (tmp_path / "pg_dump").write_text("#!/bin/sh\necho server version mismatch >&2; exit 1")
    (tmp_path / "pg_dump").chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    with pytest.raises(CommandError, match=r"^Nothing was changed.*version mismatch\. Add --discard-present"):
        manage("restore", tmp_path / "copy")
    assert User.objects.exists()
    assert "previous database" not in manage("restore", tmp_path / "copy", "--discard-present")
    assert not User.objects.exists()


@pytest.mark.slow
@pytest.mark.skipif(connection.vendor != "sqlite", reason="only the files of SQLite can be missing")
def test_a_restore_into_an_empty_folder_names_no_previous_database(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    manage("backup", tmp_path / "copy")
    connection.close()
    monkeypatch.setitem(connection.settings_dict, "NAME", str(tmp_path / "new" / "console.sqlite3"))
    (tmp_path / "new").mkdir()
    text = manage("restore", tmp_path / "copy")
    connection.close()
    assert "The backup is restored." in text
    assert "previous" not in text


@pytest.mark.skipif(connection.vendor != "postgresql", reason="SQLite has no client programs")
def test_a_backup_by_newer_client_programs_can_be_restored(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Those from version 17 on write a setting that older servers do not know."""
    run = postgresql._run

    def run_newer(database: Mapping[str, Any], program: str, options: Sequence[str]) -> str:
        output = run(database, program, options)
        if program == "pg_restore" and (file := next((option for option in options if "restore.sql" in option), "")):
            script = Path(file.partition("=")[2])
            text = script.read_text(encoding="utf-8")
            line = "SET idle_in_transaction_session_timeout = 0;\n"
            assert line in text
            newer = text.replace(line, f"{line}SET transaction_timeout = 0;\n", 1)
            script.write_text(newer, encoding="utf-8")
        return output

    User.objects.create_user("alice")
    manage("backup", tmp_path / "copy")
    monkeypatch.setattr(postgresql, "_run", run_newer)
    assert "The backup is restored." in manage("restore", tmp_path / "copy")
    assert User.objects.get().username == "alice"


@pytest.mark.slow
def test_the_backup_says_that_the_credential_keys_are_a_separate_file(tmp_path: Path, settings: Settings) -> None:
    settings.CREDENTIAL_KEYS_FILE = tmp_path / "credential-keys"
    assert "decrypts" not in manage("backup", tmp_path / "one")
    settings.CREDENTIAL_KEYS_FILE.touch()
    assert f"Not included: {settings.CREDENTIAL_KEYS_FILE}, which decrypts stored SSH keys" in manage(
        "backup", tmp_path / "two"
    )


def test_a_backup_does_not_overwrite_a_file(tmp_path: Path) -> None:
    (tmp_path / "copy").write_text("something else", encoding="utf-8")
    with pytest.raises(CommandError, match=r"already exists\. Choose another name"):
        manage("backup", tmp_path / "copy")
    assert [path.name for path in tmp_path.iterdir()] == ["copy"]


def test_a_file_that_is_no_backup_is_refused(tmp_path: Path) -> None:
    (tmp_path / "letter").write_text("Dear all", encoding="utf-8")
    with pytest.raises(CommandError, match=r"is not a backup|does not appear to be a valid archive"):
        manage("restore", tmp_path / "letter")
    with pytest.raises(CommandError, match="does not exist"):
        manage("restore", tmp_path / "nothing")


@pytest.mark.slow
def test_a_backup_of_a_newer_version_is_refused(tmp_path: Path) -> None:
    with connection.cursor() as cursor:
        cursor.execute(
            "INSERT INTO django_migrations (app, name, applied) VALUES ('clusters', '9999_later', '2030-01-01')"
        )
        manage("backup", tmp_path / "copy")
        cursor.execute("DELETE FROM django_migrations WHERE name = '9999_later'")
    with pytest.raises(
        CommandError, match=r"newer version of the console \(unknown migrations: clusters\.9999_later\)"
    ):
        manage("restore", tmp_path / "copy")


@pytest.mark.slow
@pytest.mark.skipif(connection.vendor != "sqlite", reason="only for SQLite; tests/servers does this with PostgreSQL")
def test_a_restore_is_refused_while_the_console_runs(tmp_path: Path) -> None:
    manage("backup", tmp_path / "copy")
    running = occupancy._lock(fcntl.LOCK_SH)
    assert running is not None
    with os.fdopen(running), pytest.raises(CommandError, match="A console is running on this database"):
        manage("restore", tmp_path / "copy")
    with occupancy.exclusive_use(), pytest.raises(CommandError, match="A backup is being restored"):
        occupancy.mark_in_use()


@pytest.mark.slow
def test_the_write_ahead_log_of_a_killed_console_is_not_applied_to_the_restored_database(tmp_path: Path) -> None:
    database = tmp_path / "console.sqlite3"
    with closing(sqlite3.connect(tmp_path / "running")) as running:
        running.executescript("PRAGMA journal_mode=WAL; CREATE TABLE django_session (a); CREATE TABLE kept (a);")
        running.execute("INSERT INTO kept VALUES ('at the backup')")
        running.commit()
        sqlite.save(tmp_path / "running", tmp_path / "backup")
        running.executemany("INSERT INTO kept VALUES (?)", [(f"later {number}",) for number in range(9000)])
        running.commit()
        # A killed console leaves the database and a log that was not written back to it.
        for part in ("", "-wal"):
            shutil.copyfile(tmp_path / f"running{part}", tmp_path / f"console.sqlite3{part}")
    previous = sqlite.restore(tmp_path / "backup", database)
    assert previous is not None
    assert _kept(database) == 1
    assert _kept(previous) == 9001, "the previous database is complete, with its log"
    sqlite.restore(previous, database)  # a restore can be undone by another one
    assert _kept(database) == 9001


def test_a_damaged_database_is_refused(tmp_path: Path) -> None:
    with closing(sqlite3.connect(tmp_path / "damaged")) as database:
        database.executescript("CREATE TABLE django_session (a); CREATE TABLE kept (a UNIQUE);")
        database.executemany("INSERT INTO kept VALUES (?)", [(f"{number:0400}",) for number in range(900)])
        database.commit()
    body = (tmp_path / "damaged").read_bytes()
    (tmp_path / "damaged").write_bytes(body[: len(body) // 2] + bytes(9000) + body[len(body) // 2 + 9000 :])
    with pytest.raises(CommandError, match=r"is damaged|malformed"):
        sqlite.save(tmp_path / "damaged", tmp_path / "copy")
    assert not (tmp_path / "copy").exists()


def _kept(database: Path) -> int:
    with closing(sqlite3.connect(database)) as opened:
        assert opened.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
        return int(opened.execute("SELECT count(*) FROM kept").fetchone()[0])
