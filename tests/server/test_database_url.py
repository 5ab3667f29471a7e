"""How `DATABASE_URL` is read."""

import pytest

from clustermgr.server.configuration import databases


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
