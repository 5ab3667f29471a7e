"""The manual's commands move upgraded data of each release to PostgreSQL, and everything keeps its meaning."""

import json
import os
import re
import shlex
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.released.make_data import SAMPLE_KEY
from tests.released.record_powers import powers_in, released_console
from tests.released.test_powers import lines_of
from tests.server.test_settings import manage
from tests.servers.test_squashed_migrations import empty_database
from tests.support.collected_files import add_static_files
from tests.support.console_process import COMMAND_SECONDS, Console
from tests.support.migrated_database import with_database
from tests.support.source_code import ROOT

pytestmark = pytest.mark.servers

SECRET = "only-a-sample"
REFUSED = "DATABASE_URL: the variable is not set"

# The permissions of the first have other numbers than in a new database.
COMMITS = ("e4b3dc7e", "f341888", "a0be2a18", "80b4ba48", "6792e27e", "a9e6d7ab", "b2d0dc9e", "887bbcb1")


@pytest.mark.thorough
@pytest.mark.timeout(3 * COMMAND_SECONDS)
@pytest.mark.parametrize("commit", COMMITS)
def test_the_move_keeps_all_values_and_permissions(commit: str, tmp_path: Path) -> None:
    old = released_console(commit, tmp_path)
    old.manage("migrate", "--verbosity", "0")
    call(old, "add_samples")
    powers = lines_of(powers_in(old))
    tables = json.loads(call(old, "print_rows"))
    variables = {"CLUSTERMGR_VAR_DIR": str(old.folder), "REDIS_URL": ""}
    if commit == "f341888":
        variables["CLUSTERMGR_CREDENTIAL_KEYS"] = SAMPLE_KEY

    with empty_database() as address:
        move(old, script_of_manual(address, old.folder), **variables)

        new = Console(old.folder, DATABASE_URL=address, **variables)
        moved = json.loads(call(new, "print_rows"))
        assert differences(tables, moved) == {}
        assert lines_of(powers_in(new)) == powers
        assert json.loads(call(new, "print_clusters_of_token")) == []


@pytest.fixture
def shell(tmp_path: Path) -> Console:
    """An installation on SQLite with a stored secret, as a new shell sees it."""
    console = Console(with_database(tmp_path / "var"), DATABASE_URL="", REDIS_URL="")
    add_static_files(console.folder)
    with_secrets(console, f"save('mail', {SECRET!r})")
    return console


@pytest.mark.thorough
def test_after_the_move_a_new_shell_changes_nothing(shell: Console, tmp_path: Path) -> None:
    with empty_database() as address:
        move(shell, script_of_manual(address, shell.folder))
        for command in (["rotatekeys"], ["backup", "copy"], ["migrate"]):
            assert REFUSED in manage(shell.folder, *command, DATABASE_URL="")
        moved = Console(shell.folder, DATABASE_URL=address)
        assert "Credentials encrypted with the new key: 1" in moved.manage("rotatekeys")
        assert "backup of the PostgreSQL database empty_" in moved.manage("backup", str(tmp_path / "copy"))


@pytest.mark.thorough
def test_a_move_that_left_the_sqlite_file_loses_no_secret(shell: Console, tmp_path: Path) -> None:
    backup = str(tmp_path / "copy")
    with empty_database() as address, Console(shell.folder, DATABASE_URL=address) as moved:
        move(shell, script_of_manual(address, shell.folder).partition("\nmv ")[0])
        # Until the console has run on PostgreSQL, the folder does not know of the move.
        assert "Old keys removed: 1" in shell.manage("rotatekeys")
        assert "backup of the SQLite database" in shell.manage("backup", backup)
        assert with_secrets(moved, "read('mail')") == SECRET

        moved.serve()
        while len((shell.folder / "credential-keys").read_text().split()) < 2:
            time.sleep(0.1)  # the console puts its key back
        moved.stop()
        for command in (["rotatekeys"], ["backup", "copy"], ["migrate"], ["run"]):
            assert REFUSED in manage(shell.folder, *command, DATABASE_URL="")

        shell.manage("restore", backup)
        assert with_secrets(shell, "read('mail')") == SECRET


def move(console: Console, script: str, **variables: str) -> None:
    own = {"CLUSTERMGR_VAR_DIR": str(console.folder), "DJANGO_SETTINGS_MODULE": "clustermgr.settings"}
    environment = {**os.environ, **own, **variables, "DATABASE_URL": ""}
    command = ["bash", "-e", "-c", script]
    subprocess.run(command, cwd=console.folder, env=environment, check=True, timeout=COMMAND_SECONDS)


def script_of_manual(address: str, folder: Path) -> str:
    """Return the commands of the manual. Only the paths and the address of the database are replaced."""
    page = (ROOT / "docs/run/processes.md").read_text(encoding="utf-8")
    section = page.partition("### Move from SQLite to PostgreSQL\n")[2].partition("\n#")[0]
    script = "".join(re.findall(r"```sh\n(.*?)```", section, re.DOTALL))
    script = script.replace(" var/", f" {shlex.quote(str(folder))}/")
    script, count = re.subn(r"postgres://\S+", shlex.quote(address), script)
    assert count == 1
    return script.replace(".venv/bin/python manage.py", shlex.join([sys.executable, str(ROOT / "manage.py")]))


def with_secrets(console: Console, code: str) -> str:
    code = f"from clusters.credentials import stored_secrets; print(stored_secrets.{code})"
    return console.manage("shell", "--no-imports", "--command", code).strip()


def call(console: Console, function: str) -> str:
    code = f"from tests.servers import moved_data; moved_data.{function}()"
    return console.manage("shell", "--no-imports", "--command", code)


def differences(before: dict[str, list[str]], after: dict[str, list[str]]) -> dict[str, list[str]]:
    """Return a few lost and added rows of each table that differs."""
    found = {}
    for table, rows in before.items():
        if rows != after[table]:
            found[f"{table}, lost"] = sorted(set(rows) - set(after[table]))[:2]
            found[f"{table}, added"] = sorted(set(after[table]) - set(rows))[:2]
    return found
