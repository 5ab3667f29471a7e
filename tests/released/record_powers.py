"""Records what tokens and accounts may do in a released version.

    python -m tests.released.record_powers COMMIT CHECKOUT

CHECKOUT is a folder with the source of that commit.
"""

import json
import lzma
import sqlite3
import sys
import tempfile
from contextlib import closing
from itertools import product
from pathlib import Path

from tests.released.make_data import SAMPLE_KEY
from tests.released.test_folders import unpacked
from tests.support.console_process import Console

HERE = Path(__file__).parent
WITH_LIMITED_RIGHTS = ("a0be2a18", "80b4ba48", "6792e27e", "a9e6d7ab", "b2d0dc9e", "887bbcb1")
STORED_RELEASES = {"6792e27e": 104, "a9e6d7ab": 105, "b2d0dc9e": 106, "887bbcb1": 107}
"""Since version 1.4, a right stores the version in which it was given."""
LIMITS = {"cluster": "", "node": "AMS-HV02", "tag": "web", "machine": "BUILD-01"}
SETS = ("use", "operate-machines", "operate")


def released_console(commit, folder):
    """Return a console with the data of that version, and with an account for each limit and ready set."""
    if commit == "f341888":
        (folder / "console.sqlite3").write_bytes(lzma.decompress((HERE / "f341888.sqlite3.xz").read_bytes()))
        return Console(folder, CLUSTERMGR_CREDENTIAL_KEYS=SAMPLE_KEY, DATABASE_URL="", REDIS_URL="")
    console = unpacked(commit, folder)
    if commit in WITH_LIMITED_RIGHTS:
        for kind, action_set in product(LIMITS, SETS):
            add_right(console, f"{action_set}-{kind}", kind, action_set, STORED_RELEASES.get(commit))
    return console


def add_right(console, username, kind, action_set, release=None):
    """Store an account with a limited right for the cluster amsterdam, in the tables of a released version."""
    with closing(sqlite3.connect(console.folder / "console.sqlite3")) as database, database:
        user = database.execute(
            "INSERT INTO auth_user (username, password, is_superuser, is_staff, is_active, first_name, last_name,"
            " email, date_joined) VALUES (?, '!', 0, 0, 1, '', '', '', '2026-12-27 10:00:00')",
            (username,),
        ).lastrowid
        (cluster,) = database.execute("SELECT id FROM clusters_cluster WHERE slug = 'amsterdam'").fetchone()
        row = {
            "user_id": user,
            "cluster_id": cluster,
            "limit_kind": kind,
            "limit_value": LIMITS[kind],
            "action_set": action_set,
            "actions": "[]",
        }
        if release:
            row["release"] = release
        columns = ", ".join(row)
        values = ", ".join(f":{column}" for column in row)
        database.execute(f"INSERT INTO clusters_limitedpermission ({columns}) VALUES ({values})", row)  # noqa: S608


def powers_in(console):
    """Return what `powers.py` finds, with the version that the console runs."""
    script = f"import runpy; runpy.run_path({str(HERE / 'powers.py')!r})['print_powers']()"
    return json.loads(console.manage("shell", "--command", script).splitlines()[-1])


def recorded_file(commit):
    return HERE / f"{commit}-powers.json.xz"


def record(commit, checkout):
    with tempfile.TemporaryDirectory() as folder:
        console = released_console(commit, Path(folder))
        console.tree = Path(checkout)
        recorded_file(commit).write_bytes(lzma.compress(json.dumps(powers_in(console), indent=1).encode()))


if __name__ == "__main__":
    record(*sys.argv[1:])
