"""Compares the stored format of this version with that of the database.

The stored format is the list of migrations. A change of what is stored as JSON needs a migration, too, even an empty
one (`tests/released/test_stored_shapes.py`). Only the names of the files are read, because importing them is slow.
"""

import pkgutil
from dataclasses import dataclass
from functools import cache
from hashlib import sha256
from importlib.util import find_spec

from django.apps import apps
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

Migrations = frozenset[tuple[str, str]]
"""Each has the label of its app, and its name."""


@dataclass(frozen=True, slots=True)
class Difference:
    """The migrations that the database lacks, and those of a newer version that it has. False if there are none."""

    missing: tuple[str, ...] = ()
    unknown: tuple[str, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.missing or self.unknown)


def difference() -> Difference:
    """Return how the database differs from this version. Raises django.db.Error."""
    known = own_migrations()
    applied = _applied()
    own_apps = {app for app, _name in known}
    unknown = frozenset(key for key in applied - known if key[0] in own_apps)
    return Difference(_names(known - applied), _names(unknown))


def own_format() -> str:
    """Return the name of the stored format of this version: the number of its migrations, and their digest."""
    names = _names(own_migrations())
    return f"{len(names)}-{sha256(' '.join(names).encode()).hexdigest()[:6]}"


@cache
def own_migrations() -> Migrations:
    """Return the migrations that this version had when the process started."""
    return frozenset((app.label, name) for app in apps.get_app_configs() for name in _files(app.label))


def _files(app: str) -> list[str]:
    package, _is_explicit = MigrationLoader.migrations_module(app)
    spec = find_spec(package) if package else None
    found = pkgutil.iter_modules(spec.submodule_search_locations or ()) if spec else ()
    return [module.name for module in found if not module.ispkg and module.name[0] not in "_~"]


def _applied() -> Migrations:
    recorder = MigrationRecorder(connection)
    return frozenset(recorder.migration_qs.values_list("app", "name") if recorder.has_table() else ())


def _names(migrations: Migrations) -> tuple[str, ...]:
    return tuple(sorted(f"{app}.{name}" for app, name in migrations))
