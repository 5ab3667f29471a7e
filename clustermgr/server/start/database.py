"""Migrates the database if necessary. Each start asks the database itself, because it may have been replaced."""

from collections.abc import Callable

from django.apps import apps
from django.contrib.auth import get_permission_codename
from django.contrib.auth.models import Permission, User
from django.core.management import CommandError, call_command
from django.db import connection

from clustermgr.server import database_in_use
from clustermgr.server.upgrades.stored_format import difference


def migrate_if_needed(announce: Callable[[str], None] = lambda text: None) -> None:
    """Migrate, unless nothing would change. Raises CommandError."""
    if difference() or not _has_all_permissions():
        require_own_database()
        announce("Preparing the database ...")
        call_command("migrate", verbosity=0)


def require_own_database() -> None:
    """Raise CommandError if the database has no users, and the folder belongs to a console on another database."""
    if User._meta.db_table in connection.introspection.table_names() and User.objects.exists():
        return
    try:
        refusal = database_in_use.setup_refusal()
    except OSError as error:
        raise CommandError(f"No new console was set up: {error.filename} cannot be read: {error.strerror}.") from error
    if refusal:
        raise CommandError(refusal)


def _has_all_permissions() -> bool:
    """Whether the last `migrate` has ended: its last step adds the permissions of new tables."""
    stored = set(Permission.objects.values_list("content_type__app_label", "codename"))
    for table in (model._meta for model in apps.get_models()):
        usual = [get_permission_codename(action, table) for action in table.default_permissions]
        if any((table.app_label, name) not in stored for name in (*usual, *dict(table.permissions))):
            return False
    return True
