"""Sends an e-mail a week before a token expires, and deletes old tokens."""

import asyncio
import logging
from datetime import UTC, datetime, timedelta
from functools import partial

from django.conf import settings
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.alerts.services import outbox, transport
from clustermgr.alerts.services.transport import NotDelivered, Parcel
from clusters.access import programs, token_lists
from clusters.ledger import lease, retentions
from clusters.ledger.database.threads import in_database_thread
from clusters.models import ApiToken
from clusters.operations import retention
from clusters.presenters.words.sentences import sentence
from clusters.workers.claims import Claims
from clusters.workers.loop import repeat

FIRST_PAUSE_SECONDS = 60.0  # at its start, the console has more urgent work
INTERVAL_SECONDS = 3600.0
CLAIMS = Claims(ApiToken.objects.all(), marks=("reminded_at",))

log = logging.getLogger(__name__)


class TokenWorker:
    """The reminders of one process."""

    async def run(self) -> None:
        """Check the tokens every hour, until cancelled."""
        failure = "the expiry of tokens could not be checked"
        await repeat(self._step, seconds=INTERVAL_SECONDS, first_pause=FIRST_PAUSE_SECONDS, log=log, failure=failure)

    async def _step(self) -> None:
        await check_tokens(await in_database_thread(lease.clock))


async def check_tokens(now: datetime) -> None:
    """Send the reminders that are due, and delete old tokens. A reminder that was not delivered stays due."""
    for token, parcels in await in_database_thread(_due, now):
        is_mine = await in_database_thread(partial(CLAIMS.take, token, reminded_at=now))
        if is_mine and not await asyncio.to_thread(_send, token, parcels):
            await in_database_thread(partial(CLAIMS.store, token, reminded_at=None))
    await in_database_thread(_delete_old, now)


def _due(now: datetime) -> list[tuple[ApiToken, list[Parcel]]]:
    tokens = token_lists.expiring(now).filter(reminded_at=None).select_related("owner")
    return [(token, parcels) for token in tokens if (parcels := _parcels(token))]


def _send(token: ApiToken, parcels: list[Parcel]) -> bool:
    """Return whether at least one of the e-mails was delivered."""
    delivered = False
    for parcel in parcels:
        try:
            transport.send_mail(parcel)
            delivered = True
        except NotDelivered as failure:
            log.warning("the reminder of token %s was not delivered: %s", token.key, sentence(failure.message))
    return delivered


def _parcels(token: ApiToken) -> list[Parcel]:
    values = {
        "name": token.name,
        "owner": token.owner.get_username(),
        "at": f"{token.expires_at.astimezone(UTC):%Y-%m-%d %H:%M} UTC",
    }
    subject = _("The token %(name)s expires on %(at)s") % values
    lead = _("The token %(name)s of %(owner)s expires on %(at)s. Scripts that use it then lose their access.") % values
    text = f"{lead}\n\n{_('Renew or revoke tokens')}: {settings.CONSOLE_URL}{reverse('tokens')}\n"
    return [
        Parcel("mail", address, subject, text, id=f"token-{token.key}-{number}@{outbox.mail_domain()}")
        for number, address in enumerate(_recipients(token.owner))
    ]


def _recipients(owner: User) -> list[str]:
    """Return the e-mail address of the owner. For a program, also those of the superusers, who can renew its tokens."""
    superusers = User.objects.filter(is_superuser=True, is_active=True) if programs.is_program(owner) else ()
    return sorted({user.email for user in (owner, *superusers) if user.email})


def _delete_old(now: datetime) -> None:
    if retention.are_ages_right(now):
        token_lists.delete_expired(now - timedelta(days=retentions.history_days()))
