"""Migrates an empty database without the squashed migrations: `python -m tests.released.step_by_step`."""

import os
import subprocess
import sys

import django
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.loader import MigrationLoader

from clustermgr.server.garbage_collection import collect_seldom
from tests.support.console_process import COMMAND_SECONDS
from tests.support.source_code import ROOT


def migrate_step_by_step(folder, database_url=""):
    """Run each migration that a squashed one replaces, and all others. `migrate` has to follow for the permissions."""
    settings = {
        "CLUSTERMGR_VAR_DIR": str(folder),
        "DATABASE_URL": database_url,
        "DJANGO_SETTINGS_MODULE": "clustermgr.settings",
    }
    command = [sys.executable, "-m", __name__]
    subprocess.run(command, cwd=ROOT, env=os.environ | settings, check=True, timeout=COMMAND_SECONDS)


if __name__ == "__main__":
    collect_seldom()
    django.setup()
    executor = MigrationExecutor(connection)
    executor.loader = MigrationLoader(connection, replace_migrations=False)
    squashed = executor.loader.replacements.keys()
    executor.migrate([leaf for leaf in executor.loader.graph.leaf_nodes() if leaf not in squashed])
