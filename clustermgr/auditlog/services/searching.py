"""Finds entries of the audit log. Long searches read the table in parts, so that no query takes long."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from time import monotonic

from django.contrib.auth.models import User
from django.db.models import Max, Min, Q, QuerySet

from clusters.audit import entries
from clusters.domain.audit.entry import AuditRecord
from clusters.models import AuditEntry, Cluster

WINDOW = 100_000  # ids that one query reads
SEARCH_SECONDS = 2.0
EXPORT_BATCH = 2000
MAX_WORDS = 8
SEARCHED = ("subject", "person", "details", "address", "cluster", "token", "event")


@dataclass(frozen=True, slots=True)
class AuditFilter:
    """Conditions that an entry must all meet. Each word of `text` must be somewhere in it."""

    text: str = ""
    event: str = ""
    person: str = ""
    way: str = ""
    cluster: str = ""
    since: datetime | None = None
    until: datetime | None = None


@dataclass(frozen=True, slots=True)
class FoundEntries:
    """Entries, newest first. With `rest`, the search continues before that id."""

    entries: list[AuditRecord]
    rest: int | None


def matching(chosen: AuditFilter) -> QuerySet[AuditEntry]:
    """Return the entries that meet the conditions, in no order."""
    exact = {"event": chosen.event, "way": chosen.way, "cluster": chosen.cluster}
    conditions: dict[str, object] = {**exact, "at__gte": chosen.since, "at__lt": chosen.until}
    rows = AuditEntry.objects.filter(**{name: value for name, value in conditions.items() if value})
    if chosen.person:  # by exact names, which have an index
        names = User.objects.filter(username__iexact=chosen.person).values_list("username", flat=True)
        rows = rows.filter(person__in={chosen.person, chosen.person.lower(), *names})
    clusters = Cluster.objects.values_list("slug", "name")  # entries have only the slug
    for word in chosen.text.split()[:MAX_WORDS]:
        named = [slug for slug, name in clusters if word.casefold() in name.casefold()]
        rows = rows.filter(_containing(word) | Q(cluster__in=named))
    return rows


def find(chosen: AuditFilter, limit: int, before: int | None = None) -> FoundEntries:
    """Return the newest entries before that id. After `SEARCH_SECONDS`, return those that were found so far."""
    (first, last), rows, deadline = _ids(), matching(chosen).order_by("-pk"), monotonic() + SEARCH_SECONDS
    found: list[int] = []
    end = min(before or last + 1, last + 1)
    while end > first and len(found) <= limit:
        found += rows.filter(pk__lt=end, pk__gte=end - WINDOW).values_list("pk", flat=True)[: limit + 1 - len(found)]
        end -= WINDOW
        if monotonic() > deadline:
            break
    if len(found) > limit:
        rest = found[limit - 1]
    elif end > first:
        rest = end
    else:
        rest = None
    return FoundEntries(entries.read(AuditEntry.objects.filter(pk__in=found[:limit]).order_by("-pk")), rest)


def every(chosen: AuditFilter) -> Iterator[AuditRecord]:
    """Yield all entries that meet the conditions, oldest first. No query stays open between two of them."""
    (first, last), rows = _ids(), matching(chosen).order_by("pk")
    while first <= last:
        end = min(first + WINDOW, last)
        part = list(rows.filter(pk__range=(first, end)).values_list("pk", *entries.FIELDS)[:EXPORT_BATCH])
        yield from (AuditRecord(*values[1:]) for values in part)
        first = (part[-1][0] if len(part) == EXPORT_BATCH else end) + 1


def _ids() -> tuple[int, int]:
    # Two queries, because SQLite reads the whole table for both in one.
    first, last = (AuditEntry.objects.aggregate(id=end("pk"))["id"] for end in (Min, Max))
    return first or 1, last or 0


def _containing(word: str) -> Q:
    # SQLite ignores letter case only in ASCII, and stores other letters in JSON as escapes.
    forms = {word} if word.isascii() else {word, word.lower(), word.upper(), word.capitalize()}
    conditions = {(f"{field}__icontains", form) for field in SEARCHED for form in forms}
    conditions |= {("details__icontains", json.dumps(form)[1:-1]) for form in forms}
    found = Q(*sorted(conditions), _connector=Q.OR)
    return found | Q(number=int(word)) if word.isascii() and word.isdecimal() and len(word) < 19 else found
