"""The result of the last validation, on the overview of a cluster."""

from datetime import datetime
from functools import lru_cache

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from clustermgr.maintenance.models import ValidationRun
from clustermgr.maintenance.presenters.validation.page import mark_of
from clustermgr.maintenance.services.validation import run_of
from clusters.models import Cluster
from clusters.models.query_internals import Prepared
from clusters.presenters.current_state import moment_of
from clusters.presenters.lists.facts import Fact
from clusters.presenters.page_urls import page_url


def _validations(cluster: int) -> QuerySet[ValidationRun]:
    return ValidationRun.objects.filter(cluster=cluster).defer("run")


_last_validation = Prepared(lambda cluster: _validations(cluster)[:1])


def validation_fact(cluster: Cluster) -> Fact:
    """Return the result of the newest validation report."""
    moment = moment_of(cluster)
    runs = _validations(cluster.pk).filter(requested_at__lt=moment.wall)[:1] if moment else _last_validation(cluster.pk)
    label = _("Validation")
    newest = next(iter(runs), None)
    if moment and newest and newest.ended_at and newest.ended_at >= moment.wall:
        newest.ended_at = None
    if newest is None:
        return Fact(label, _("Not validated yet"), page_url("validation", cluster.slug))
    word = _("In progress")
    if newest.ended_at:
        word = _result(cluster.pk, newest.pk, newest.seq, newest.requested_at, get_language())
    href = reverse("validation-report", args=[cluster.slug, newest.pk])
    return Fact(label, word, href, at=newest.ended_at or newest.requested_at, show="date")


@lru_cache(maxsize=500)
def _result(cluster: int, report: int, _seq: int, _requested_at: datetime, _language: str | None) -> str:
    """Return the result of an ended run. Its report is large, and the overview is updated often."""
    return mark_of(run_of(ValidationRun.objects.get(cluster=cluster, pk=report)), is_open=False).word
