"""The folder `var/` of each released version is migrated without a loss, and its pages show what was stored."""

import json
import tarfile
from pathlib import Path

import pytest

from tests.released.sqlite_files import lost_rows, rows_of, structure_of
from tests.support.collected_files import add_static_files
from tests.support.console_process import Console
from tests.support.migrated_database import with_database

*OLDER, NEWEST = "e4b3dc7e", "a0be2a18", "80b4ba48", "6792e27e", "a9e6d7ab", "b2d0dc9e", "887bbcb1"
LAST_SEALS = {
    "a0be2a18": "153:625282a4.d43a8f95777e15c1b9bc718db58cc0dd456b83f2b7443b87054fc70e8b6e6c26",
    "80b4ba48": "190:cd81419a.b0b84d9b917372a00d4ea9714f21c44327c7bff268e737f0e2c6ca980dcaebf0",
    "6792e27e": "371:dd8933a8.d9d54b8573ac2878d8f6188e74c12848b0f8eea96f552fe6cd8e8d7db1622ed6",
    "a9e6d7ab": "128:c6f5d100.f5c110067bf440c602e5aad881efe880b9c7262592d813393357eaadd3984e23",
    "b2d0dc9e": "121:c1ef4691.f23824c0ca93d124fe40734f6eb06bbe72e446a1ed43804637fbc4b02fa3f9d2",
    "887bbcb1": "86:8ce1efe1.335f97598c0b41746ce9181bd9cac6dfab523c0f629cbdf3d2e1479a89d437f9",
}
COMMANDS = {
    "e4b3dc7e": [["rotatekeys"]],
    "a0be2a18": [["rotatekeys"], ["checkaudit", "--seal", LAST_SEALS["a0be2a18"]], ["copycluster", "essen"]],
    "80b4ba48": [["rotatekeys"], ["checkaudit", "--seal", LAST_SEALS["80b4ba48"]]],
    "6792e27e": [["rotatekeys"], ["checkaudit", "--seal", LAST_SEALS["6792e27e"]]],
    "a9e6d7ab": [["rotatekeys"], ["checkaudit", "--seal", LAST_SEALS["a9e6d7ab"]]],
    "b2d0dc9e": [["rotatekeys"], ["checkaudit", "--seal", LAST_SEALS["b2d0dc9e"]]],
    "887bbcb1": [["rotatekeys"], ["checkaudit", "--seal", LAST_SEALS["887bbcb1"]]],
}
"""They must succeed. `rotatekeys` fails if it cannot decrypt a stored key, password or address."""
WAITING_WORK = {
    "80b4ba48": {
        "amsterdam clone-vm succeeded": 6,  # running, queued, and waiting for approval
        "amsterdam pause-node succeeded": 1,  # of an approved schedule
    },
    "6792e27e": {
        "gross set-vm succeeded": 100,  # queued
        "rotterdam shut-down-vm succeeded": 2,  # waiting for approval
        "amsterdam pause-node succeeded": 1,  # of a schedule
    },
    "a9e6d7ab": {
        "amsterdam stop-role succeeded": 3,  # two wait for the third
        "amsterdam live-migrate succeeded": 3,  # a schedule begins with the machines of low priority
    },
    "b2d0dc9e": {
        "amsterdam restart-vm succeeded": 2,  # interrupted during the shutdown, and after it
        "rotterdam restart-vm succeeded": 1,  # waiting for approval
        "amsterdam live-migrate succeeded": 3,  # a schedule begins with the machines of low priority
    },
    "887bbcb1": {"mainz stop-cluster succeeded": 1},  # interrupted at its last machine
}


def unpacked(commit, folder):
    """Return the console of that version, which is not migrated yet."""
    with tarfile.open(Path(__file__).with_name(f"{commit}.tar.xz")) as archive:
        (folder / "var").mkdir(mode=0o700, parents=True)
        for member in filter(tarfile.TarInfo.isfile, archive):
            (folder / member.name).write_bytes(archive.extractfile(member).read())
            (folder / member.name).chmod(0o600)
    return Console(folder / "var", DATABASE_URL="", REDIS_URL="")


@pytest.mark.slow
@pytest.mark.parametrize("commit", [*(pytest.param(old, marks=pytest.mark.thorough) for old in OLDER), NEWEST])
def test_the_migrations_keep_every_value(commit, tmp_path):
    console = unpacked(commit, tmp_path / "released")
    before = rows_of(console.folder)
    assert before["clusters_change"]
    console.manage("migrate", "--verbosity", "0")
    assert lost_rows(before, rows_of(console.folder)) == []
    assert structure_of(console.folder) == structure_of(with_database(tmp_path / "new"))


@pytest.mark.thorough
@pytest.mark.parametrize("commit", [*OLDER, NEWEST])
def test_the_pages_show_what_was_stored(commit, tmp_path):
    console = unpacked(commit, tmp_path)
    console.manage("migrate", "--verbosity", "0")
    add_static_files(console.folder)
    for command in COMMANDS[commit]:
        console.manage(*command)
    script = f"from tests.released.stored_pages import print_missing; print_missing({commit!r}, {str(tmp_path)!r})"
    missing = console.manage("shell", "--no-imports", "--command", script)
    assert not missing, missing


@pytest.mark.thorough
@pytest.mark.parametrize("commit", WAITING_WORK)
def test_waiting_operations_approvals_and_schedules_still_run(commit, tmp_path):
    console = unpacked(commit, tmp_path)
    console.manage("migrate", "--verbosity", "0")
    slugs = [result.split()[0] for result in WAITING_WORK[commit]]
    script = f"from tests.released.waiting_work import print_results; print_results({slugs!r})"
    assert json.loads(console.manage("shell", "--no-imports", "--command", script)) == WAITING_WORK[commit]


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("commit", "cells"), [pytest.param("a9e6d7ab", 6, marks=pytest.mark.thorough), ("b2d0dc9e", 5)]
)
def test_the_export_ids_of_a_released_file_are_recognized_after_a_setting_is_added(commit, cells, tmp_path):
    console = unpacked(commit, tmp_path)
    console.manage("migrate", "--verbosity", "0")
    script = f"from tests.released.edited_export import print_edits; print_edits({str(tmp_path / 'edited.csv')!r})"
    assert json.loads(console.manage("shell", "--no-imports", "--command", script)) == {
        "notices": ["bulk-changed-since-export"],
        "cells": cells,
    }
