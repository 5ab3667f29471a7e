"""Writes a complete backup of the database, also while the console runs.

The backup contains no sessions, because anyone who reads one could use it to sign in. It does not contain the keys of
stored credentials either, because together they would decrypt every SSH key and password.
"""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand
from django.db import DatabaseError, connection

from clustermgr.server.backups import postgresql, sqlite
from clustermgr.server.configuration import databases
from clustermgr.server.configuration.environment import text
from clustermgr.server.database_access import require_tables
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent


class Command(BaseCommand):
    help = "Write a backup of the database to a new file that only its owner can read."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, help="new file; an existing file is not replaced")

    def handle(self, *args: Any, **options: Any) -> None:
        """Write the backup, and print what it does not contain."""
        backup: Path = options["file"]
        if connection.vendor == "sqlite":
            sqlite.save(Path(connection.settings_dict["NAME"]), backup)
        else:
            require_tables()  # pg_dump also succeeds without them
            postgresql.save(connection.settings_dict, backup)
        try:
            record(AuditEvent.BACKUP_WRITTEN, None, str(backup.absolute()))
        except DatabaseError as error:  # a backup is made before an upgrade, and of a database on a full disk
            self.stderr.write(f"The backup could not be recorded in the audit log: {error}")
        self.stdout.write(
            f"The backup is in {backup} ({backup.stat().st_size / 1e6:.1f} MB). Its integrity was checked."
        )
        place = "CLUSTERMGR_AUDIT_KEYS" if text("CLUSTERMGR_AUDIT_KEYS") else settings.VAR_DIR / "audit-keys"
        self.stdout.write(f"Not included: {place}, which proves the seals of the audit log. Copy it to another place.")
        if settings.CREDENTIAL_KEYS:
            self.stdout.write("Not included: the keys in CLUSTERMGR_CREDENTIAL_KEYS. Store them in another place.")
        elif Path(settings.CREDENTIAL_KEYS_FILE).exists():
            kept = settings.CREDENTIAL_KEYS_FILE
            self.stdout.write(
                f"Not included: {kept}, which decrypts stored SSH keys and passwords. Copy it to another place."
            )
        self.stdout.write(f"This is a backup of {databases.description(connection.settings_dict)}.")
