"""Makes signed entries, stores them and reads them."""

import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import fields, replace
from functools import cache
from getpass import getuser
from uuid import uuid4

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone

from clusters.audit import origin
from clusters.domain.audit.entry import AuditRecord, bounded, shortened
from clusters.domain.audit.events import AuditEvent, Way
from clusters.domain.audit.seals import Keys, content_parts
from clusters.models import AuditEntry

FIELDS = tuple(field.name for field in fields(AuditRecord))

_keys = cache(Keys)


def keys() -> Keys:
    """Return the keys of this console."""
    return _keys(tuple(settings.AUDIT_KEYS))


def name_of(user: origin.Person) -> str:
    """Return the user name, or "" if no user has signed in."""
    return user.get_username() if user else ""


def token_of(user: origin.Person) -> str:
    """Return the name of the token that `clusters.access.permissions` has attached to the user, or ""."""
    token = getattr(user, "_api_token", None)
    return str(token.name if token else getattr(user, "_token_name", ""))


def compose(
    event: AuditEvent, person: str, token: str, subject: str, cluster: str, details: Mapping[str, object]
) -> AuditRecord:
    """Return an entry of this moment, with the way and the address of the present work."""
    source = origin.current()
    now = timezone.now()
    more = dict(details)
    present = source.user()
    if name_of(present) == person:
        token = token or token_of(present)
    elif name_of(present):  # the address is that of this person, who has approved a request, for example
        more.setdefault("caused_by", name_of(present))
    if source.command:
        more |= {"command": source.command, "system_user": _system_user()}
    return AuditRecord(
        key=uuid4().hex,
        at=now.replace(microsecond=now.microsecond // 1000 * 1000),
        event=event.value,
        person=shortened(person, 255),
        way=(Way.TOKEN if token and source.way is Way.PAGE else source.way).value,
        token=shortened(token, 100),
        address=shortened(source.address, 64),
        cluster=shortened(cluster, 255),
        subject=shortened(subject, 255),
        details=bounded(more),
    )


def store(entry: AuditRecord) -> None:
    """Sign the entry, and store it in the present transaction."""
    signed = replace(entry, signature=keys().sign(content_parts(entry)))
    AuditEntry.objects.create(**{name: getattr(signed, name) for name in FIELDS})


def read(rows: QuerySet[AuditEntry]) -> list[AuditRecord]:
    """Return the rows as values."""
    return [AuditRecord(*values) for values in rows.values_list(*FIELDS)]


def _system_user() -> str:
    with suppress(KeyError, OSError):  # containers may run with a user id that has no name
        return os.environ.get("SUDO_USER") or getuser()
    return str(os.getuid())
