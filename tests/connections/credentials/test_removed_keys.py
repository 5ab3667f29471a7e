"""A key that `rotatekeys` removes stays recoverable for 30 days, unless it is destroyed on purpose."""

import stat
from datetime import timedelta
from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection
from django.utils import timezone

from clustermgr.server.configuration import databases
from clustermgr.server.key_retention import review_removed_keys
from clusters.credentials import keyring, stored_secrets
from clusters.credentials.keyring import UnreadableSecret
from clusters.models import AuditEntry, Ledger, Secret

pytestmark = pytest.mark.django_db

SECRET = "correct horse battery staple"
PUT_BACK = "put back, because this database needs them"


@pytest.fixture(autouse=True)
def folder(settings, tmp_path):
    settings.VAR_DIR = tmp_path
    return tmp_path


@pytest.fixture
def elsewhere():
    """A secret of another database with the same keys."""
    stored_secrets.save("mail", SECRET)
    row = Secret.objects.get()
    Secret.objects.all().delete()
    return row


def rotate(*options):
    output = StringIO()
    call_command("rotatekeys", *options, stdout=output)
    return output.getvalue()


def is_readable(row):
    try:
        return stored_secrets._decrypt(row) == SECRET
    except UnreadableSecret:
        return False


def make_older(days):
    ((day, file),) = keyring.removed_files().items()
    file.rename(keyring.removed_file(day - timedelta(days=days)))


def test_rotations_on_the_wrong_database_lose_no_secret(elsewhere):
    rotate()
    output = rotate().splitlines()
    assert is_readable(elsewhere)
    ((day, file),) = keyring.removed_files().items()
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert output[:2] == ["Credentials encrypted with the new key: 0", "Old keys removed: 1"]
    assert f"recoverable until {day + timedelta(days=30)}, in {file}." in output[2]
    assert output[3] == f"The command worked on {databases.description(connection.settings_dict)}."


def test_no_key_is_added_before_the_database_has_answered(elsewhere):
    def fail(*_):
        raise OperationalError

    before = keyring.read_keys()
    with connection.execute_wrapper(fail), pytest.raises(OperationalError):
        rotate()
    assert keyring.read_keys() == before


def test_the_first_rotation_has_nothing_to_keep():
    assert "recoverable" not in rotate()
    assert not keyring.removed_files()


@pytest.mark.parametrize(("days", "stays"), [(30, True), (31, False)])
def test_a_removed_key_is_destroyed_after_30_days(elsewhere, caplog, days, stays):
    rotate()
    make_older(days)
    review_removed_keys()
    assert is_readable(elsewhere) is stays
    assert PUT_BACK not in caplog.text


def test_no_key_is_destroyed_after_a_jump_of_the_clock(elsewhere, lab):
    rotate()
    make_older(365)
    Ledger.objects.update(cleaned_at=timezone.now() - timedelta(days=365))
    review_removed_keys()
    assert is_readable(elsewhere)


def test_a_console_puts_back_only_the_keys_that_it_needs_however_late(elsewhere, caplog):
    rotate()
    rotate()
    (newest,) = keyring.read_keys()
    make_older(365)
    elsewhere.save()
    review_removed_keys()
    assert [key.id for key in keyring.read_keys()] == [newest.id, elsewhere.key_id]
    assert not keyring.removed_files()
    assert f"{PUT_BACK}: 1" in caplog.text


def test_a_key_is_put_back_once_and_never_encrypts_again(elsewhere, keys_file):
    rotate()
    keys_file.unlink()
    assert [keyring.recover_keys({elsewhere.key_id}) for _ in range(2)] == [1, 0]
    assert keyring.encrypt(SECRET).key_id != elsewhere.key_id


def test_the_file_of_removed_keys_can_be_appended_to_the_keys(elsewhere, keys_file):
    rotate()
    (file,) = keyring.removed_files().values()
    keys_file.write_text(keys_file.read_text() + file.read_text())
    file.unlink()
    assert is_readable(elsewhere)


def test_a_second_copy_of_the_current_key_does_not_remove_it(keys_file):
    key = keyring.add_key()
    keys_file.write_text(keys_file.read_text() * 2)
    keyring.remove_unused_keys((), timezone.now().date())
    assert keyring.read_keys()[0] == key


def test_keys_in_the_environment_are_the_only_ones(elsewhere, settings):
    rotate()
    settings.CREDENTIAL_KEYS = keyring.read_keys()[0].text
    assert not is_readable(elsewhere)
    with pytest.raises(CommandError, match="remove the old key from the variable"):
        rotate("--destroy-old", "--noinput")
    assert "Old keys removed" not in rotate()
    assert AuditEntry.objects.latest("pk").details["keeps_old_keys"]


@pytest.mark.parametrize(
    ("options", "expected"),
    [((), (False, False)), (("--keep-old",), (True, False)), (("--destroy-old", "--noinput"), (False, True))],
)
def test_the_audit_log_says_what_happened_to_the_old_keys(options, expected):
    rotate(*options)
    details = AuditEntry.objects.get(event="keys-rotated").details
    assert (details["keeps_old_keys"], details["destroys_old_keys"]) == expected


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_recorded", [False, True])
def test_a_leaked_key_can_be_destroyed_at_once(elsewhere, folder, monkeypatch, is_recorded):
    database = databases.description(connection.settings_dict)
    if is_recorded:
        (folder / "database-in-use").write_text(database)
    stored_secrets.save("own", SECRET)
    rotate()
    make_older(3)
    old = [keyring.read_keys()[0].text, keyring._removed_keys()[elsewhere.key_id].text]
    monkeypatch.setattr("builtins.input", lambda question: "yes" if database in question else "no")
    assert "All removed keys are destroyed." in rotate("--destroy-old")
    assert not [file for file in folder.iterdir() for key in old if key in file.read_text()]
    assert stored_secrets.read("own") == SECRET


def test_a_secret_that_cannot_be_read_keeps_its_removed_key(elsewhere):
    rotate()
    elsewhere.name = "another context"
    elsewhere.save()
    with pytest.raises(CommandError, match="could not be read"):
        call_command("rotatekeys", "--destroy-old", "--noinput", stdout=StringIO(), stderr=StringIO())
    assert elsewhere.key_id in {key.id for key in keyring.read_keys()}


@pytest.mark.parametrize("typed", ["no\n", ""])
def test_nothing_is_destroyed_without_a_confirmation(elsewhere, monkeypatch, typed):
    monkeypatch.setattr("sys.stdin", StringIO(typed))
    with pytest.raises(CommandError, match="Nothing was changed"):
        rotate("--destroy-old")
    assert [key.id for key in keyring.read_keys()] == [elsewhere.key_id]


def test_nothing_is_destroyed_from_another_database_than_that_of_the_console(elsewhere, folder):
    (folder / "database-in-use").write_text("the PostgreSQL database console on db2")
    with pytest.raises(CommandError, match="last ran on the PostgreSQL database console on db2"):
        rotate("--destroy-old", "--noinput")
    assert is_readable(elsewhere)
