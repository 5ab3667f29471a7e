"""Replaces the database with a backup, and upgrades it.

`clustermgr.server.backups.rules` says what then happens to each table. The audit log keeps its newer entries.
"""

from argparse import ArgumentParser
from functools import partial
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError, connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from clustermgr.auditlog.services.restoring import KeptLog, kept_log
from clustermgr.server import database_in_use
from clustermgr.server.backups import postgresql, previous, rules, sqlite, stored_access, unfinished
from clustermgr.server.backups.occupancy import exclusive_use
from clustermgr.server.backups.previous import Previous, Restore
from clustermgr.server.backups.stored_access import StoredAccess
from clustermgr.server.backups.unfinished import UnfinishedRestore
from clustermgr.server.configuration import databases


class Command(BaseCommand):
    help = "Replace the database with a backup. Stop all consoles first."
    requires_system_checks = ()  # they connect, and SQLite would create an empty database where there is none

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, help="backup created by `manage.py backup`")
        access = parser.add_mutually_exclusive_group()
        access.add_argument(
            "--end-access",
            action="store_true",
            help="end all tokens, wall displays, recovery codes and silences of the backup",
        )
        access.add_argument(
            "--keep-access",
            action="store_true",
            help="keep them although no previous database confirms them; if the console has not run since the backup",
        )
        parser.add_argument(
            "--discard-present", action="store_true", help="with PostgreSQL, do not save the present database first"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Check and restore the backup, and print what to do next."""
        backup: Path = options["file"]
        with exclusive_use(), kept_log() as audit_log:
            access = _checked_access(backup)
            interrupted = _interrupted_restore()
            before = _read_previous(audit_log, interrupted)
            is_same_console = not before.accounts.isdisjoint(access.accounts)
            is_certain = options["end_access"] or (is_same_console and audit_log.continues(access.last_audit_link))
            if not is_certain and not options["keep_access"] and (refusal := access.refusal()):
                raise CommandError(refusal)
            self._replace(backup, interrupted, discards_present=options["discard_present"])
            known = before.without_access() if options["end_access"] else before
            with transaction.atomic():
                is_continued = audit_log.continue_restored(backup.name)
                changes = rules.apply(Restore(known, timezone.now(), ends_unconfirmed=is_certain))
                unfinished.remove_mark()
        self.stdout.write("The backup is restored. Users, passwords and permissions are those of the backup.")
        self.stdout.write(
            "The audit log keeps its newer entries." if is_continued else "The audit log is that of the backup."
        )
        self.stdout.write("On another computer, also restore the file audit-keys, then run `manage.py checkaudit`.")
        for line in changes:
            self.stdout.write(line)
        self.stdout.write(
            "To use stored SSH keys and passwords, also restore the credential keys (docs/run/backup.md)."
        )
        self.stdout.write(f"The backup was restored into {databases.description(connection.settings_dict)}.")

    def _replace(self, backup: Path, interrupted: UnfinishedRestore | None, *, discards_present: bool) -> None:
        database = connection.settings_dict
        if connection.vendor == "sqlite":
            connection.close()
            if former := sqlite.restore(backup, Path(database["NAME"]), interrupted):
                self._name_former(former)
            if database_in_use.is_own_file():  # which is no longer abandoned
                database_in_use.record()
        else:
            former = interrupted.former if interrupted else None
            if not interrupted and not discards_present and connection.introspection.table_names():
                former = postgresql.save_present(database, settings.VAR_DIR, timezone.now())
            if former:
                self._name_former(former)
            connection.close()
            postgresql.restore(backup, database, then=unfinished.marking_script(former))
        # No process uses the database, although the backup lists those that ran when it was made.
        call_command("migrate", verbosity=0, while_running=True)

    def _name_former(self, file: Path) -> None:
        self.stdout.write(f"The previous database is now {file}. Remove this file when you no longer need it.")


def _checked_access(backup: Path) -> StoredAccess:
    """Check that this version can restore the backup, and return its access. Raises CommandError."""
    engine = sqlite if connection.vendor == "sqlite" else postgresql
    _require_known(engine.migrations(backup))
    return stored_access.read(partial(engine.rows, backup), timezone.now())


def _interrupted_restore() -> UnfinishedRestore | None:
    if connection.vendor != "sqlite":
        return unfinished.find()
    database = Path(connection.settings_dict["NAME"])
    sqlite.finish_renaming(database)
    try:
        return unfinished.find() if database.exists() else None
    except DatabaseError:  # a damaged database confirms nothing either
        return None


def _read_previous(audit_log: KeptLog, interrupted: UnfinishedRestore | None) -> Previous:
    """Read the database from before the restore. An unfinished one only repeats what its backup says."""
    if interrupted and not interrupted.former:
        return Previous()
    former = interrupted.former if interrupted else None
    database = connection.settings_dict
    name = database["NAME"]
    connection.close()
    if connection.vendor == "sqlite":
        if not Path(name).exists():  # a connection would create an empty one
            return Previous()
        database["NAME"] = former or name
    elif former:
        postgresql.restore(former, database)  # only the server can read that file
    try:
        audit_log.read()
        return previous.read(timezone.now())
    finally:
        connection.close()
        database["NAME"] = name


def _require_known(applied: set[tuple[str, str]]) -> None:
    """Refuse backups of a newer version. Raises CommandError."""
    loader = MigrationLoader(None)
    replaced = {key for migration in loader.disk_migrations.values() for key in migration.replaces}
    apps = {app for app, _name in loader.disk_migrations}
    if unknown := {key for key in applied if key[0] in apps} - set(loader.disk_migrations) - replaced:
        names = ", ".join(sorted(f"{app}.{name}" for app, name in unknown))
        raise CommandError(f"The backup was made by a newer version of the console (unknown migrations: {names}).")
