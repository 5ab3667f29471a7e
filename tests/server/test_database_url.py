"""How `DATABASE_URL` is read."""

import pytest

from clustermgr.server.configuration import databases
from clustermgr.server.configuration.environment import SettingError


def test_sqlite_locks_at_the_start_of_a_transaction() -> None:
    options = databases.configuration("sqlite:////tmp/console.sqlite3")["OPTIONS"]
    assert options["transaction_mode"] == "IMMEDIATE"
    assert "journal_mode=WAL" in options["init_command"]


def test_committed_data_survives_a_power_failure() -> None:
    assert "synchronous=FULL" in databases.configuration("sqlite:////tmp/console.sqlite3")["OPTIONS"]["init_command"]


def test_postgresql_uses_a_connection_pool() -> None:
    assert databases.configuration("postgres://console@127.0.0.1/console")["OPTIONS"]["pool"]["max_size"] > 1


@pytest.mark.parametrize("url", ["sqlite:////tmp/console.sqlite3", "postgres://console@127.0.0.1/console"])
def test_connections_are_closed_after_each_request(url: str) -> None:
    assert databases.configuration(url)["CONN_MAX_AGE"] == 0


def test_options_in_the_address_are_kept() -> None:
    database = databases.configuration("postgres://console@127.0.0.1/console?sslmode=require")
    assert database["OPTIONS"]["sslmode"] == "require"


def test_other_databases_are_refused() -> None:
    with pytest.raises(ValueError, match="not mysql"):
        databases.configuration("mysql://console@127.0.0.1/console")


@pytest.mark.parametrize(("url", "cause"), [
    ("postgress://console:s3cret@db1/console", "must begin with postgres://"),
    ("console:s3cret@db1/console", "must begin with postgres://"),
    ("postgres://console:s3cret@db1:873o/console", "port is not valid"),
    ("postgres://console:s3cret/x@db1/console", "%2F"),
    ("postgres://console:12/s3cret@db1/console", "password ends too early"),
    ("postgres://console:12/s3cret#x@db1/console", "password ends too early"),
    ("postgres:/console:s3cret@db1/console", "two slashes"),
    ("postgres:///console:s3cret@db1", "two slashes"),
    ("postgres:/db1/console", "two slashes"),
    ("postgres://console:s3cret@db1", "name of the database is missing"),
    ("postgres://console:s3cret@db1/" + "x" * 64, "too long"),
])  # fmt: skip
def test_a_typing_error_is_named_without_the_password(url, cause):
    with pytest.raises(SettingError, match=f"DATABASE_URL: .*{cause}") as refusal:
        databases.configuration(url)
    assert "s3cret" not in str(refusal.value)


@pytest.mark.parametrize(("url", "name"), [
    ("postgres:/console", "console"),
    ("postgres://me@site:p@ss@db1/a@b", "a@b"),
    ("postgres:///console?host=/run/postgresql&user=me@site", "console"),
    ("postgres://console@%2Frun%2Fpostgresql/console", "console"),
])  # fmt: skip
def test_an_unusual_address_is_accepted(url, name):
    assert databases.configuration(url)["NAME"] == name
