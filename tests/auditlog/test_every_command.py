"""Every management command that changes something, or hands out data, has an entry for its act and for its refusal."""

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, get_commands
from django.core.management.base import BaseCommand

from clustermgr import command
from clustermgr.accounts.services.factors import stored as factors
from clustermgr.server.backups import postgresql, sqlite
from tests.auditlog.stored import new_entries
from tests.support.source_code import PRODUCT

ACTS = {
    "addcluster": ("trial --backend simulator", "cluster-changed", "ams --backend simulator"),
    "backup": ("backup.sqlite3", "backup-written", "absent/backup.sqlite3"),
    "copycluster": ("ams", "cluster-copied", "absent"),
    "createtoken": ("ci --user alice", "token-changed", "ci --user absent"),
    "createvm": ("ams WEB-77 --as alice", "operation-requested", "ams WEB-77 --as bob"),
    "resetcluster": ("ams", "cluster-changed", "absent"),
    "resetfactor": ("alice", "factor-removed", "absent"),
    "rotatekeys": ("", "keys-rotated", None),
    "createsuperuser": ("--noinput --username new --email a@example.org", "rights-changed", "--noinput"),
}
"""The arguments of an act, its event, and arguments that are refused."""
# A restore needs a database file, and a dump brings its own log; the others change recorded tables.
IN_OWN_TESTS = {"restore", "loaddata", "loaddemo", "removedemo", "firststart"}
WITHOUT_ACT = """checkaudit checkupgrade installnovnc makemessages migrate scenario selftest validatecluster
    writeendpoint""".split()


@pytest.fixture
def run(alice, bob, tmp_path, monkeypatch, settings):
    """Run a command as `manage.py` does, but in the transaction of the test."""

    def save(database, file):
        if not file.parent.exists():
            raise CommandError("The folder does not exist.")
        file.write_bytes(b"")

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("django.core.management.base.connections.close_all", lambda: None)
    monkeypatch.setattr(BaseCommand, "check", lambda *arguments, **options: None)
    for module in (sqlite, postgresql):
        monkeypatch.setattr(module, "save", save)
    settings.CREDENTIAL_KEYS, settings.CREDENTIAL_KEYS_FILE = [], tmp_path / "keys"
    User.objects.get(username="alice").authenticator_set.create(type=factors.RECOVERY, data={})
    return lambda name, arguments: command.execute(["manage.py", name, *arguments.split()])


def test_every_command_is_listed():
    own = {name for name, app in get_commands().items() if app.startswith(PRODUCT)}
    assert own == {*ACTS, *IN_OWN_TESTS, *WITHOUT_ACT, *command.SERVERS} - {"createsuperuser"}
    assert ACTS.keys() <= command.CHANGING


@pytest.mark.slow
def test_each_command_records_its_act_and_its_refusal(run):
    for name, (arguments, event, refused) in ACTS.items():
        if refused:
            with new_entries() as found, pytest.raises(SystemExit):
                run(name, refused)
            assert [(entry.event.endswith("-refused"), entry.subject) for entry in found] == [(True, f"command {name}")]
        with new_entries(event) as found:
            run(name, arguments)
        assert {(entry.way, entry.details["command"]) for entry in found} == {("command", name)}
