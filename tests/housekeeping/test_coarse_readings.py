"""A coarse processor figure, or one that an earlier version stored for Windows, never makes a machine idle."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.contrib.auth.models import User
from django.db import IntegrityError, connection, transaction
from django.utils import timezone

from clustermgr.housekeeping.domain.findings import FindingKind
from clustermgr.housekeeping.services.survey import survey_for
from clusters.contract.backend import Reading
from clusters.domain.messages import say
from clusters.ledger.readings import weeks
from clusters.models import Cluster, Gauge, Sample
from tests.clusters.ledger.test_readings import ReadingRecorder
from tests.fixtures.ledger import after, books  # noqa: F401

EXACT = Reading(0, 1024)
COARSE = Reading(0, 1024, is_cpu_coarse=True)


def upgrade():
    migration = import_module("clusters.migrations.0107_coarse_processor_use")
    migration.mark_windows_readings(apps, SimpleNamespace(connection=connection))


def quarters(history):
    """Return the quarters of the first two hours with a processor figure, and those with a coarse one."""
    history.record_minutes(120, 123, web=EXACT)
    weeks.forget(history.cluster)
    use = weeks.last_weeks([history.cluster], after(60 * 123))[history.cluster].roles["web01"]
    return use.cpu_quarters, use.coarse_quarters


def test_one_coarse_reading_marks_its_quarter_of_an_hour(books):  # noqa: F811
    history = ReadingRecorder(books)
    history.record(after(0), n1=EXACT, web=EXACT)
    history.record(after(10), n1=EXACT, web=COARSE)
    history.record(after(60 * 14), n1=EXACT, web=COARSE)
    history.record_minutes(15, 32, n1=COARSE, web=EXACT)
    history.record(after(60 * 110), web=EXACT)
    history.record(after(60 * 110 + 10), web=COARSE)
    assert quarters(history) == (3, 2)


def test_the_minutes_and_quarters_before_an_upgrade_stay_coarse_in_the_week(books):  # noqa: F811
    Cluster.objects.update(backend="windows")
    history = ReadingRecorder(books)
    history.record_minutes(14, 18, web=EXACT)
    upgrade()
    history = ReadingRecorder(books)
    history.record_minutes(29, 32, web=EXACT)
    history.record(after(60 * 46), web=EXACT)
    history.record(after(60 * 110), web=EXACT)
    assert quarters(history) == (4, 2)
    assert history.recent(after(60 * 123)).latest == EXACT


def test_a_later_machine_does_not_inherit_coarse_quarters(untidy):
    Cluster.objects.update(backend="windows")
    upgrade()
    last = Sample.objects.order_by("at").last()
    Sample.objects.filter(pk=last.pk).update(coarse=b"\x08")  # only the first slot existed
    Gauge.objects.filter(key="idle").update(since=last.at)
    weeks.forget(untidy.pk)
    uses = weeks.last_weeks([untidy.pk], timezone.now())[untidy.pk].roles
    assert [(uses[role].cpu_quarters, uses[role].coarse_quarters) for role in ("big", "idle")] == [(672, 672), (8, 0)]


@pytest.mark.parametrize(("backend", "is_idle"), [("windows", False), ("pacemaker", True), ("simulator", True)])
def test_a_week_from_before_the_upgrade_proves_idleness_only_outside_windows(untidy, backend, is_idle):
    stored = list(Sample.objects.values_list("body", "summary"))
    Cluster.objects.update(backend=backend)
    upgrade()
    weeks.forget(untidy.pk)
    survey = survey_for(User.objects.create_superuser("root"))
    kinds = {found.waste.name: found.waste.kind for found in survey.found}
    assert (kinds["IDLE"] is FindingKind.IDLE) is is_idle
    assert (kinds["BIG"], kinds["SMALL"]) == (FindingKind.OVERSIZED, FindingKind.UNDERSIZED)
    assert ((untidy, say("housekeeping-processor-use-coarse", count=1)) in survey.gaps) is not is_idle
    assert list(Sample.objects.values_list("body", "summary")) == stored


def test_a_process_of_an_earlier_version_cannot_store_readings_without_the_mark(untidy):
    statement = """
        INSERT INTO clusters_sample (cluster_id, minute, at, body, rates, peaks, summary)
        SELECT cluster_id, minute, at, body, rates, peaks, summary FROM clusters_sample WHERE true
        ON CONFLICT (cluster_id, minute) DO UPDATE SET body = excluded.body
    """
    with pytest.raises(IntegrityError, match="coarse"), transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(statement)
