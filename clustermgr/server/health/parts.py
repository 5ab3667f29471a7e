"""Checks the parts of the console: database, channel layer, libraries, clusters, alerts, sign-in, audit log."""

import asyncio
import logging
import secrets
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from asgiref.sync import async_to_sync
from channels.layers import get_channel_layer
from django.conf import settings
from django.contrib.sessions.models import Session
from django.db import connection, transaction
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.directory import configuration, status
from clustermgr.accounts.services.openid.faults import fault_of
from clustermgr.accounts.services.openid.sentences import SENTENCES
from clustermgr.alerts.models import AlertAddress
from clustermgr.alerts.services import outbox
from clustermgr.alerts.services.faults import receiver_faults
from clustermgr.auditlog.presenters.states import receiver_states, seal_state
from clustermgr.server.error_pages import database_fault
from clustermgr.server.health.libraries import limitations
from clusters.ledger import lease
from clusters.ledger.database.faults import ERRORS
from clusters.ledger.sources import MAIN, has_current_data
from clusters.models import Cluster, Source
from clusters.presenters.current_state import load_states_once
from clusters.presenters.lists.summary import summarize
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

RESPONSE_SECONDS = 2  # the longest that the page waits for the channel layer
TRIAL_BYTES = 256 * 1024  # more than an action writes: a full disk may still have room for a single row

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Part:
    """A part with its state. Each cluster with a fault is a part of its own."""

    icon: str
    name: str
    mark: StateMark
    text: str
    since: datetime | None = None
    href: str = ""
    checked_at: datetime | None = None  # only if the state is not that of this moment

    @property
    def has_fault(self) -> bool:
        return self.mark.tone in ("warn", "crit")


def check_parts() -> list[Part]:
    """Return all parts, in a fixed order."""
    clusters = load_states_once(Cluster.objects.filter(enabled=True).order_by("name", "pk"))
    return [_database(), _channel_layer(), *_libraries(), *_clusters(clusters), *_alerts(), *_sign_in(), *_audit_log()]


def silent_faults() -> dict[str, list[Part]]:
    """Return by kind the faults that no page or metric of a cluster shows. This neither writes nor connects."""
    kinds = {
        "alerts": _alerts(),
        "sign-in": _sign_in(),
        "audit-log": _audit_log(),
        "libraries": (part for part in _libraries() if part.mark.tone == "crit"),  # the others are only slower
    }
    return {kind: [part for part in parts if part.has_fault] for kind, parts in kinds.items()}


def _works() -> StateMark:
    return StateMark("good", "good", _("OK"))


def _fault() -> StateMark:
    return StateMark("crit", "crit", _("Fault"))


def _warning() -> StateMark:
    return StateMark("warn", "warn", _("Warning"))


def _database() -> Part:
    product = "PostgreSQL" if connection.vendor == "postgresql" else "SQLite"
    try:
        _write_and_delete()
    except ERRORS as error:
        log.error("The health page cannot write to the database: %s", error)
        return Part("database", _("Database"), _fault(), database_fault(error))
    text = _("The console can read and write its database (%(product)s).") % {"product": product}
    return Part("database", _("Database"), _works(), text)


def _write_and_delete() -> None:
    """Store data, as a session that has expired. In two transactions, because SQLite never writes what one undoes."""
    data = secrets.token_urlsafe(TRIAL_BYTES)  # random, because PostgreSQL compresses texts
    expired = datetime.fromtimestamp(0, UTC)
    with transaction.atomic():
        Session.objects.create(session_key=secrets.token_hex(16), session_data=data, expire_date=expired)
    with transaction.atomic():
        Session.objects.filter(expire_date=expired).delete()


def _channel_layer() -> Part:
    name = _("Messages between processes (Redis)")
    if not settings.REDIS_URL:
        text = _("REDIS_URL is not set. Only a console with several processes needs Redis.")
        return Part("transfer", name, StateMark("off", "calm", _("Not used")), text)
    if async_to_sync(_reaches_channel_layer)():
        return Part("transfer", name, _works(), _("Redis responds."))
    text = _("Redis does not respond. Pages show changes up to %(seconds)s seconds late.")
    return Part("transfer", name, _fault(), text % {"seconds": settings.HEARTBEAT_SECONDS})


async def _reaches_channel_layer() -> bool:
    layer = get_channel_layer()
    assert layer is not None
    try:
        async with asyncio.timeout(RESPONSE_SECONDS):
            await layer.group_send("health", {"type": "health"})  # no process receives this group
    except Exception as error:  # each channel layer raises its own exceptions
        log.warning("The health page cannot reach the channel layer (Redis): %r", error)
        return False
    return True


def _libraries() -> Iterator[Part]:
    """Return what works in the plain way or not at all."""
    if settings.PLAIN_WEB_SERVER:
        text = _("The web server uses standard Daphne, because CLUSTERMGR_PLAIN_WEB_SERVER is set.")
        yield Part("box", _("Web server"), StateMark("off", "calm", _("Standard Daphne")), text)
    for limitation in limitations(Cluster.objects.filter(enabled=True, backend="windows").exists()):
        yield Part("box", limitation.name, _fault() if limitation.is_fault else _warning(), limitation.text)


def _clusters(clusters: Sequence[Cluster]) -> Iterator[Part]:
    """Return each cluster that no process controls or that does not respond, then the number of the others."""
    now = timezone.now()
    working = 0
    controlled = lease.held(lease.clock())
    observed = {row.cluster_id: row for row in Source.objects.filter(name=MAIN)}
    for cluster in clusters:
        contact = summarize(cluster).contact
        source = observed.get(cluster.pk)
        # A lease alone does not prove that its process still observes the cluster: the data has to be current, too.
        is_observed = source is not None and (source.failing_since is not None or has_current_data(source, now))
        if cluster.pk not in controlled or not is_observed:
            text = _("No process of the console controls this cluster. Its data is not updated.")
            yield _cluster(cluster, _fault(), text, source.seen_at if source else None)
        elif contact.failing_since:
            yield _cluster(cluster, _fault() if contact.old else _warning(), contact.failure, contact.failing_since)
        else:
            working += 1
    if working or not clusters:
        text = ngettext("%(count)s cluster responds.", "%(count)s clusters respond.", working) % {"count": working}
        yield Part("server-2", _("Clusters"), _works(), text if clusters else _("There are no clusters."))


def _cluster(cluster: Cluster, mark: StateMark, text: str, since: datetime | None = None) -> Part:
    return Part("server-2", cluster.name, mark, text, since, reverse("connection", args=[cluster.slug]))


def _alerts() -> Iterator[Part]:
    """Return each receiver that alerts do not reach. Without receivers, there is nothing to check."""
    href = reverse("alerts")
    failing = list(receiver_faults())
    for fault in failing:
        name = _("Alerts to %(name)s") % {"name": fault.receiver.name}
        text = _("Alerts could not be delivered: %(reason)s") % {"reason": sentence(fault.error)}
        yield Part("bell", name, _fault(), text, fault.since, href)
    if failing or not AlertAddress.objects.exists():
        return
    text = _("All alerts were delivered.")
    if outbox.undelivered().exists():
        text = _("Alerts arrive again. Some earlier ones were not delivered.")
    yield Part("bell", _("Alerts"), _works(), text, href=href)


def _sign_in() -> Iterator[Part]:
    """Return each OpenID provider and the directory, if they fail."""
    name = _("Sign-in with %(name)s")
    ending = _("This fault ends with the next successful sign-in or test.")
    for provider in OpenIdProvider.objects.order_by("name", "pk"):
        if problem := fault_of(provider):
            text = f"{SENTENCES[problem]} {ending}"
            href = reverse("openid-provider", args=[provider.pk])
            yield Part("world", name % {"name": provider.name}, _fault(), text, provider.failing_since, href)
    directory = configuration.current()
    if directory and (text := status.of(directory, timezone.now()).text):
        yield Part("users", name % {"name": "LDAP"}, _fault(), text, href=reverse("directory"))


def _audit_log() -> Iterator[Part]:
    """Return the seal of the audit log, and each of its receivers."""
    now = timezone.now()
    href = reverse("audit-log")
    seal = seal_state(now)
    yield Part("shield-lock", _("Audit log"), seal.mark, seal.text, href=href, checked_at=seal.checked_at)
    for state in receiver_states(now):
        name = _("Audit log to %(name)s") % {"name": state.receiver.name}
        yield Part("transfer", name, state.mark, state.text, state.receiver.failing_since, href)
