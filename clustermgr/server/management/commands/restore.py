"""Replaces the database with a backup, and upgrades it.

`clustermgr.server.backups.rules` says what then happens to each table. The audit log keeps its newer entries.
"""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from clustermgr.auditlog.services.restoring import KeptLog, kept_log
from clustermgr.server import database_in_use
from clustermgr.server.backups import ended_access, postgresql, previous, rules, sqlite
from clustermgr.server.backups.occupancy import exclusive_use
from clustermgr.server.backups.previous import Previous, Restore
from clustermgr.server.configuration import databases


class Command(BaseCommand):
    help = "Replace the database with a backup. Stop all consoles first."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, help="backup created by `manage.py backup`")
        parser.add_argument(
            "--end-access",
            action="store_true",
            help="end all tokens, screens, recovery codes and silences of the backup; for an old backup on a new "
            "computer, where nothing says which of them were ended since",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Check and restore the backup, and print what to do next."""
        with exclusive_use(), kept_log() as audit_log:
            before = self._restore(options["file"], audit_log)
            is_continued = False
            ends_all = options["end_access"]
            try:
                is_continued = audit_log.continue_restored(options["file"].name)
            finally:  # the work of the backup must not continue in any case
                known = before.without_access() if ends_all else before
                is_certain = ends_all or (is_continued and before.is_same_installation())
                changes = rules.apply(Restore(known, timezone.now(), ends_unconfirmed=is_certain))
        self.stdout.write("The backup is restored. Users, passwords and permissions are those of the backup.")
        self.stdout.write(
            "The audit log keeps its newer entries." if is_continued else "The audit log is that of the backup."
        )
        self.stdout.write("On another computer, also restore the file audit-keys, then run `manage.py checkaudit`.")
        for line in changes:
            self.stdout.write(line)
        if not is_certain:
            self.stdout.write(ended_access.NOT_KNOWN)
        self.stdout.write(
            "To use stored SSH keys and passwords, also restore the credential keys (docs/run/backup.md)."
        )
        self.stdout.write(f"The backup was restored into {databases.description(connection.settings_dict)}.")

    def _restore(self, backup: Path, audit_log: KeptLog) -> Previous:
        is_sqlite = connection.vendor == "sqlite"
        _require_known((sqlite if is_sqlite else postgresql).migrations(backup))
        # Only from a database that exists: a connection would create an empty one.
        exists = not is_sqlite or Path(connection.settings_dict["NAME"]).exists()
        before = previous.read(timezone.now()) if exists else Previous()
        if exists:
            audit_log.read()
        connection.close()
        if is_sqlite:
            former = sqlite.restore(backup, Path(connection.settings_dict["NAME"]))
            if database_in_use.is_own_file():  # which is no longer abandoned
                database_in_use.record()
            if former:
                self.stdout.write(
                    f"The previous database is now {former}. Remove this file when you no longer need it."
                )
        else:
            postgresql.restore(backup, connection.settings_dict)
        # No process uses the database, although the backup lists those that ran when it was made.
        call_command("migrate", verbosity=0, while_running=True)
        return before


def _require_known(applied: set[tuple[str, str]]) -> None:
    """Refuse backups of a newer version. Raises CommandError."""
    loader = MigrationLoader(None)
    replaced = {key for migration in loader.disk_migrations.values() for key in migration.replaces}
    apps = {app for app, _name in loader.disk_migrations}
    if unknown := {key for key in applied if key[0] in apps} - set(loader.disk_migrations) - replaced:
        names = ", ".join(sorted(f"{app}.{name}" for app, name in unknown))
        raise CommandError(f"The backup was made by a newer version of the console (unknown migrations: {names}).")
