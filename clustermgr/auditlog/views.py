"""The page Audit log, its exports and its receivers. Only superusers can open them."""

from collections.abc import Iterable, Iterator
from itertools import islice
from urllib.parse import urlencode

from django.http import HttpResponse, HttpResponseBadRequest, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clustermgr.auditlog import forms
from clustermgr.auditlog.domain.formats import json_line
from clustermgr.auditlog.presenters import states
from clustermgr.auditlog.presenters.entries import audit_lines, present_entry
from clustermgr.auditlog.services import delivery, searching
from clustermgr.auditlog.words import EVENTS, WAYS
from clustermgr.auditlog.worker import sealing as worker
from clusters.audit.recording import record
from clusters.credentials.keyring import UnreadableSecret
from clusters.domain.audit.entry import AuditRecord
from clusters.domain.audit.events import AuditEvent
from clusters.domain.times.periods import TimePeriod
from clusters.ledger import retentions
from clusters.models import AuditReceiver, Cluster
from clusters.presenters.lists.conditions import Conditions, problem
from clusters.presenters.sheets.sheets import csv_text
from clusters.presenters.words.sentences import sentence
from clusters.views.access_frame import render_access_page
from clusters.views.confirmation_page import confirmed
from clusters.views.frame import UserRequest, context_of_all_clusters
from clusters.views.sheets import separator_of, streamed
from clusters.views.superusers import superusers_only

PAGE_SIZE = 100
PARAMETERS = ("q", "event", "person", "way", "cluster", "since", "until")

reads_audit_log = superusers_only(
    lazy("Only superusers can see the audit log"), lazy("Contact the console's administrator.")
)


@require_safe
@reads_audit_log
def page(request: UserRequest) -> HttpResponse:
    """Show the state of the log, and the entries that match the filter."""
    asked = _asked(request)
    now = timezone.now()
    text = request.GET.get("before", "")
    before = int(text) if text.isascii() and text.isdecimal() and len(text) < 19 else None
    wrong = _problem(asked)
    found = searching.FoundEntries([], None) if wrong else searching.find(_filter(asked), PAGE_SIZE, before)
    clusters = dict(Cluster.objects.values_list("slug", "name"))
    if "cluster" in asked:  # a removed cluster still has entries
        clusters.setdefault(asked["cluster"], asked["cluster"])
    _readable, frame = context_of_all_clusters(request)
    content = {
        "seal": states.seal_state(now),
        "receivers": states.receiver_states(now),
        "days": retentions.audit_days(),
        "asked": asked,
        "query": urlencode(asked),
        "problem": wrong,
        "events": sorted(((event.value, str(label)) for event, label in EVENTS.items()), key=lambda pair: pair[1]),
        "ways": [(way.value, label) for way, label in WAYS.items()],
        "clusters": list(clusters.items()),
        "rows": [present_entry(entry) for entry in found.entries],
        "rest": found.rest,
        "is_unfinished": found.rest is not None and len(found.entries) < PAGE_SIZE,
        "is_continued": before is not None,
    }
    return render_access_page(request, "auditlog/page.html", _("Audit log"), frame | content)


@require_safe
@reads_audit_log
def export(request: UserRequest, kind: str) -> HttpResponseBase:
    """Return all entries that match the filter, oldest first."""
    asked = _asked(request)
    if wrong := _problem(asked):  # an empty file would look like a result
        return HttpResponseBadRequest(wrong, content_type="text/plain; charset=utf-8")
    record(AuditEvent.AUDIT_EXPORTED, request.user, kind, values=[f"{name}: {text}" for name, text in asked.items()])
    entries = searching.every(_filter(asked))
    if kind == "csv":
        separator = separator_of(request)
        chunks = csv_text(audit_lines(entries), separator)
        content_type = "text/csv; charset=utf-8"
    else:
        chunks = _json_chunks(entries)
        content_type = "application/x-ndjson"
    disposition = f'attachment; filename="audit-log-{timezone.now():%Y-%m-%d}.{kind}"'
    return StreamingHttpResponse(streamed(chunks, "en"), content_type, headers={"Content-Disposition": disposition})


@require_POST
@reads_audit_log
def check(request: UserRequest) -> HttpResponse:
    """Request a check of all seals."""
    record(AuditEvent.CHECK_REQUESTED, request.user, "audit log")
    worker.request_check()
    return redirect("audit-log")


@sensitive_post_parameters("identity", "authorization")
@require_http_methods(["GET", "HEAD", "POST"])
@reads_audit_log
@confirmed(back="audit-log")
def receiver(request: UserRequest, number: int | None = None) -> HttpResponse:
    """Add, change or remove a receiver. After saving, a first delivery shows whether the settings work."""
    stored = None if number is None else get_object_or_404(AuditReceiver, pk=number)
    title = _("Change %(name)s") % {"name": stored.name} if stored else _("Add a receiver")
    if stored and "remove" in request.POST:
        with delivery.last_delivery(stored):
            forms.remove(stored)
        return redirect("audit-log")
    form = forms.ReceiverForm(request.POST if request.method == "POST" else None, stored)
    if form.is_valid():
        try:
            delivery.deliver(form.save())
            return redirect("audit-log")
        except UnreadableSecret as unreadable:
            form.add_error(None, sentence(unreadable.message))
    content = {"form": form, "formats": forms.FORMATS}
    return render_access_page(request, "auditlog/receiver.html", title, content, 422 if form.errors else 200)


@require_POST
@reads_audit_log
def send(request: UserRequest, number: int) -> HttpResponse:
    """Try a delivery now. The page then shows its result."""
    stored = get_object_or_404(AuditReceiver, pk=number)
    record(AuditEvent.DELIVERY_REQUESTED, request.user, stored.name, object="audit receiver")
    delivery.deliver(stored)
    return redirect("audit-log")


def _asked(request: UserRequest) -> dict[str, str]:
    return {name: text for name in PARAMETERS if (text := request.GET.get(name, "").strip()[:200])}


def _period(asked: dict[str, str]) -> TimePeriod:
    return TimePeriod(since=asked.get("since", ""), until=asked.get("until", ""))


def _problem(asked: dict[str, str]) -> str:
    return problem(Conditions(_period(asked)))


def _filter(asked: dict[str, str]) -> searching.AuditFilter:
    text, event, person, way, cluster = (asked.get(name, "") for name in PARAMETERS[:5])
    return searching.AuditFilter(text, event, person, way, cluster, *_period(asked).bounds(timezone.now()))


def _json_chunks(entries: Iterable[AuditRecord]) -> Iterator[str]:
    rest = iter(entries)
    while chunk := "".join(f"{json_line(entry)}\n" for entry in islice(rest, searching.EXPORT_BATCH)):
        yield chunk
