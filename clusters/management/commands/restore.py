"""Replaces the database with a backup, upgrades it and starts a new history of each cluster.

The new history makes open pages reload, because the sequence numbers of the backup will be used again. Users who are
signed in stay signed in, unless their account or password differs in the backup. Revoked screens stay revoked,
and ended tokens stay ended. The audit log keeps its newer entries.
"""

from argparse import ArgumentParser
from datetime import datetime
from pathlib import Path
from typing import Any

from django.contrib.sessions.models import Session
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError, connection
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from clustermgr.backups import postgresql, sqlite
from clustermgr.backups.occupancy import exclusive_use
from clusters.access import token_lists
from clusters.audit.restoring import KeptLog, kept_log
from clusters.ledger import ledger
from clusters.models import ApiToken, Ledger, Process, Screen


class Command(BaseCommand):
    help = "Replace the database with a backup. Stop all consoles first."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, help="backup created by `manage.py backup`")

    def handle(self, *args: Any, **options: Any) -> None:
        """Check and restore the backup, and print what to do next."""
        with exclusive_use(), kept_log() as audit_log:
            self._restore(options["file"], audit_log)
            is_continued = audit_log.continue_restored(options["file"].name)
        self.stdout.write("The backup is restored. Users, passwords and permissions are those of the backup.")
        self.stdout.write(
            "The audit log keeps its newer entries." if is_continued else "The audit log is that of the backup."
        )
        self.stdout.write("On another computer, also restore the file audit-keys, then run `manage.py checkaudit`.")
        if screens := Screen.objects.filter(revoked_at=None, access_until__gt=timezone.now()).count():
            self.stdout.write(f"Screens with access to status walls: {screens}. Check their list on the page Walls.")
        if tokens := token_lists.valid(timezone.now()).count():
            self.stdout.write(f"Valid tokens for the API: {tokens}. Check their list on the page Tokens.")
        self.stdout.write(
            "To use stored SSH keys and passwords, also restore the credential keys (docs/operations.md, Credentials)."
        )

    def _restore(self, backup: Path, audit_log: KeptLog) -> None:
        is_sqlite = connection.vendor == "sqlite"
        _require_known((sqlite if is_sqlite else postgresql).migrations(backup))
        # Only from a database that exists: a connection would create an empty one.
        exists = not is_sqlite or Path(connection.settings_dict["NAME"]).exists()
        sessions, revoked, ended = (_sessions(), _revoked_screens(), _ended_tokens()) if exists else ([], {}, {})
        if exists:
            audit_log.read()
        connection.close()
        if is_sqlite:
            former = sqlite.restore(backup, Path(connection.settings_dict["NAME"]))
            if former:
                self.stdout.write(
                    f"The previous database is now {former}. Remove this file when you no longer need it."
                )
        else:
            postgresql.restore(backup, connection.settings_dict)
        # No process uses the database, although the backup lists those that ran when it was made.
        call_command("migrate", verbosity=0, while_running=True)
        Process.objects.all().delete()
        Session.objects.all().delete()  # a backup of another program may contain old sessions
        Session.objects.bulk_create(sessions)
        for key, at in revoked.items():
            Screen.objects.filter(key_digest=key, revoked_at=None).update(revoked_at=at)
        for key, at in ended.items():
            ApiToken.objects.filter(key=key, ended_at=None).update(ended_at=at)
        for cluster_id in Ledger.objects.values_list("cluster_id", flat=True):
            ledger.start_new_history(cluster_id)


def _require_known(applied: set[tuple[str, str]]) -> None:
    """Refuse backups of a newer version. Raises CommandError."""
    loader = MigrationLoader(None)
    replaced = {key for migration in loader.disk_migrations.values() for key in migration.replaces}
    apps = {app for app, _name in loader.disk_migrations}
    if unknown := {key for key in applied if key[0] in apps} - set(loader.disk_migrations) - replaced:
        names = ", ".join(sorted(f"{app}.{name}" for app, name in unknown))
        raise CommandError(f"The backup was made by a newer version of the console (unknown migrations: {names}).")


def _sessions() -> list[Session]:
    """Return the current sessions, or none if the database is damaged."""
    try:
        return list(Session.objects.filter(expire_date__gt=timezone.now()))
    except DatabaseError:
        return []


def _revoked_screens() -> dict[str, datetime | None]:
    """Return when each screen was revoked, by the digest of its key. The backup may be older than that."""
    try:
        return dict(Screen.objects.filter(revoked_at__isnull=False).values_list("key_digest", "revoked_at"))
    except DatabaseError:
        return {}


def _ended_tokens() -> dict[str, datetime | None]:
    """Return when each token was ended, by its key. The backup may be older than that."""
    try:
        return dict(ApiToken.objects.filter(ended_at__isnull=False).values_list("key", "ended_at"))
    except DatabaseError:
        return {}
