"""A start leaves out what is done already, and notices everything that has changed since the last one."""

import os
import subprocess
import sys
from io import StringIO

import pytest
from django.contrib.auth.models import Permission, User
from django.contrib.staticfiles.storage import staticfiles_storage
from django.core.management import call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from clustermgr.server.management.commands import run, serve
from clustermgr.server.management.commands.firststart import write_password
from clustermgr.server.start import database, static_files
from clustermgr.server.upgrades import stored_format
from tests.support.source_code import ROOT

MIGRATIONS = frozenset({("clusters", "0001_initial"), ("clusters", "0002_second")})
SLOW_TO_LOAD = set("apprise asyncssh chardet fido2 ninja pycdlib pydantic pypsrp requests spnego".split())
LOAD_THE_DEMO = """
import sys
from clustermgr.server.garbage_collection import collect_seldom
collect_seldom()
import django
django.setup()
import clustermgr.server.management.commands.run, clustermgr.asgi, clustermgr.urls, clustermgr.server.backend_table
print(*sys.modules)
"""


@pytest.mark.slow
def test_a_console_with_simulated_clusters_starts_without_the_slow_libraries(tmp_path):
    environment = os.environ | {"CLUSTERMGR_VAR_DIR": str(tmp_path), "DJANGO_SETTINGS_MODULE": "clustermgr.settings"}
    command = [sys.executable, "-c", LOAD_THE_DEMO]
    loaded = subprocess.check_output(command, cwd=ROOT, env=environment, text=True, timeout=300).split()
    assert "clustermgr.accounts.views.signin" in loaded
    assert not {*SLOW_TO_LOAD, "clustermgr.server.backend_table.real"}.intersection(loaded)


@pytest.fixture
def migrates(db, monkeypatch):
    """Return a function that says whether a start migrates. The database begins with all migrations."""
    recorder = MigrationRecorder(connection)
    if not recorder.has_table():  # the tests create their tables without migrations
        definition = connection.schema_editor().table_sql(recorder.Migration)
        connection.cursor().execute(definition[0])
    recorder.migration_qs.all().delete()  # the tests of backups leave theirs
    monkeypatch.setattr(stored_format, "own_migrations", lambda: MIGRATIONS)
    for app, name in MIGRATIONS:
        recorder.record_applied(app, name)

    def start():
        commands = []
        monkeypatch.setattr(database, "call_command", lambda name, **options: commands.append(name))
        database.migrate_if_needed()
        return commands == ["migrate"]

    return start


def test_a_database_that_is_up_to_date_is_not_migrated(migrates):
    assert not migrates()


def test_an_older_database_is_migrated_also_after_a_start_with_a_current_one(migrates):
    assert not migrates()
    MigrationRecorder(connection).record_unapplied(*max(MIGRATIONS))
    assert migrates()


def test_a_database_of_a_newer_version_is_left_to_migrate_which_refuses_it(migrates):
    MigrationRecorder(connection).record_applied("clusters", "9999_later")
    assert migrates()


def test_a_migration_that_was_interrupted_before_its_last_step_is_completed(migrates):
    Permission.objects.filter(codename="view_cluster").delete()
    assert migrates()


@pytest.fixture
def source(settings, tmp_path):
    """The only static file, which a start has collected."""
    file = tmp_path / "sources" / "page.css"
    file.parent.mkdir()
    file.write_text("p { color: red }")
    settings.VAR_DIR, settings.STATIC_ROOT, settings.STATICFILES_DIRS = tmp_path, tmp_path / "static", [file.parent]
    settings.STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
    settings.STORAGES = {"staticfiles": {"BACKEND": "whitenoise.storage.CompressedManifestStaticFilesStorage"}}
    static_files.collect_if_needed()
    return file


def served(name):
    with staticfiles_storage.open(staticfiles_storage.stored_name(name)) as file:
        return file.read().decode()


def test_unchanged_static_files_are_not_collected_again(source, monkeypatch):
    monkeypatch.setattr(static_files, "call_command", lambda *arguments, **options: pytest.fail("collected again"))
    static_files.collect_if_needed()
    assert served("page.css") == "p { color: red }"


def test_a_changed_static_file_is_collected_even_with_the_same_size_and_time(source):
    before = source.stat()
    source.write_text("p { color: tan }")
    os.utime(source, ns=(before.st_atime_ns, before.st_mtime_ns))
    static_files.collect_if_needed()
    assert served("page.css") == "p { color: tan }"


def test_a_renamed_static_file_is_known_only_by_its_new_name(source):
    source.rename(source.with_name("new.css"))
    static_files.collect_if_needed()
    assert staticfiles_storage.load_manifest()[0].keys() == {"new.css"}


@pytest.mark.parametrize("pattern", ["page.*.css", "staticfiles.json"])
def test_a_deleted_collected_file_returns(source, settings, pattern):
    [collected] = settings.STATIC_ROOT.glob(pattern)
    collected.unlink()
    static_files.collect_if_needed()
    assert collected.exists()


def test_a_failed_collection_is_tried_again_at_the_next_start(source):
    source.write_text("p { background: url(missing.png) }")
    for _start in range(2):
        with pytest.raises(Exception, match=r"missing\.png"):
            static_files.collect_if_needed()


@pytest.fixture
def administrator(db, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    write_password(tmp_path / "administrator-password", "generated")
    return User.objects.create_superuser("admin", password="generated")


def shows_password():
    call_command("firststart", stdout=(printed := StringIO()))
    return "password generated" in printed.getvalue()


@pytest.mark.parametrize("password", ["generated", "chosen by the user"])
def test_the_same_password_is_checked_only_once(administrator, monkeypatch, password):
    administrator.set_password(password)
    administrator.save()
    assert shows_password() == (password == "generated")
    monkeypatch.setattr(User, "check_password", lambda *arguments: pytest.fail("checked again"))
    assert shows_password() == (password == "generated")


def test_the_generated_password_is_no_longer_shown_after_a_change(administrator):
    assert shows_password()
    administrator.set_password("chosen by the user")
    administrator.save()
    assert not shows_password()


def test_a_damaged_note_is_ignored(administrator, tmp_path):
    assert shows_password()
    [note] = (tmp_path / "last-start").iterdir()
    note.write_bytes(note.read_bytes()[:-2] + b"\xff")
    assert shows_password()


def test_run_replaces_no_step_of_serve():
    replaced = vars(run.Command).keys() & vars(serve.Command).keys()
    assert {name for name in replaced if not name.startswith("__")} == {"help", "handle"}
