"""`checkupgrade` says how to upgrade. `migrate` and `serve` refuse to let two stored formats meet."""

from contextlib import suppress
from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.core.management.commands import migrate
from django.db import OperationalError

from clustermgr.server.backups import occupancy
from clustermgr.server.upgrades import refusals, registry, stored_format
from clusters.ledger import lease, processes
from clusters.models import Process
from clusters.operations import services
from tests.server.upgrades.conftest import other_process
from tests.support.source_code import ROOT

SECOND, THIRD = ("clusters", "0002_second"), ("clusters", "0003_third")


@pytest.fixture(autouse=True)
def _leave_process_unchanged(monkeypatch, settings):
    """A console keeps its lock and its settings until its process ends. Later tests would meet them."""
    monkeypatch.setattr(occupancy, "_lock", lambda kind: 0)
    settings.ALLOWED_HOSTS = list(settings.ALLOWED_HOSTS)
    settings.PEER_ADDRESS_IS_REAL = settings.PEER_ADDRESS_IS_REAL


@pytest.fixture
def migrates(applied, monkeypatch):
    """Run `migrate`, and return whether Django's own command was reached."""

    def run(*arguments):
        calls = []
        monkeypatch.setattr(migrate.Command, "handle", lambda *_, **options: calls.append(options))
        with suppress(CommandError):
            call_command("migrate", *arguments)
        return bool(calls)

    return run


def check_upgrade():
    output = StringIO()
    try:
        call_command("checkupgrade", stdout=output)
    except SystemExit as end:
        return end.code, output.getvalue()
    return 0, output.getvalue()


def test_the_stored_format_has_the_migrations_of_all_apps(settings):
    settings.MIGRATION_MODULES = {}
    found = stored_format.own_migrations.__wrapped__()
    assert {(path.parts[-3], path.stem) for path in ROOT.glob("*/migrations/0*.py")} < found
    assert ("auth", "0001_initial") in found
    assert not [name for _app, name in found if name.startswith("_")]


def test_with_the_same_format_processes_can_be_replaced_one_by_one(applied):
    other_process(stored_format=stored_format.own_format())
    applied.add(("removed_app", "0001_initial"))
    code, text = check_upgrade()
    assert code == 0
    assert "can be replaced one by one" in text
    assert "web-2, process 7: version 0.9+abc" in text


@pytest.mark.parametrize("chosen", ["", "ALLOW_HTTP", "BEHIND_HTTPS"])
def test_the_variable_for_plain_http_is_named_until_a_way_is_chosen(applied, settings, chosen):
    settings.ALLOW_HTTP, settings.BEHIND_HTTPS = chosen == "ALLOW_HTTP", chosen == "BEHIND_HTTPS"
    applied.remove(SECOND)
    assert ("CLUSTERMGR_ALLOW_HTTP=yes" in check_upgrade()[1]) == (not chosen)


def test_a_missing_migration_needs_a_stop(applied):
    applied.remove(SECOND)
    code, text = check_upgrade()
    assert code == 3
    assert "Stop all processes first" in text
    assert "missing migrations: clusters.0002_second" in text


def test_a_newer_database_is_refused_by_every_command(applied):
    applied.add(THIRD)
    assert check_upgrade()[0] == 4
    for command in ("migrate", "runcontroller"):
        with pytest.raises(CommandError, match=r"newer than this version.*clusters\.0003_third.*restore a backup"):
            call_command(command)


def test_serve_names_the_remedy_for_an_older_database(applied):
    applied.remove(SECOND)
    with pytest.raises(CommandError, match=r"older than this version.*run `manage.py migrate`"):
        call_command("serve", port=0)


def test_a_console_may_start_before_its_database(applied, monkeypatch):
    def fail():
        calls.append("failed")
        raise OperationalError

    calls = []
    monkeypatch.setattr(stored_format, "_applied", fail)
    refusals.require_own_format()
    assert calls == ["failed"]


@pytest.mark.parametrize("command", ["migrate", "run"])
def test_no_migration_begins_while_a_process_of_another_format_runs(applied, command):
    applied.remove(SECOND)
    other_process()
    with pytest.raises(CommandError, match=r"(?s)not migrated.*web-2, process 7.*Stop them.*--while-running"):
        call_command(command)


@pytest.mark.parametrize("option", ["--while-running", "--plan", "--check"])
def test_an_override_and_options_that_change_nothing_are_not_refused(applied, migrates, option):
    applied.remove(SECOND)
    other_process()
    assert not migrates()
    assert migrates(option)


def test_without_new_migrations_only_a_target_is_refused(migrates):
    other_process(stored_format=stored_format.own_format())
    assert migrates()
    assert not migrates("clusters", "0001")


def test_processes_that_have_ended_do_not_delay_a_migration(applied, migrates):
    applied.remove(SECOND)
    other_process(seconds_ago=31)
    machine, pid, _started, _chance = processes.own_name().split(".")
    killed = other_process(name=f"{machine}.{pid}.1.a")
    lease.acquire(services.add_cluster("ams", "ams", "simulator").pk, killed.name, lease.clock())
    assert migrates()
    killed.delete()  # as a released version, which does not register
    assert migrates()


def test_a_released_version_is_found_by_its_lease(applied, settings):
    settings.LEASE_SECONDS = 600
    applied.remove(SECOND)
    lease.acquire(services.add_cluster("ams", "ams", "simulator").pk, "elsewhere.7.1.a", lease.clock())
    with pytest.raises(CommandError, match=r"a process of a version before 1\.1"):
        call_command("migrate")


def test_a_process_registers_once_and_removes_old_rows(applied):
    other_process(seconds_ago=601)
    registry.report_alive("http://127.0.0.1:8000/", controls=True)
    registry.report_alive("http://127.0.0.1:8000/", controls=False)
    assert list(Process.objects.values_list("name", "controls")) == [(processes.own_name(), False)]
    registry.report_stopped()
    assert not Process.objects.exists()
