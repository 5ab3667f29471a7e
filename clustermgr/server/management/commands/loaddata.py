"""Django's `loaddata`, which refuses the two mistakes of a repeated move to PostgreSQL.

A dump of a whole console is recognized by its audit log. Other fixtures load as in any Django project.
"""

from collections.abc import Sequence
from typing import Any

from django.contrib.auth.models import User
from django.core.management.base import CommandError
from django.core.management.commands import loaddata
from django.core.serializers.base import DeserializedObject

from clustermgr.server.upgrades import registry
from clusters.models import AuditEntry

ADVICE = "Nothing was loaded. A dump belongs into an empty database; use `manage.py restore` to return to a backup."
IN_USE = f"A console is running on this database. {ADVICE}"
HAS_NEWER_DATA = f"This database has changes that the dump lacks, and loading would revert some of them. {ADVICE}"
EMPTY = (
    "The file contains no data, and the database has no users. If `dumpdata` read the new database, repeat it "
    "without DATABASE_URL."
)


class Command(loaddata.Command):
    def loaddata(self, fixture_labels: Sequence[str]) -> None:
        """Runs in a transaction, so that a refusal changes nothing. Raises CommandError."""
        running = registry.running()  # before the dump replaces the rows of the processes
        self._is_in_use = bool(running.registered or running.unregistered)
        self._audit_entries = 0
        super().loaddata(fixture_labels)
        if not self.fixture_object_count and not User.objects.exists():
            raise CommandError(EMPTY)

    def save_obj(self, obj: DeserializedObject) -> bool:
        is_saved = super().save_obj(obj)
        if is_saved and isinstance(obj.object, AuditEntry):
            if self._is_in_use:
                raise CommandError(IN_USE)
            self._audit_entries += 1
        return is_saved

    def reset_sequences(self, connection: Any, models: Any) -> None:
        """The last step before Django reports success, and the only one that a rollback does not undo."""
        if self._audit_entries and AuditEntry.objects.count() > self._audit_entries:
            raise CommandError(HAS_NEWER_DATA)
        super().reset_sequences(connection, models)
