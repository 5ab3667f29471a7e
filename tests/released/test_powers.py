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
V1_2 = "a0be2a18"
ONLY_IN_1_2 = (": delete-checkpoint", ": remove-machine")
"""*Operate machines* had them."""


def recorded(commit):
    return json.loads(lzma.decompress(recorded_file(commit).read_bytes()))


def lines_of(powers):
    return {(kind, name, line) for kind, holders in powers.items() for name, lines in holders.items() for line in lines}


def narrowed(lines, commit):
    """Yield the lines that an upgrade step takes away."""
    for kind, name, line in lines:
        if line == f"{ACTIONS}/delete-checkpoint" and (kind, name, f"{ACTIONS}/turn-off") not in lines:
            yield kind, name, line  # it needs the scope `destroy`
        if commit == V1_2 and name.startswith("operate-machines-") and line.endswith(ONLY_IN_1_2):
            yield kind, name, line


def silencing(lines, commit):
    """Return the lines for what the restart of a node has included since version 1.3, without being listed."""
    if commit == V1_2:
        return set()
    restarting = (line for line in lines if line[-1].endswith(": restart-node"))
    return {(kind, name, line.replace("restart-node", "silence-alerts")) for kind, name, line in restarting}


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
    before |= silencing(before, commit)
    assert sorted(before - after) == sorted(narrowed(before, commit))
    assert sorted(line for line in after - before if not line[-1].endswith(STEPS_OF_PATCHING)) == []
    if commit == V1_2:
        lost = {line for _kind, name, line in before - after if name == "operate-machines-tag"}
        assert lost == {"amsterdam: tag web: delete-checkpoint", "amsterdam: tag web: remove-machine"}


@pytest.mark.thorough
def test_rights_and_tokens_of_both_versions_are_told_apart_after_two_upgrades(tmp_path):
    console = released_console(V1_2, tmp_path)
    console.manage("migrate", "clusters", "0087", "--verbosity", "0")
    add_right(console, "later", "tag", "use")
    with closing(sqlite3.connect(console.folder / "console.sqlite3")) as database, database:
        database.execute("UPDATE clusters_apitoken SET created_at = '2040-01-01' WHERE name = 'nightly'")
        database.execute(
            "INSERT INTO clusters_auditentry (key, at, event, person, way, token, address, cluster, subject, details,"
            " signature, seal) VALUES ('k', '2040-01-01', 'rights-changed', '', '', '', '', '', ?, ?, '', '')",
            ("renamed-since: use, tag web of AMS-CLUSTER01", '{"object": "limited permission", "change": "added"}'),
        )
    console.manage("migrate", "clusters", "0088", "--verbosity", "0")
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
