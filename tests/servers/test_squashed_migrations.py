"""In PostgreSQL, too, the squashed migrations give the same database as those that they replace."""

import os
from contextlib import contextmanager
from uuid import uuid4

import psycopg
import pytest
from psycopg import sql

from tests.released.step_by_step import migrate_step_by_step
from tests.support.console_process import Console

pytestmark = [pytest.mark.servers, pytest.mark.thorough]

QUESTIONS = (
    """SELECT table_name, column_name, udt_name, character_maximum_length, is_nullable, column_default, is_identity
    FROM information_schema.columns WHERE table_schema = 'public'""",
    "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'",
    """SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid)
    FROM pg_constraint WHERE connamespace = 'public'::regnamespace""",
    "SELECT app, name FROM django_migrations",
    """SELECT app_label, model, codename, name
    FROM django_content_type AS type LEFT JOIN auth_permission ON content_type_id = type.id""",
)


def test_a_new_database_has_the_same_tables_and_rows_as_one_that_was_migrated_step_by_step(tmp_path):
    with empty_database() as new, empty_database() as old:
        migrate_step_by_step(tmp_path, old)
        for address in (new, old):
            Console(tmp_path, DATABASE_URL=address).manage("migrate", "--verbosity", "0")
        assert _described(new) == _described(old)


@contextmanager
def empty_database():
    name = f"empty_{uuid4().hex}"
    address = os.environ["DATABASE_URL"]
    with psycopg.connect(address, autocommit=True) as server:
        server.execute(sql.SQL("CREATE DATABASE {}").format(sql.Identifier(name)))
        try:
            yield f"{address.rpartition('/')[0]}/{name}"
        finally:
            server.execute(sql.SQL("DROP DATABASE {} WITH (FORCE)").format(sql.Identifier(name)))


def _described(address):
    """Return the definitions, the migrations, the permissions, and the number of rows in each table."""
    with psycopg.connect(address) as database:
        found = {row for question in QUESTIONS for row in database.execute(question)}
        for (table,) in database.execute("SELECT tablename FROM pg_tables WHERE schemaname = 'public'").fetchall():
            [(rows,)] = database.execute(sql.SQL("SELECT count(*) FROM {}").format(sql.Identifier(table)))
            found.add((table, rows))
    return found
