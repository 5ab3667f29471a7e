"""A mistyped DATABASE_URL gets one sentence, and changes neither the folder nor the database."""

import os
import socket
import subprocess
import sys

import psycopg
import pytest

from clustermgr.server import database_access
from tests.servers.test_squashed_migrations import empty_database
from tests.support.console_process import COMMAND_SECONDS, Console
from tests.support.source_code import ROOT

pytestmark = pytest.mark.servers

FILES = {"secret-key": "k" * 50, "administrator-password": "real", "console.sqlite3.moved": ""}


@pytest.fixture
def refusal(tmp_path):
    """Runs a program in a folder whose console has moved, and returns its only line."""
    for name, content in FILES.items():
        (tmp_path / name).write_text(content)

    def run(url, *program):
        own = {"CLUSTERMGR_VAR_DIR": str(tmp_path), "DJANGO_SETTINGS_MODULE": "clustermgr.settings", "PORT": "0"}
        done = subprocess.run(
            [sys.executable, *program],
            cwd=ROOT, env={**os.environ, **own, "DATABASE_URL": url, "PYTHONPATH": str(ROOT)},
            capture_output=True, text=True, timeout=COMMAND_SECONDS, check=False,
        )  # fmt: skip
        assert (done.returncode, done.stdout) == (1, "")
        assert {name: (tmp_path / name).read_text() for name in FILES} == FILES
        assert not {"credential-keys", "database-in-use"} & {file.name for file in tmp_path.iterdir()}
        (line,) = done.stderr.splitlines()
        return line

    return run


@pytest.mark.parametrize("program", [("manage.py", "run"), ("container/console/prepare",)])
def test_a_start_leaves_an_empty_database_empty(refusal, program):
    with empty_database() as address:
        assert "No new console was set up" in refusal(address, *program)
        with psycopg.connect(address) as database:
            assert not database.execute("SELECT 1 FROM pg_tables WHERE schemaname = 'public'").fetchall()


def test_an_empty_database_is_neither_saved_nor_given_a_key(refusal, tmp_path):
    with empty_database() as address:
        for url in (address, f"sqlite:///{tmp_path}/copy-of-nothing"):
            for command in (["backup", str(tmp_path / "copy")], ["rotatekeys"]):
                assert "has no tables of the console" in refusal(url, "manage.py", *command)
    assert not list(tmp_path.glob("copy*"))


@pytest.mark.parametrize("command", ["rotatekeys", "run", "migrate"])
def test_the_real_cause_is_named(refusal, tmp_path, command):
    address = os.environ["DATABASE_URL"]
    assert "does not exist; correct its name" in refusal(address + "_absent", "manage.py", command)
    assert 'invalid connection option "sslmod"' in refusal(address + "?sslmod=require", "manage.py", command)
    assert "existing folder" in refusal(f"sqlite:///{tmp_path}/absent/file", "manage.py", command)
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"postgres://console@127.0.0.1:{closed.getsockname()[1]}/console"
        assert "correct the host and the port" in refusal(url, "manage.py", command)


@pytest.mark.parametrize("command", ["serve", "runcontroller", "backup --help", "addcluster a --check --node n1=a"])
def test_servers_and_some_commands_start_without_their_database(monkeypatch, command):
    monkeypatch.setattr(database_access, "connection_problem", lambda: "absent")
    database_access.require_database(command.split())
    with pytest.raises(ValueError, match="absent"):
        database_access.require_database(["backup"])


def test_no_cause_contains_the_password():
    wrong = 'connection failed: FATAL:  password authentication failed for user "console"'
    assert database_access._cause(wrong, password="s3cret").startswith("refuses the user name or the password")
    assert "s3cret" not in database_access._cause('invalid value "s3cret"', password="s3cret")


@pytest.mark.thorough
def test_an_older_stored_format_can_be_saved(tmp_path):
    with empty_database() as address:
        console = Console(tmp_path, DATABASE_URL=address)
        console.manage("migrate", "clusters", "0001_squashed_0066")
        assert "Its integrity was checked." in console.manage("backup", str(tmp_path / "copy"))
