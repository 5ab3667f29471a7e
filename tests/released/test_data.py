"""A database of a released version is migrated completely (make_data.py created it)."""

import lzma
import re
import sqlite3

import pytest

from tests.console_process import Console, Visitor
from tests.migrated_database import with_database
from tests.released.make_data import SAMPLE_KEY
from tests.source_code import ROOT

UNUSED = {"django_session", "django_admin_log"}
CHANGED_BY_MIGRATE = {"django_migrations", "sqlite_sequence"}


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    """Return a console with the released database, which is not migrated yet."""
    folder = tmp_path_factory.mktemp("released")
    packed = ROOT / "tests/released/f341888.sqlite3.xz"
    (folder / "console.sqlite3").write_bytes(lzma.decompress(packed.read_bytes()))
    with Console(folder, CLUSTERMGR_CREDENTIAL_KEYS=SAMPLE_KEY, DATABASE_URL="", REDIS_URL="") as console:
        yield console


def test_a_released_database_keeps_all_its_data(console, tmp_path):
    before = _rows(console)
    assert {table for table, rows in before.items() if not rows} == UNUSED
    console.manage("migrate", "--verbosity", "0")
    after = _rows(console)
    for table in before.keys() - CHANGED_BY_MIGRATE:
        for key, row in before[table].items():
            assert row.items() <= after[table][key].items(), f"{table} {key}"
    assert _structure(console.folder) == _structure(with_database(tmp_path)), "a new database has other tables"
    _shows_what_was_stored(console)


def _shows_what_was_stored(console):
    # Only what can be decrypted is encrypted again.
    assert "Credentials encrypted with the new key: 1" in console.manage("rotatekeys")
    console.manage("collectstatic", "--no-input", "--verbosity", "0")
    admin = Visitor(console.serve(), "admin", "only-a-sample")
    nodes = admin.get("/clusters/amsterdam/sheets/node.csv")
    assert "AMS-HV04,Paused" in nodes
    assert "AMS-HV05,Down" in nodes
    while "AMS-HV03,Paused" not in admin.get("/clusters/amsterdam/sheets/node.csv"):
        continue  # the stored request is carried out
    operations = admin.get("/clusters/amsterdam/sheets/operation.csv")
    assert "AMS-HV04" in operations
    assert "ticket 4711" in operations
    assert "AMS-CLUSTER01" in Visitor(console, "reader", "only-a-sample").get("/")


def _rows(console):
    """Return the rows of every table by their primary key, each as names and values."""
    with sqlite3.connect(console.folder / "console.sqlite3") as database:
        database.row_factory = sqlite3.Row
        tables = [name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        return {
            table: {
                row["key_of_row"]: dict(row)
                for row in database.execute(f'SELECT rowid AS key_of_row, * FROM "{table}"')  # noqa: S608
            }
            for table in tables
        }


def _structure(folder):
    """Return the migrations, and the definitions of all tables and indexes. The order of columns does not count."""
    with sqlite3.connect(folder / "console.sqlite3") as database:
        definitions = database.execute("SELECT name, sql FROM sqlite_master WHERE sql IS NOT NULL")
        parts = {name: sorted(re.split(r", | \(|\)$", sql)) if " TABLE " in sql else sql for name, sql in definitions}
        return parts, set(database.execute("SELECT app, name FROM django_migrations"))
