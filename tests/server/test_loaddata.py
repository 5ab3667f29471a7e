"""Repeating a step of the move to PostgreSQL reverts nothing, and an empty dump is no success."""

import pytest
from django.contrib.auth.models import Group, User
from django.core.management import CommandError, call_command

from clustermgr.server.upgrades import registry
from clusters.models import AuditEntry

pytestmark = pytest.mark.django_db


def dump_of(folder, *labels):
    file = folder / "console.jsonl"
    call_command("dumpdata", *labels, format="jsonl", output=file, verbosity=0)
    return file


@pytest.fixture
def dump(tmp_path):
    User.objects.create_user("helpdesk")
    assert AuditEntry.objects.exists()
    return dump_of(tmp_path, "auth.user", "clusters")


def test_a_dump_does_not_enable_an_account_that_was_disabled_since(dump, capsys):
    user = User.objects.get()
    user.is_active = False
    user.save()
    with pytest.raises(CommandError, match="has changes that the dump lacks"):
        call_command("loaddata", dump)
    assert not User.objects.get().is_active
    assert "Installed" not in capsys.readouterr().out


def test_a_dump_is_not_loaded_under_a_running_console(dump):
    registry.report_alive("127.0.0.1:8000", controls=True)
    with pytest.raises(CommandError, match="A console is running"):
        call_command("loaddata", dump, verbosity=0)


def test_a_dump_can_be_loaded_again_before_anything_has_changed(dump, capsys):
    call_command("loaddata", dump)
    assert "Installed" in capsys.readouterr().out


def test_another_fixture_is_loaded_under_a_running_console(tmp_path):
    Group.objects.create(name="night shift")
    fixture = dump_of(tmp_path, "auth.group")
    Group.objects.all().delete()
    registry.report_alive("127.0.0.1:8000", controls=True)
    call_command("loaddata", fixture, verbosity=0)
    assert Group.objects.filter(name="night shift").exists()


def test_the_dump_of_the_new_database_is_no_move(tmp_path):
    empty = dump_of(tmp_path, "auth.user")
    with pytest.warns(RuntimeWarning), pytest.raises(CommandError, match="repeat it without DATABASE_URL"):
        call_command("loaddata", empty, verbosity=0)


def test_an_empty_fixture_only_warns_in_a_console_with_users(tmp_path):
    empty = dump_of(tmp_path, "auth.user")
    User.objects.create_user("helpdesk")
    with pytest.warns(RuntimeWarning, match="No fixture data"):
        call_command("loaddata", empty, verbosity=0)
