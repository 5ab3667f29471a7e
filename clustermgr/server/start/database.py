"""Migrates the database if necessary. Each start asks the database itself, because it may have been replaced."""

from collections.abc import Callable

from django.apps import apps
from django.contrib.auth import get_permission_codename
from django.contrib.auth.models import Permission
from django.core.management import call_command

from clustermgr.server.upgrades.stored_format import difference


def migrate_if_needed(announce: Callable[[str], None] = lambda text: None) -> None:
    """Migrate, unless nothing would change. Raises CommandError."""
    if difference() or not _has_all_permissions():
        announce("Preparing the database ...")
        call_command("migrate", verbosity=0)


def _has_all_permissions() -> bool:
    """Whether the last `migrate` has ended: its last step adds the permissions of new tables."""
    stored = set(Permission.objects.values_list("content_type__app_label", "codename"))
    for table in (model._meta for model in apps.get_models()):
        usual = [get_permission_codename(action, table) for action in table.default_permissions]
        if any((table.app_label, name) not in stored for name in (*usual, *dict(table.permissions))):
            return False
    return True
