"""Commands that need an installation say so if CLUSTERMGR_VAR_DIR is mistyped, and create nothing."""

import sqlite3
from contextlib import closing

import pytest
from django.core.management import get_commands

from clustermgr.server.configuration.environment import SettingError
from clustermgr.server.installation import NEED_DATABASE, NEED_DATABASE_AND_KEYS, require_installation
from tests.server.test_settings import manage
from tests.support.source_code import PRODUCT

WORK_WITHOUT = {"installnovnc", "makemessages", "migrate", "restore", "run", "scenario", "writeendpoint"}


@pytest.fixture
def folder(tmp_path, monkeypatch):
    for name in ("DATABASE_URL", "CLUSTERMGR_SECRET_KEY", "CLUSTERMGR_AUDIT_KEYS"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("CLUSTERMGR_VAR_DIR", str(tmp_path))
    return tmp_path


def is_refused(*arguments):
    try:
        require_installation(arguments)
    except SettingError as error:
        return "contains no installation" in str(error)
    return False


@pytest.mark.slow_variants
@pytest.mark.parametrize("command", [("checkaudit",), ("backup", "copy")])
def test_a_mistyped_folder_is_named_and_not_created(folder, command):
    (line,) = manage(folder / "vra", *command).splitlines()
    assert f"CLUSTERMGR_VAR_DIR: {folder}/vra contains no installation" in line
    assert not list(folder.iterdir())


@pytest.mark.slow
def test_a_refused_restore_leaves_no_database(folder):
    assert "does not exist" in manage(folder, "restore", str(folder / "copy"))
    assert not (folder / "console.sqlite3").exists()


def test_every_command_says_whether_it_needs_an_installation(folder):
    own = {name for name, app in get_commands().items() if app.startswith(PRODUCT)}
    assert {name for name in own if not is_refused(name)} == WORK_WITHOUT
    assert get_commands().keys() >= NEED_DATABASE | NEED_DATABASE_AND_KEYS


def test_help_needs_no_installation(folder):
    assert not is_refused("backup", "--help")
    assert not is_refused()


def test_a_database_without_tables_is_no_installation(folder):
    with closing(sqlite3.connect(folder / "console.sqlite3")) as database:
        database.execute("PRAGMA journal_mode=WAL")
        assert is_refused("checkaudit")
        database.execute("CREATE TABLE django_migrations (name)")
        assert not is_refused("checkaudit")


@pytest.mark.parametrize("keys", ["file", "variable"])
def test_with_a_database_server_no_command_signs_with_new_keys(folder, monkeypatch, keys):
    monkeypatch.setenv("DATABASE_URL", "postgres:///console")
    assert (is_refused("createtoken"), is_refused("serve"), is_refused("backup")) == (True, False, False)
    if keys == "file":
        (folder / "secret-key").write_text("key")
    else:
        monkeypatch.setenv("CLUSTERMGR_SECRET_KEY", "key")
    assert not is_refused("createtoken")
