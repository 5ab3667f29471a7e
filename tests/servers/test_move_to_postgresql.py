"""The manual's commands move upgraded data of each release to PostgreSQL, and everything keeps its meaning."""

import json
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

from tests.released.make_data import SAMPLE_KEY
from tests.released.record_powers import powers_in, released_console
from tests.released.test_powers import lines_of
from tests.servers.test_squashed_migrations import empty_database
from tests.support.console_process import COMMAND_SECONDS, Console
from tests.support.source_code import ROOT

pytestmark = pytest.mark.servers

# The permissions of the first have other numbers than in a new database.
COMMITS = ("e4b3dc7e", "f341888", "a0be2a18", "80b4ba48", "6792e27e", "a9e6d7ab", "b2d0dc9e")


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
        command = ["bash", "-e", "-c", script_of_manual(address)]
        environment = {**os.environ, **variables, "DATABASE_URL": "", "DJANGO_SETTINGS_MODULE": "clustermgr.settings"}
        subprocess.run(command, cwd=tmp_path, env=environment, check=True, timeout=COMMAND_SECONDS)

        new = Console(old.folder, DATABASE_URL=address, **variables)
        moved = json.loads(call(new, "print_rows"))
        assert differences(tables, moved) == {}
        assert lines_of(powers_in(new)) == powers
        assert json.loads(call(new, "print_clusters_of_token")) == []


def script_of_manual(address: str) -> str:
    """Return the commands of the manual. Only the path of the program and the address of the database are replaced."""
    page = (ROOT / "docs/run/processes.md").read_text(encoding="utf-8")
    block = re.search(r"### Move from SQLite to PostgreSQL\n.*?```sh\n(.*?)```", page, re.DOTALL)
    assert block
    script, count = re.subn(r"postgres://\S+", shlex.quote(address), block[1])
    assert count == 1
    return script.replace(".venv/bin/python manage.py", shlex.join([sys.executable, str(ROOT / "manage.py")]))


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
