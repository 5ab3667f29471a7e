"""Records refused sign-ins and refused access, but only so many that strangers cannot fill the disk.

Each account has limits of its own, so that many attempts with other names do not hide an attack on it. Sign-ins,
changes and reading are counted apart, so that one kind cannot use up the entries of another.

What exceeds
a limit is counted, and the count becomes one entry after the hour.
"""

import logging
from collections.abc import Sequence
from datetime import datetime
from ipaddress import IPv4Address, ip_address, ip_network

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import F

from clusters.audit import entries, origin
from clusters.domain.audit.entry import AuditRecord
from clusters.domain.audit.events import AuditEvent, Way
from clusters.ledger.database.faults import ERRORS
from clusters.models import RefusalCount

STRANGERS = "strangers"
CHANGES = "(changes)"
SIGN_INS = "(sign-ins)"
READING = frozenset({"GET", "HEAD", "OPTIONS", "websocket"})
"""How the subject begins if a refused request would have changed nothing."""
PER_HOUR = {"sign-in": 30, "account": 60, CHANGES: 600, "address": 20, STRANGERS: 100}
"""The most entries: for the sign-ins with one name, one account, its changes, one address, and all strangers."""
NOT_ACCEPTED = "name or password not accepted"
IPV6_SITE_BITS = 64

log = logging.getLogger(__name__)


def record_refused_sign_in(name: str, reason: str = NOT_ACCEPTED) -> None:
    """Record the attempt. A name that no account has is left out, because people type passwords into that field."""
    add(entries.compose(AuditEvent.SIGN_IN_REFUSED, _existing_name(name), "", "", "", {"reason": reason}))


def add(entry: AuditRecord) -> None:
    """Store the refusal: in a request at its end, otherwise now."""
    pending = origin.current().refusals
    if pending is None:
        store([entry])
    else:
        pending.append(entry)


def store(refusals: Sequence[AuditRecord]) -> None:
    """Store the refusals of one request: of each kind, the first that says more than `NOT_ACCEPTED`."""
    chosen: dict[str, AuditRecord] = {}
    for entry in sorted(refusals, key=lambda entry: entry.details.get("reason") == NOT_ACCEPTED):
        chosen.setdefault(entry.event, entry)
    try:
        for entry in chosen.values():
            with transaction.atomic():
                if _is_within_limits(entry):
                    entries.store(entry)
    except ERRORS as error:  # the request is refused anyway
        # As text, so that the log does not merge this loss with the other messages about the outage.
        log.error("A refusal could not be stored in the audit log: %s", str(error))


def record_counts(now: datetime) -> None:
    """Record how many refusals of past hours have no entry, and delete their counters."""
    for row in RefusalCount.objects.exclude(hour=_hour(now)).order_by("pk"):
        with transaction.atomic():
            is_mine = RefusalCount.objects.filter(pk=row.pk).delete()[0]
            if is_mine and (count := row.count - _limit(row.source)) > 0:
                details = {"count": count, "hour": f"{row.hour:%Y-%m-%d %H:%M} UTC"}
                entries.store(entries.compose(AuditEvent.REFUSALS_COUNTED, "", "", row.source, "", details))


def _is_within_limits(entry: AuditRecord) -> bool:
    hour = _hour(entry.at)
    is_sign_in = entry.event == AuditEvent.SIGN_IN_REFUSED
    if entry.way == Way.COMMAND:  # whoever runs commands can fill the disk anyway
        return True
    if entry.person and is_sign_in:
        return _count(hour, f"sign-in {entry.person}")
    if entry.person:
        is_change = entry.subject.partition(" ")[0] not in READING
        return _count(hour, f"account {entry.person} {CHANGES}" if is_change else f"account {entry.person}")
    kind = f" {SIGN_INS}" if is_sign_in else ""
    address = f"address {_network(entry.address)}{kind}"
    everybody = f"{STRANGERS}{kind}"
    is_full = RefusalCount.objects.filter(hour=hour, source=everybody, count__gte=PER_HOUR[STRANGERS]).exists()
    # Then further addresses get no counters, which would fill the disk, too.
    return (is_full or _count(hour, address)) and _count(hour, everybody)


def _count(hour: datetime, source: str) -> bool:
    """Count a refusal, and return whether it is within the limit. The row stays locked until the commit."""
    key = {"hour": hour, "source": source[:200]}
    RefusalCount.objects.bulk_create([RefusalCount(**key)], ignore_conflicts=True)
    RefusalCount.objects.filter(**key).update(count=F("count") + 1)
    return not RefusalCount.objects.filter(**key, count__gt=_limit(source)).exists()


def _limit(source: str) -> int:
    return PER_HOUR[CHANGES if source.endswith(f" {CHANGES}") else source.partition(" ")[0]]


def _hour(at: datetime) -> datetime:
    return at.replace(minute=0, second=0, microsecond=0)


def _network(address: str) -> str:
    try:
        parsed = ip_address(address)
    except ValueError:
        return "unknown"
    if plain := parsed if isinstance(parsed, IPv4Address) else parsed.ipv4_mapped:
        return str(plain)
    return str(ip_network((parsed.packed, IPV6_SITE_BITS), strict=False))


def _existing_name(typed: str) -> str:
    name = typed.strip()
    if not name or not name.isprintable():
        return ""
    alike = list(User.objects.filter(username__iexact=name).values_list("username", flat=True))
    return name if name in alike else next(iter(alike), "")
