"""Stores the end of a run together with its alert, so that the alert is sent once, and deletes old runs."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from functools import partial

from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.alerts.services.announcements import Words, tell_receivers
from clustermgr.rehearsals.domain.comparison import is_worse, last_known
from clustermgr.rehearsals.domain.results import Outcome, Report
from clustermgr.rehearsals.models import DrillRun, NightlyDrill
from clustermgr.rehearsals.services.incidents import worse_nights
from clustermgr.rehearsals.services.runs import (
    CANCELLED,
    accepted_of,
    announce_change,
    earlier_of,
    error_of,
    report_of,
    with_reports,
)
from clustermgr.rehearsals.words.outcomes import outcome_sentence
from clusters.audit import entries
from clusters.domain import codec
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import Message
from clusters.models import Cluster
from clusters.presenters.words.sentences import sentence

KEPT_RUNS = 30
MAX_SENTENCES = 5  # in an alert


def end(row: DrillRun, own: QuerySet[DrillRun], result: Report | Message, now: datetime) -> None:
    """Store the result, unless the run has left `own`: it was cancelled, or another process has taken it over."""
    with transaction.atomic():
        if not own.exists():  # the cluster may be gone
            return
        announce_change(row)
        if not own.update(ended_at=now):
            return
        if isinstance(result, Report):
            _store_report(row, result, now)
        else:
            _store_error(row, result, now)
        _record_end(row, result)
        _delete_old(row.cluster)


def _record_end(row: DrillRun, result: Report | Message) -> None:
    details: dict[str, object] = {"result": "failed"}
    if isinstance(result, Report):
        counts = Counter(str(outcome.verdict) for outcome in result.outcomes)
        details = {"result": "done", "values": [f"{verdict}: {count}" for verdict, count in sorted(counts.items())]}
    else:
        details["cause"] = result.code
    subject = f"rehearsals {row.pk}"
    entries.store(entries.compose(AuditEvent.RUN_ENDED, row.requested_by_name, "", subject, row.cluster.slug, details))


def _store_report(row: DrillRun, report: Report, now: datetime) -> None:
    base = _base(row.cluster)
    before = report_of(base) if base else None
    earlier = last_known(before.outcomes, earlier_of(base)) if base and before else {}
    DrillRun.objects.filter(pk=row.pk).update(
        progress=100, report=codec.encode(report), earlier=codec.encode(list(earlier.values())),
        earlier_at=base.ended_at if base and earlier else None,
    )  # fmt: skip
    accepted = accepted_of(row.cluster)
    if worse := [outcome for outcome in report.outcomes if is_worse(outcome, earlier, accepted)]:
        _alert(row, "rehearsal.worse", partial(_worse_words, row.cluster, worse), now)


def _store_error(row: DrillRun, error: Message, now: datetime) -> None:
    DrillRun.objects.filter(pk=row.pk).update(error=codec.encode(error))
    last = DrillRun.objects.filter(cluster=row.cluster, is_nightly=True, pk__lt=row.pk).first()
    if last is None or not last.error or error_of(last) == CANCELLED:
        _alert(row, "rehearsal.failed", partial(_failed_words, row.cluster, error), now)


def _base(cluster: Cluster) -> DrillRun | None:
    """Return the run that a new one is compared with. A night is preferred while nights are scheduled: otherwise a
    user's run during the day would keep the next night from sending its alert."""
    reports = with_reports(cluster)
    night = reports.filter(is_nightly=True).first() if NightlyDrill.objects.filter(cluster=cluster).exists() else None
    return night or reports.first()


def _alert(row: DrillRun, event: str, words: Words, now: datetime) -> None:
    if row.is_nightly:
        tell_receivers(event, words, reverse("rehearsals", args=[row.cluster.slug]), now, row.cluster)


def _worse_words(cluster: Cluster, worse: Sequence[Outcome]) -> tuple[str, str]:
    subject = _("%(cluster)s survives less than in the last rehearsal") % {"cluster": cluster.name}
    sentences = [outcome_sentence(outcome) for outcome in worse[:MAX_SENTENCES]]
    return subject, " ".join([*sentences, *(["…"] if len(worse) > MAX_SENTENCES else [])])


def _failed_words(cluster: Cluster, error: Message) -> tuple[str, str]:
    return _("The nightly rehearsals of %(cluster)s could not run") % {"cluster": cluster.name}, sentence(error)


def _delete_old(cluster: Cluster) -> None:
    runs = DrillRun.objects.filter(cluster=cluster)
    needed = (row.pk for row in (_base(cluster), with_reports(cluster).first(), *worse_nights(cluster.pk)) if row)
    runs.exclude(pk__in=[*runs.values_list("pk", flat=True)[:KEPT_RUNS], *needed]).delete()
