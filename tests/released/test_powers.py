"""After an upgrade, every token and account may do what it could do before: no more, and no less."""

import json
import lzma
import sqlite3
from contextlib import closing

import pytest

from tests.released.record_powers import add_right, powers_in, recorded_file, released_console
from tests.released.test_folders import NEWEST, OLDER

ACTIONS = "POST clusters/{cluster}/actions"
STEPS_OF_PATCHING = ("start-storage-maintenance", "end-storage-maintenance")
"""Everybody who could patch a node needs them since version 1.3, also with an unchanged playbook."""


def recorded(commit):
    return json.loads(lzma.decompress(recorded_file(commit).read_bytes()))


def lines_of(powers):
    return {(kind, name, line) for kind, holders in powers.items() for name, lines in holders.items() for line in lines}


def narrowed(lines):
    """Return the lines that an upgrade step takes away: deleting a checkpoint needs the scope `destroy`."""
    deleting = (line for line in lines if line[-1] == f"{ACTIONS}/delete-checkpoint")
    return [(kind, name, line) for kind, name, line in deleting if (kind, name, f"{ACTIONS}/turn-off") not in lines]


@pytest.mark.slow
@pytest.mark.parametrize(
    "commit",
    [
        *(pytest.param(old, marks=pytest.mark.thorough) for old in ("f341888", *OLDER)),
        NEWEST,
    ],
)
def test_an_upgrade_changes_no_powers(commit, tmp_path):
    console = released_console(commit, tmp_path)
    console.manage("migrate", "--verbosity", "0")
    before, after = lines_of(recorded(commit)), lines_of(powers_in(console))
    assert before
    assert sorted(before - after) == sorted(narrowed(before))
    assert sorted(line for line in after - before if not line[-1].endswith(STEPS_OF_PATCHING)) == []


@pytest.mark.thorough
def test_rights_and_tokens_of_both_versions_are_told_apart_after_two_upgrades(tmp_path):
    console = released_console("a0be2a18", tmp_path)
    console.manage("migrate", "clusters", "0087", "--verbosity", "0")
    add_right(console, "later", "tag", "use")
    with closing(sqlite3.connect(console.folder / "console.sqlite3")) as database, database:
        database.execute("UPDATE clusters_apitoken SET created_at = '2040-01-01' WHERE name = 'nightly'")
        database.execute(
            "INSERT INTO clusters_auditentry (key, at, event, person, way, token, address, cluster, subject, details,"
            " signature, seal) VALUES ('k', '2040-01-01', 'rights-changed', '', '', '', '', '', ?, ?, '', '')",
            ("renamed-since: use, tag web of AMS-CLUSTER01", '{"object": "limited permission", "change": "added"}'),
        )
    console.manage("migrate", "--verbosity", "0")
    with closing(sqlite3.connect(console.folder / "console.sqlite3")) as database:
        tokens = dict(database.execute("SELECT name, release FROM clusters_apitoken"))
        rights = dict(
            database.execute(
                "SELECT coalesce(username, 'group') || ' ' || action_set, release FROM clusters_limitedpermission"
                " LEFT JOIN auth_user ON auth_user.id = user_id"
            )
        )
    assert (tokens["Verwaltung"], tokens["nightly"]) == (102, 103)
    assert rights["later use"] == 103
    assert rights["group use"] == 102, "the audit log proves that it is older"
    assert rights["operate-machines-tag operate-machines"] == 102, "no such right has been given since"
