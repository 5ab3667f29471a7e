"""The entries of the audit log."""

from datetime import datetime, timedelta
from typing import Annotated, Literal, cast

from django.http import HttpResponse
from django.utils import timezone
from ninja import Query
from pydantic import Field

from clustermgr.auditlog.domain.formats import fields_of
from clustermgr.auditlog.services import searching
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.filters import require_known
from clusters.api.reading.lists import Page, Paging, list_response, page_of, refuse_unknown_parameters
from clusters.api.routes import route
from clusters.api.schemas import Output
from clusters.audit import entries
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent, Way
from clusters.domain.messages import say
from clusters.domain.requests.scopes import Scope
from clusters.domain.times import pauses
from clusters.domain.times.periods import TimePeriod
from clusters.models import AuditEntry
from clusters.presenters.lists.conditions import Conditions, problem

SUBJECT = "api"
RECORDED_EVERY = timedelta(hours=1)


class AuditEntryData(Output):
    """A sealed entry of the audit log."""

    number: Annotated[int, Field(description="Its place in the chain. Numbers have no gaps.")]
    seal: str
    id: str
    at: datetime
    event: Annotated[str, Field(description="Such as `signed-in` or `rights-changed`. Later versions add events.")]
    person: Annotated[str, Field(description="Empty for the console itself, and for unknown people.")]
    way: Annotated[str, Field(description="`page`, `token`, `schedule`, `command` or `directory`.")]
    token: Annotated[str, Field(description="The name of the token, if one was used.")]
    address: str
    cluster: Annotated[str, Field(description="The id of the cluster, which may have been removed since.")]
    subject: str
    details: dict[str, str | int | bool | list[str] | None]


class AuditEntryList(Page):
    items: list[AuditEntryData]


class AuditQuery(Paging):
    order: Literal["newest", "oldest"] = Field("newest", description="With `oldest`, `after` is the last number read.")
    q: str = Field("", max_length=200, description="Words that the entry contains.")
    event: str = Field("", max_length=200)
    person: str = Field("", max_length=200)
    way: str = Field("", max_length=200)
    cluster: str = Field("", max_length=200, description="The id of a cluster.")
    since: str = Field("", max_length=40, description="The first day or minute, in UTC unless it has a time zone.")
    until: str = Field("", max_length=40, description="The last day or minute, such as `2026-12-31T13:00`.")


@route("GET", "audit", Scope.ADMIN, response=AuditEntryList, tag="Audit")
def list_audit_entries(request: ApiRequest, query: Query[AuditQuery]) -> HttpResponse:
    """List the sealed entries of the audit log."""
    refuse_unknown_parameters(request, query)
    is_rising = query.order == "oldest"
    rows = searching.matching(_filter(query)).filter(number__isnull=False)
    if query.after:
        if not (query.after.isascii() and query.after.isdecimal() and len(query.after) < 19):
            raise ApiProblem(422, say("not-a-value", value=query.after[:50]), field="after")
        rows = rows.filter(**{"number__gt" if is_rising else "number__lt": int(query.after)})
    _record_reading(request, query)
    read = entries.read(rows.order_by("number" if is_rising else "-number")[: query.limit + 1])
    found, after = page_of(read, query.limit, lambda entry: entry.number)
    return list_response((cast(AuditEntryData, fields_of(entry)) for entry in found), after)


def _record_reading(request: ApiRequest, query: AuditQuery) -> None:
    """Record it once an hour for each token and filter. Otherwise, a program that follows the log would fill it."""
    user = request.caller.user
    asked = query.model_dump(exclude={"after", "limit", "order"})
    values = [f"{name}: {text}" for name, text in asked.items() if text]
    own = AuditEntry.objects.filter(event=AuditEvent.AUDIT_EXPORTED, person=entries.name_of(user), subject=SUBJECT)
    recent = own.filter(token=entries.token_of(user), at__range=pauses.begun(RECORDED_EVERY, timezone.now()))
    if not recent.filter(details={"values": values}).exists():
        record(AuditEvent.AUDIT_EXPORTED, user, SUBJECT, values=values)


def _filter(query: AuditQuery) -> searching.AuditFilter:
    """Raises ApiProblem for a wrong condition."""
    event, way, cluster = (text.strip().lower() for text in (query.event, query.way, query.cluster))
    if event:
        require_known("event", {event}, [known.value for known in AuditEvent])
    if way:
        require_known("way", {way}, [known.value for known in Way])
    period = TimePeriod(since=query.since.strip(), until=query.until.strip())
    for field, part in (("since", TimePeriod(since=period.since)), ("until", period)):
        if text := problem(Conditions(part)):
            raise ApiProblem(422, say("api-invalid-value", field=field, text=text), field=field)
    return searching.AuditFilter(query.q, event, query.person.strip(), way, cluster, *period.bounds(timezone.now()))
