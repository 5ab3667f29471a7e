"""Says whether this version can replace the running processes one by one. It changes nothing."""

from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.db import Error

from clustermgr.server.upgrades import cluster_warnings, refusals, registry
from clustermgr.server.upgrades.stored_format import difference, own_format
from clustermgr.server.upgrades.version import version_number

# Exit codes; 1 and 2 are other errors.
MUST_STOP = 3
DATABASE_IS_NEWER = 4


class Command(BaseCommand):
    help = (
        "Run this with the new version before an upgrade. Exit code 0: the processes can be replaced one by one. "
        f"{MUST_STOP}: stop all processes first. {DATABASE_IS_NEWER}: the database is newer than this version."
    )

    def handle(self, *args: Any, **options: Any) -> None:
        """Print the running processes, warnings, and the answer."""
        try:
            found = difference()
            lines = refusals.process_lines(registry.running())
            warnings = list(cluster_warnings.warnings(found))
        except Error as error:
            raise CommandError(f"The database cannot be read: {error}") from error
        self.stdout.write(f"This is version {version_number()}, with the stored format {own_format()}.")
        self.stdout.write("\n".join(("Running processes:", *lines)) if lines else "No running process was found.")
        if not (settings.BEHIND_HTTPS or settings.ALLOW_HTTP):
            self.stdout.write(
                "This version refuses plain HTTP from other computers. If any use the console, set "
                "CLUSTERMGR_HTTPS=yes behind a reverse proxy, or CLUSTERMGR_ALLOW_HTTP=yes."
            )
        for warning in warnings:
            self.stdout.write(warning)
        if found.unknown:
            self.stdout.write(f"Do not start this version. {refusals.newer_database(found)}")
            raise SystemExit(DATABASE_IS_NEWER)
        if found.missing:
            self.stdout.write(f"Stop all processes first. {refusals.older_database(found)}")
            self.stdout.write("Then make a backup, run `manage.py migrate`, and start the new version.")
            raise SystemExit(MUST_STOP)
        self.stdout.write("The processes can be replaced one by one: the database has this stored format.")
        if not settings.REDIS_URL:
            self.stdout.write("Without REDIS_URL only one process can run. Stop it before you start the new version.")
