"""A folder remembers the database of its console, so that no command works on the one that a move has left behind."""

import sqlite3
from contextlib import closing

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.db import OperationalError

from clustermgr.server import database_in_use
from clustermgr.server.configuration import databases
from clustermgr.server.configuration.environment import SettingError
from clustermgr.server.installation import require_installation
from clustermgr.server.upgrades import watch
from clustermgr.server.upgrades.stored_format import Difference

URL = "postgres://console:s3cret@db1/console"
NAMED = "the PostgreSQL database console on db1"
COMMANDS = "rotatekeys backup migrate run serve runcontroller createtoken dumpdata loaddata checkupgrade shell".split()


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """A folder with keys and a database, in a shell without DATABASE_URL."""
    monkeypatch.delenv("DATABASE_URL", raising=False)
    monkeypatch.setenv("CLUSTERMGR_VAR_DIR", str(tmp_path))
    (tmp_path / "secret-key").write_text("key")
    with closing(sqlite3.connect(tmp_path / "console.sqlite3")) as database:
        database.execute("CREATE TABLE django_migrations (name)")
    return tmp_path


@pytest.fixture
def start(folder, monkeypatch):
    """Let a console of the folder give its first sign of life."""

    def start(url="", module="clustermgr.settings", report=lambda *_, **__: None):
        class Settings:
            SETTINGS_MODULE = module
            VAR_DIR = folder
            DATABASES = {"default": databases.configuration(url or f"sqlite:///{folder}/console.sqlite3")}

        monkeypatch.setattr(database_in_use, "settings", Settings)
        monkeypatch.setattr(watch, "difference", Difference)
        monkeypatch.setattr(watch.registry, "report_alive", report)
        watch.Watch(None)._look()

    return start


def refusal(*arguments):
    try:
        require_installation(arguments)
    except SettingError as error:
        return str(error)
    return ""


@pytest.mark.parametrize("command", COMMANDS)
def test_after_a_start_on_postgresql_a_command_needs_the_variable(folder, start, monkeypatch, capsys, command):
    assert not refusal(command)
    start(URL)
    assert refusal(command).startswith(f"DATABASE_URL: the variable is not set, but the console in {folder} last ran")
    assert NAMED in refusal(command)
    monkeypatch.setenv("DATABASE_URL", URL)
    assert (refusal(command), capsys.readouterr().err) == ("", "")


def test_the_refusal_says_how_to_return_to_sqlite(folder, start):
    start(URL)
    assert refusal("run").endswith(f"delete the file {folder}/database-in-use")
    (folder / "database-in-use").unlink()
    assert not refusal("run")


@pytest.mark.parametrize("arguments", [("collectstatic",), ("installnovnc",), ("scenario",), ("backup", "--help")])
def test_commands_without_a_database_still_work(start, capsys, arguments):
    start(URL)
    assert (refusal(*arguments), capsys.readouterr().err) == ("", "")


def test_a_start_on_sqlite_by_mistake_does_not_lock_out_postgresql(folder, start, monkeypatch, capsys):
    start()
    monkeypatch.setenv("DATABASE_URL", URL)
    assert (refusal("serve"), capsys.readouterr().err) == ("", "")


def test_a_start_that_names_the_sqlite_file_of_the_folder_returns_to_it(start):
    start(URL)
    start()
    assert not refusal("backup")


def test_a_start_that_does_not_reach_its_database_records_nothing(start):
    def fail(*_, **__):
        raise OperationalError

    start(URL, report=fail)
    assert not refusal("backup")


def test_other_settings_record_nothing(start):
    start(URL, module="tests.settings")
    assert not refusal("backup")


@pytest.mark.parametrize(("command", "url"), [("backup", URL + "2"), ("serve", URL + "2"), ("restore", "")])
def test_a_move_to_another_database_gets_a_warning_until_the_console_runs_there(
    start, monkeypatch, capsys, command, url
):
    start(URL)
    monkeypatch.setenv("DATABASE_URL", url)
    assert not refusal(command)
    assert f"last ran on {NAMED}." in capsys.readouterr().err
    start(url)
    assert (refusal(command), capsys.readouterr().err) == ("", "")


def test_a_record_that_cannot_be_used_does_not_stop_a_console_with_the_variable(folder, start, monkeypatch, caplog):
    (folder / "database-in-use").mkdir()
    assert "cannot be used" in refusal("rotatekeys")
    monkeypatch.setenv("DATABASE_URL", URL)
    assert not refusal("serve")
    start(URL)
    assert "database-in-use cannot be updated" in caplog.text


@pytest.mark.parametrize("command", ["run", "migrate", "rotatekeys"])
def test_no_new_database_takes_the_place_of_a_renamed_one(folder, command):
    (folder / "console.sqlite3.moved").touch()
    assert not refusal(command)
    (folder / "console.sqlite3").rename(folder / "console.sqlite3.moved")
    assert refusal(command).startswith("DATABASE_URL: the variable is not set, but the data")


@pytest.mark.django_db
@pytest.mark.parametrize(("used", "is_moved", "url", "is_refused"), [
    (NAMED, False, URL + "2", True),
    (NAMED, True, URL + "2", True),
    ("", True, URL, True),
    (NAMED, True, URL, False),  # the same database was emptied
    ("", False, URL, False),
    ("", False, "", False),
    ("", True, "", False),  # back on SQLite
])  # fmt: skip
def test_no_new_console_is_set_up_in_the_folder_of_another(folder, start, settings, used, is_moved, url, is_refused):
    settings.VAR_DIR, settings.NO_DEMO = folder, True
    start(url)
    (folder / "database-in-use").write_text(used)
    if is_moved:
        (folder / "console.sqlite3.moved").touch()
    password = folder / "administrator-password"
    password.write_text("real")
    if is_refused:
        with pytest.raises(CommandError, match="Correct DATABASE_URL"):
            call_command("firststart")
        assert (password.read_text(), User.objects.count()) == ("real", 0)
        User.objects.create(username="restored")
    call_command("firststart")
    assert User.objects.count() == 1


@pytest.mark.django_db
@pytest.mark.parametrize(("accounts", "url", "is_refused"), [(1, URL, True), (0, URL, False), (1, "", False)])
def test_no_new_console_is_set_up_beside_the_accounts_in_sqlite(folder, start, settings, accounts, url, is_refused):
    settings.VAR_DIR, settings.NO_DEMO = folder, True
    start(url)
    (folder / "database-in-use").unlink(missing_ok=True)
    with closing(sqlite3.connect(folder / "console.sqlite3")) as database:
        database.execute("CREATE TABLE auth_user (id)")
        database.executemany("INSERT INTO auth_user VALUES (?)", [(1,)] * accounts)
        database.commit()
    password = folder / "administrator-password"
    password.write_text("real")
    if is_refused:
        with pytest.raises(CommandError, match="Move from SQLite to PostgreSQL"):
            call_command("firststart")
        assert (password.read_text(), User.objects.count()) == ("real", 0)
        User.objects.create(username="moved")
    call_command("firststart")
    assert User.objects.count() == 1


def test_a_missing_database_may_be_on_postgresql(folder):
    (folder / "console.sqlite3").unlink()
    assert "If the console uses PostgreSQL, set DATABASE_URL." in refusal("backup")
    assert not refusal("migrate")


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        (URL, NAMED),
        ("postgresql://other@db1:5432/console?password=s3cret&sslmode=require", NAMED),
        ("postgres:///?service=any&dbname=console&host=db1&port=6432", f"{NAMED}, port 6432"),
        ("postgres://db1:6432/console", f"{NAMED}, port 6432"),
        ("postgres:///console?service=db1", NAMED),
        ("postgres:///console", "the PostgreSQL database console on the default host"),
        ("postgres://?service=db1", "the PostgreSQL database without a name on db1"),
        ("sqlite:////absent/var/../data", "the SQLite database /absent/data"),
    ],
)
def test_a_database_is_named_without_its_password(url, expected):
    assert databases.description(databases.configuration(url)) == expected
