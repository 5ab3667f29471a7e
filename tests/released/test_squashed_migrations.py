"""A new database gets squashed migrations, an older one those that they replace. Both must end the same."""

import pytest
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.state import ProjectState

from tests.released.sqlite_files import rows_of, structure_of
from tests.released.step_by_step import migrate_step_by_step
from tests.support.console_process import Console
from tests.support.migrated_database import with_database


@pytest.fixture
def loader(settings):
    settings.MIGRATION_MODULES = {}
    return MigrationLoader(None)


def test_a_new_database_runs_none_of_the_replaced_migrations(loader):
    assert {app for app, _name in loader.replacements} == {"clusters", "vms"}
    for app in ("clusters", "vms"):
        [first] = loader.graph.root_nodes(app)
        assert first in loader.replacements


def test_a_squashed_migration_needs_no_more_than_those_that_it_replaces(loader):
    """Otherwise Django refuses a database that has all of those, but lacks the additional one."""
    for squashed in loader.replacements.values():
        needed = {key for replaced in squashed.replaces for key in loader.disk_migrations[replaced].dependencies}
        assert set(squashed.dependencies) <= needed


def test_the_squashed_migrations_describe_the_same_models_as_those_that_they_replace(loader):
    at_once = ProjectState()
    in_steps = ProjectState()
    for _key, squashed in sorted(loader.replacements.items()):
        squashed.mutate_state(at_once, preserve=False)
        for replaced in squashed.replaces:
            loader.disk_migrations[replaced].mutate_state(in_steps, preserve=False)
    assert _described(at_once) == _described(in_steps)


def _described(state):
    return {
        key: (
            {name: field.deconstruct()[1:] for name, field in model.fields.items()},
            {name: value for name, value in model.options.items() if value != []},
        )
        for key, model in state.models.items()
    }


@pytest.mark.thorough
def test_a_new_database_has_the_same_tables_and_rows_as_one_that_was_migrated_step_by_step(tmp_path):
    new = with_database(tmp_path / "new")
    old = tmp_path / "old"
    migrate_step_by_step(old)
    Console(old, DATABASE_URL="", REDIS_URL="").manage("migrate", "--verbosity", "0")
    assert structure_of(new) == structure_of(old)
    assert _rows_without_numbers(new) == _rows_without_numbers(old)


def _rows_without_numbers(folder):
    """Django numbers content types and permissions in no particular order."""
    rows = rows_of(folder)
    types = {number: (row["app_label"], row["model"]) for number, row in rows.pop("django_content_type").items()}
    permissions = rows.pop("auth_permission").values()
    named = sorted((types[row["content_type_id"]], row["codename"], row["name"]) for row in permissions)
    return rows, sorted(types.values()), named
