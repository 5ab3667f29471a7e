"""Creates the tables of an empty database in their final form, because all migrations in turn take 15 seconds.

Django builds most models again after each step of a migration. Databases that have tables always take that way.
"""

from django.db import connection
from django.db.migrations import Migration, RunPython, RunSQL, SeparateDatabaseAndState
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.operations.base import Operation

NEEDLESS_WHEN_EMPTY = frozenset(
    {
        "account.0006_emailaddress_lower",
        "account.0008_emailaddress_unique_primary_email_fixup",
        "auth.0011_update_proxy_permissions",
        "clusters.0020_cluster_traits",
        "clusters.0028_alerts_to_send",
        "clusters.0030_numbers_of_masked_names",
        "clusters.0064_roles_deleted_earlier",
        "contenttypes.0002_remove_content_type_name",
    }
)
"""The migrations whose own code only changes stored rows. Any other one with own code makes all migrations run."""


def create_if_empty() -> bool:
    """Create all tables and record all migrations, in one transaction. Return whether that was done.

    `migrate` has to follow, because it adds the permissions.
    """
    if connection.introspection.table_names():
        return False
    executor = MigrationExecutor(connection)
    migrations = [migration for migration, _ in executor.migration_plan(executor.loader.graph.leaf_nodes())]
    if not migrations or any(map(has_to_run, migrations)):
        return False
    with connection.schema_editor() as editor:
        editor.create_model(executor.recorder.Migration)
        for model in executor.loader.project_state().apps.get_models():
            if model._meta.can_migrate(connection):
                editor.create_model(model)
        for migration in migrations:
            executor.record_migration(migration)  # type: ignore[arg-type, call-arg]  # the stubs describe it wrongly
    return True


def has_to_run(migration: Migration) -> bool:
    """Whether the migration may do more to an empty database than the final models say."""
    return str(migration) not in NEEDLESS_WHEN_EMPTY and any(map(_has_own_code, migration.operations))


def _has_own_code(operation: Operation) -> bool:
    if isinstance(operation, SeparateDatabaseAndState):
        return bool(operation.database_operations)
    return isinstance(operation, RunPython | RunSQL) or not type(operation).__module__.startswith("django.db.")
