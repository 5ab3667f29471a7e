"""A restore that is interrupted at any point can be run again. The same tests run with PostgreSQL."""

import re
from contextlib import contextmanager
from pathlib import Path

import pytest
from django.contrib.auth.models import User
from django.core.management.base import CommandError
from django.db import connection
from django.utils import timezone

from clustermgr.server.backups import occupancy, postgresql, rules
from clustermgr.server.management.commands import restore
from clusters.access import token_lists, tokens
from clusters.models import AuditEntry
from tests.auditlog.stored import write
from tests.server.backups.test_backup import manage, no_old_connections, recorded_migrations
from tests.server.backups.test_restore_rules import lose_database

__all__ = ("no_old_connections", "recorded_migrations")
pytestmark = pytest.mark.django_db(transaction=True)

only_sqlite = pytest.mark.skipif(connection.vendor != "sqlite", reason="only the files of SQLite are renamed")
only_postgresql = pytest.mark.skipif(connection.vendor == "sqlite", reason="SQLite has no client programs")
FORMER = re.compile(r"The previous database is now (\S+)\. ")


@pytest.fixture
def backup(tmp_path):
    """A backup with two tokens. Afterwards, one of them was ended and an account was added."""
    now, owner = timezone.now(), User.objects.create_user("alice")
    leaked, _kept = (tokens.create(owner, name, ["read"], now)[0] for name in ("leaked", "kept"))
    write(1)
    manage("backup", tmp_path / "copy")
    tokens.end(leaked, now)
    User.objects.create_user("later")
    return tmp_path / "copy"


def valid_tokens():
    return sorted(token.name for token in token_lists.valid(timezone.now()))


@contextmanager
def interrupted(owner, name, when=lambda *arguments: True):
    original = getattr(owner, name)

    def interrupt(*arguments, **options):
        if when(*arguments):
            raise KeyboardInterrupt
        return original(*arguments, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(owner, name, interrupt)
        with pytest.raises(KeyboardInterrupt):
            yield


def is_database(path):
    return str(path) == str(connection.settings_dict["NAME"])


POINTS = [
    pytest.param((restore, "call_command"), id="before the upgrade"),
    pytest.param((rules, "apply"), id="before the rules"),
    pytest.param((Path, "rename", lambda old, new: is_database(old)), id="before both renames", marks=only_sqlite),
    pytest.param((Path, "rename", lambda old, new: is_database(new)), id="between the renames", marks=only_sqlite),
    pytest.param((postgresql, "restore"), id="after the copy", marks=only_postgresql),
]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("point", POINTS)
def test_the_next_restore_knows_the_database_before_the_interrupted_ones(backup, point):
    entries = set(AuditEntry.objects.values_list("key", flat=True))
    for each in (point, (restore, "call_command")):
        with interrupted(*each):
            manage("restore", backup)
    text = manage("restore", backup)
    assert valid_tokens() == ["kept"]
    assert AuditEntry.objects.exclude(key__in=entries).get().event == "backup-restored"
    manage("restore", *FORMER.findall(text))
    assert User.objects.filter(username="later").exists()


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("lost", ["database", "its copy"])
def test_an_interrupted_restore_confirms_no_access(backup, settings, lost):
    if lost == "database":
        lose_database()
    with interrupted(restore, "call_command"):
        manage("restore", backup, "--end-access")
    database = Path(connection.settings_dict["NAME"])
    for file in (*settings.VAR_DIR.glob("before-restore*"), *database.parent.glob(f"{database.name}.before-restore*")):
        file.unlink()
    with pytest.raises(CommandError, match="Add --end-access"):
        manage("restore", backup)
    assert not FORMER.search(manage("restore", backup, "--end-access"))
    assert valid_tokens() == []


@pytest.mark.slow
def test_no_console_starts_until_the_restore_is_finished(backup, monkeypatch):
    with interrupted(rules, "apply"):
        manage("restore", backup)
    with monkeypatch.context() as patch:
        patch.setattr(occupancy, "_lock", lambda kind: 0)  # a real lock would last as long as this process
        with pytest.raises(CommandError, match="restore has not finished"):
            occupancy.mark_in_use()
    manage("restore", backup)
    monkeypatch.setattr(occupancy, "_lock", lambda kind: 0)
    occupancy.mark_in_use()
