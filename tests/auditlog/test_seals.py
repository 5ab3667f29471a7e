"""One changed, removed or inserted entry is found, and an honest log never looks changed."""

import gzip
from datetime import timedelta
from io import StringIO

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import Group, User
from django.core.management import CommandError, call_command
from django.db.models import F
from django.utils import timezone

from clustermgr.auditlog.domain import formats
from clustermgr.auditlog.domain.findings import SealFault, SealFinding
from clustermgr.auditlog.services import checking, sealing
from clustermgr.auditlog.worker import sealing as worker
from clustermgr.server.configuration import keyfile
from clustermgr.server.configuration.environment import SettingError
from clusters.audit import entries
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.models import AuditChain, AuditEntry
from tests.auditlog.stored import write
from tests.support.saved_forms import SAVED

pytestmark = pytest.mark.django_db
LONG_AGO = timezone.now() - timedelta(days=401)


@pytest.fixture(autouse=True)
def small_batches(monkeypatch):
    monkeypatch.setattr(checking, "BATCH", 3)
    monkeypatch.setattr(sealing, "BATCH", 4)


def findings():
    return checking.check_all().inspection.findings


def entry(number):
    return AuditEntry.objects.filter(number=number)


def checkaudit(*arguments):
    """Return whether the command succeeds, and what it prints."""
    printed = StringIO()
    try:
        call_command("checkaudit", *arguments, stdout=printed)
    except CommandError as error:
        return False, f"{printed.getvalue()}{error}"
    return True, printed.getvalue()


def test_an_untouched_log_is_intact():
    assert checkaudit()[0]
    write(10)
    is_intact, printed = checkaudit()
    assert is_intact
    assert f"Last seal: 10:{entry(10).get().seal}" in printed


CHANGES = dict.fromkeys("key event person way token address cluster subject signature seal".split(), "other")
CHANGES |= {"at": LONG_AGO, "sealed_at": LONG_AGO, "details": {"after": ["off"]}}


@pytest.mark.slow_variants
@pytest.mark.parametrize("field", CHANGES)
def test_a_change_of_any_field_is_found(field):
    write(6)
    entry(5).update(**{field: CHANGES[field]})
    assert findings()[0].first == 5


def test_the_test_of_changes_knows_all_fields():
    assert {field.name for field in AuditEntry._meta.fields} == {*CHANGES, "id", "number"}


@pytest.mark.slow_variants
@pytest.mark.parametrize("number", range(1, 9))
def test_a_removed_entry_is_found_at_any_place(number):
    write(8)
    entry(number).delete()
    assert findings() == [SealFinding(SealFault.MISSING, number, number)]
    assert checkaudit() == (False, f"Entry {number}: Removed from the database.\nThe audit log is not intact.")


def test_a_removed_entry_is_found_if_the_others_are_renumbered():
    write(5)
    entry(3).delete()
    for number in (4, 5):
        entry(number).update(number=number - 1)
    AuditChain.objects.update(last_number=4)
    assert findings()[0] == SealFinding(SealFault.MISPLACED, 3, 4)


def insert(**fields):
    copy = entry(1).get()
    vars(copy).update({"id": None, "key": "f" * 32, "number": None, **fields})
    copy.save()
    return copy


@pytest.mark.slow_variants
@pytest.mark.parametrize("number", [-1, 0, 6, 99])
def test_an_inserted_entry_is_found_before_and_after_the_chain(number):
    write(5)
    insert(number=number)
    assert findings() == [SealFinding(SealFault.MISPLACED, number, number)]
    write(1)
    assert findings()
    assert not AuditEntry.objects.filter(number=None).exists()


def test_an_inserted_entry_is_found_inside_the_chain():
    write(5)
    AuditEntry.objects.filter(number__gte=3).update(number=F("number") + 100)
    AuditEntry.objects.filter(number__gte=100).update(number=F("number") - 99)
    insert(number=3)
    assert findings()[0] == SealFinding(SealFault.CHANGED, 3, 3)


def test_an_inserted_row_does_not_become_valid_by_being_sealed():
    write(2)
    row = insert(seal="", person="anna")
    assert findings() == [SealFinding(SealFault.FORGED_UNSEALED, row.pk, row.pk)]
    sealing.seal_all(timezone.now())
    assert findings() == [SealFinding(SealFault.CHANGED, 3, 3)]


def test_a_moved_end_is_found_also_after_further_entries():
    write(5)
    AuditEntry.objects.filter(number__gt=3).delete()
    AuditChain.objects.update(last_number=3, last_seal=entry(3).get().seal)
    assert findings() == [SealFinding(SealFault.FORGED_END, 3, 3)]
    write(1)
    assert [finding.kind for finding in findings()] == [SealFault.FORGED_END]


def test_a_moved_beginning_is_found():
    write(5)
    AuditChain.objects.update(deleted_number=2, deleted_seal=entry(2).get().seal)
    AuditEntry.objects.filter(number__lte=2).delete()
    assert findings() == [SealFinding(SealFault.FORGED_END, 2, 2)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("form", [formats.Format.SYSLOG, formats.Format.CEF, formats.Format.JSON])
def test_an_older_state_of_the_database_is_found_with_a_copy(tmp_path, form):
    write(3)
    older = sealing.chain()
    write(2)
    copy, seal = tmp_path / "copy.gz", f"5:{entry(5).get().seal}"
    sent = (formats.framed(row, form, "console") for row in entries.read(AuditEntry.objects.all()))
    copy.write_bytes(gzip.compress(b"\n".join([b"a line of another program", *sent])))
    assert "Seals compared with the copy: 5." in checkaudit("--copy", copy)[1]

    AuditEntry.objects.filter(number__gt=3).delete()
    older.save()
    assert checkaudit()[0]
    assert "Entries 4 to 5: Removed" in checkaudit("--copy", copy)[1]
    assert "Entry 5: Removed" in checkaudit("--seal", seal)[1]
    write(2)
    assert "Entries 4 to 5: The copy has another seal." in checkaudit("--copy", copy)[1]


@pytest.mark.slow_variants
@pytest.mark.parametrize("form", SAVED)
def test_a_copy_is_read_as_windows_saves_it(tmp_path, form):
    write(3)
    lines = (f"{formats.json_line(row)}\n" for row in entries.read(AuditEntry.objects.all()))
    (tmp_path / "copy").write_bytes(SAVED[form]("".join(lines)))
    assert "Seals compared with the copy: 3." in checkaudit("--copy", tmp_path / "copy")[1]


def test_a_copy_that_proves_nothing_is_an_error(tmp_path):
    (tmp_path / "other").write_text("no entries")
    assert "contains no entries" in checkaudit("--copy", tmp_path / "other")[1]
    assert "cannot be read" in checkaudit("--copy", tmp_path / "absent")[1]
    assert "is not a number and a seal" in checkaudit("--seal", "12")[1]


def test_an_entry_that_is_committed_late_is_sealed_after_those_with_higher_ids():
    record(AuditEvent.SIGNED_IN, None)
    late = AuditEntry.objects.get()
    AuditEntry.objects.all().delete()
    write(2)
    late.save()
    write(1)
    assert entry(3).get().pk == late.pk
    assert not findings()


def test_without_new_entries_sealing_is_one_query(django_assert_num_queries):
    write(1)
    with django_assert_num_queries(1):
        sealing.seal(timezone.now())


def test_old_entries_are_deleted_and_their_last_seal_is_kept():
    write(5, LONG_AGO)
    write(3, timezone.now() - timedelta(days=399))
    seal = entry(5).get().seal
    assert sealing.delete_old(timezone.now()) == 5
    assert sealing.delete_old(timezone.now()) == 0
    assert checkaudit("--seal", f"5:{seal}")[0]
    assert AuditEntry.objects.get(event=AuditEvent.ENTRIES_DELETED).details["last_seal"] == seal
    entry(6).delete()
    assert findings() == [SealFinding(SealFault.MISSING, 6, 6)]


def test_entries_of_a_lost_key_are_deleted_with_the_first_later_ones(settings):
    write(9, LONG_AGO)
    settings.AUDIT_KEYS = ["n" * 32]
    assert sealing.delete_old(timezone.now()) == 0
    write(1, LONG_AGO)
    assert sealing.delete_old(timezone.now()) == 11
    assert not findings()


def test_a_forged_age_does_not_make_the_console_delete_entries():
    write(5)
    AuditEntry.objects.update(at=LONG_AGO, sealed_at=LONG_AGO)
    assert sealing.delete_old(timezone.now()) == 0


def test_a_check_is_not_disturbed_by_new_and_deleted_entries():
    write(9, LONG_AGO)
    write(3)
    check = checking.Check()
    check.advance()
    sealing.delete_old(timezone.now())
    while check.advance():
        write(1)
    assert not check.inspection.findings


def test_a_new_key_continues_the_chain_and_a_missing_one_is_named(settings):
    write(3)
    settings.AUDIT_KEYS = ["n" * 32, *settings.AUDIT_KEYS]
    write(2)
    assert not findings()
    settings.AUDIT_KEYS = ["n" * 32]
    assert findings() == [SealFinding(SealFault.UNKNOWN_KEY, 1, 3)]


def test_all_computers_get_the_same_key_and_keep_it_when_the_secret_key_changes(tmp_path):
    first = keyfile.audit_keys("", tmp_path / "one", "secret")
    assert keyfile.audit_keys("", tmp_path / "two", "secret") == first
    assert keyfile.audit_keys("", tmp_path / "one", "new secret") == first
    assert keyfile.audit_keys("", tmp_path / "three", "new secret") != first
    assert (tmp_path / "one").stat().st_mode & 0o077 == 0
    with pytest.raises(SettingError, match="at least 32"):
        keyfile.audit_keys("short", tmp_path / "one", "secret")


@pytest.mark.slow
def test_the_log_is_intact_after_a_move_with_dumpdata(root, tmp_path):
    User.objects.get().groups.add(Group.objects.create(name="admins"))
    write(3)
    count, dump = AuditEntry.objects.count(), tmp_path / "console.json"
    call_command("dumpdata", "auth.user", "auth.group", "clusters", output=dump, verbosity=0)
    for model in (User, Group, AuditEntry, AuditChain):
        model.objects.all().delete()
    call_command("loaddata", dump, verbosity=0)
    assert (findings(), AuditEntry.objects.count()) == ([], count)


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_the_worker_checks_once_a_day_and_on_request():
    write(3)
    async_to_sync(worker.check_if_due)()
    assert (sealing.chain().checked_number, sealing.chain().findings) == (3, [])
    entry(2).delete()
    async_to_sync(worker.check_if_due)()
    assert not sealing.chain().findings
    worker.request_check()
    async_to_sync(worker.check_if_due)()
    assert checking.stored_findings(sealing.chain()) == [SealFinding(SealFault.MISSING, 2, 2)]
