"""An empty SQLite database for consoles that tests start. Its migrations take longer than most tests, so they run once.

The quick start and `tests/released` run the migrations themselves.
"""

import fcntl
import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
from contextlib import closing
from hashlib import sha256
from pathlib import Path

import django

from tests.support.source_code import ROOT

NAME = "console.sqlite3"
CACHE = ROOT / ".pytest_cache" / "databases"
MIGRATE_SECONDS = 600


def with_database(folder: Path) -> Path:
    """Put a migrated database into the folder of an installation, and return the folder."""
    migrations = sorted(ROOT.glob("*/migrations/*.py"))
    contents = [path.name.encode() + path.read_bytes() for path in migrations]
    version = sha256(b"".join([django.__version__.encode(), *contents])).hexdigest()
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (CACHE / version).exists():
            _migrate(CACHE / version)
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    shutil.copyfile(CACHE / version, folder / NAME)
    (folder / NAME).chmod(0o600)
    return folder


def _migrate(target: Path) -> None:
    with tempfile.TemporaryDirectory(dir=CACHE) as folder:
        settings = {"CLUSTERMGR_VAR_DIR": folder, "DJANGO_SETTINGS_MODULE": "clustermgr.settings", "DATABASE_URL": ""}
        command = [sys.executable, "manage.py", "migrate", "--verbosity", "0"]
        subprocess.run(command, cwd=ROOT, env=os.environ | settings, check=True, timeout=MIGRATE_SECONDS)
        with closing(sqlite3.connect(Path(folder, NAME))) as database:
            database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        Path(folder, NAME).rename(target)
