"""A start without the setting of a retention deletes nothing that the setting has kept."""

from dataclasses import replace
from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from clustermgr.auditlog.services import sealing
from clustermgr.server.upgrades import watch
from clustermgr.server.upgrades.stored_format import Difference
from clusters.ledger import retentions
from clusters.models import AuditEntry, Change, Retention, Transition
from clusters.operations import retention
from tests.auditlog.stored import write
from tests.fixtures.ledger import N1, NOON

DAY = timedelta(days=1)


@pytest.fixture
def start(db, settings, monkeypatch):
    def start(days):
        settings.HISTORY_DAYS = settings.AUDIT_DAYS = days
        watch.Watch(None)._look()

    monkeypatch.setattr(watch, "difference", Difference)
    return start


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("starts", "is_kept"),
    [([3650, None], True), ([3650, 500, None], False), ([None], False)],
)
def test_only_a_set_retention_shortens_the_stored_one(books, start, starts, is_kept):
    books.see(N1)
    books.see(replace(N1, name="renamed"))
    write(2)
    for days in starts:
        start(days)
    retention.delete_old_records(books.cluster.pk, NOON + 1000 * DAY)
    assert Change.objects.filter(kind="node").count() == (2 if is_kept else 1)
    assert (sealing.delete_old(timezone.now() + 1000 * DAY) == 0) is is_kept


@pytest.mark.django_db
def test_a_changed_row_does_not_shorten_a_retention_below_its_default():
    Retention.objects.bulk_create(Retention(name=name, days=1) for name in retentions.DEFAULT_DAYS)
    assert (retentions.history_days(), retentions.audit_days()) == (90, 400)


@pytest.mark.parametrize(
    ("age", "configured", "expected"), [(700, None, (700, 700)), (50, None, (90, 400)), (700, 3650, (3650, 3650))]
)
def test_the_upgrade_keeps_the_oldest_records(books, settings, age, configured, expected):
    books.see(N1)
    Change.objects.update(recorded_at=timezone.now() - 2000 * DAY)  # a first value proves no retention
    books.see(replace(N1, name="renamed"))
    write(1)
    oldest = timezone.now() - age * DAY
    Change.objects.filter(pk=Change.objects.latest("pk").pk).update(recorded_at=oldest)
    Transition.objects.update(recorded_at=oldest)
    AuditEntry.objects.update(sealed_at=oldest)
    settings.HISTORY_DAYS = settings.AUDIT_DAYS = configured
    import_module("clusters.migrations.0113_retentions").store_retentions(apps, None)
    settings.HISTORY_DAYS = settings.AUDIT_DAYS = None
    assert (retentions.history_days(), retentions.audit_days()) == expected


@pytest.mark.django_db
def test_a_set_retention_counts_before_it_is_stored_and_also_below_the_default(settings):
    settings.HISTORY_DAYS, settings.AUDIT_DAYS = 30, 3650
    assert (retentions.history_days(), retentions.audit_days()) == (30, 3650)


@pytest.mark.django_db
def test_a_start_stores_only_the_retentions_that_are_set(settings):
    Retention.objects.update_or_create(name="HISTORY_DAYS", defaults={"days": 3650})
    settings.HISTORY_DAYS, settings.AUDIT_DAYS = None, 500
    retentions.store()
    assert dict(Retention.objects.values_list("name", "days")) == {"HISTORY_DAYS": 3650, "AUDIT_DAYS": 500}
