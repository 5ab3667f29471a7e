"""A database of a released version is migrated completely (make_data.py created it)."""

import lzma

import pytest

from tests.released.make_data import SAMPLE_KEY
from tests.released.sqlite_files import lost_rows, rows_of, structure_of
from tests.support.console_process import Console, Visitor
from tests.support.migrated_database import with_database
from tests.support.source_code import ROOT

UNUSED = {"django_session", "django_admin_log"}


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    """Return a console with the released database, which is not migrated yet."""
    folder = tmp_path_factory.mktemp("released")
    packed = ROOT / "tests/released/f341888.sqlite3.xz"
    (folder / "console.sqlite3").write_bytes(lzma.decompress(packed.read_bytes()))
    with Console(folder, CLUSTERMGR_CREDENTIAL_KEYS=SAMPLE_KEY, DATABASE_URL="", REDIS_URL="") as console:
        yield console


@pytest.mark.slow
def test_a_released_database_keeps_all_its_data(console, tmp_path):
    before = rows_of(console.folder)
    assert {table for table, rows in before.items() if not rows} == UNUSED
    console.manage("migrate", "--verbosity", "0")
    assert lost_rows(before, rows_of(console.folder)) == []
    assert structure_of(console.folder) == structure_of(with_database(tmp_path)), "a new database has other tables"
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
