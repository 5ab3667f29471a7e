"""Renews the sign-ins at OpenID providers, and revokes the refresh tokens that are no longer needed."""

import logging

from django.utils import timezone

from clustermgr.accounts.domain.openid_claims import Problem
from clustermgr.accounts.services.openid import renewal, revocation
from clusters.ledger.database.threads import in_database_thread
from clusters.workers.loop import repeat

INTERVAL_SECONDS = 10.0

log = logging.getLogger(__name__)


class RenewalWorker:
    """The renewals of one process."""

    async def run(self) -> None:
        """Renew what is due, until cancelled."""
        failure = "sign-ins at OpenID providers could not be renewed"
        await repeat(_renew_due, seconds=INTERVAL_SECONDS, first_pause=INTERVAL_SECONDS, log=log, failure=failure)


class RevocationWorker:
    """The revocations of one process."""

    async def run(self) -> None:
        """Revoke what is due, until cancelled."""
        failure = "refresh tokens could not be revoked"
        await repeat(_revoke_due, seconds=INTERVAL_SECONDS, first_pause=INTERVAL_SECONDS, log=log, failure=failure)


async def _renew_due() -> None:
    outages: dict[int, Problem] = {}
    for row in await in_database_thread(renewal.due, timezone.now()):
        await in_database_thread(renewal.renew, row, timezone.now(), outages)


async def _revoke_due() -> None:
    await in_database_thread(revocation.revoke_due, timezone.now())
