"""Asks providers to revoke the refresh tokens that the console no longer needs (RFC 7009).

A provider may revoke all tokens of the person together with one. So a token waits while the person has a renewal.
"""

import logging
from datetime import datetime, timedelta

from django.db import transaction
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.domain.openid_claims import RENEW_EVERY, NotConfirmed, Problem
from clustermgr.accounts.models import OpenIdProvider, OpenIdRenewal, OpenIdRevocation
from clustermgr.accounts.services.openid import client, discovery, provider_secrets
from clusters.credentials import stored_secrets
from clusters.domain.times import pauses
from clusters.workers.claims import Claims

CLAIMS = Claims(OpenIdRevocation.objects.all(), marks=("tried_at",))
KEPT_FOR = timedelta(days=30)
MAX_PER_TURN = 20

log = logging.getLogger(__name__)


def revoke_due(now: datetime) -> None:
    """Try each token every 15 minutes. A provider that is down costs only one timeout in a turn."""
    due = OpenIdRevocation.objects.exclude(tried_at__range=pauses.begun(RENEW_EVERY, now))
    unreachable: set[str] = set()
    for row in due.order_by("pk")[:MAX_PER_TURN]:
        if not CLAIMS.take(row, tried_at=now):
            continue
        try:
            is_done = row.issuer not in unreachable and _revoke(row)
        except NotConfirmed as refusal:
            log.warning("a refresh token was not revoked at %s: %s", row.issuer, refusal)
            is_done = False
            if refusal.problem is Problem.UNREACHABLE:
                unreachable.add(row.issuer)
        if is_done or pauses.is_over(KEPT_FOR, row.created_at, now):
            with transaction.atomic():
                stored_secrets.delete(provider_secrets.revocation_name(row))
                row.delete()


@sensitive_variables()
def _revoke(row: OpenIdRevocation) -> bool:
    """Return whether nothing is left to do. Raises NotConfirmed."""
    about = discovery.metadata(row.issuer)
    if not about.revocation_url:
        return True
    # Not only the same client: Google revokes the tokens of all clients of a project together.
    if OpenIdRenewal.objects.filter(provider__issuer=row.issuer, account__identifier=row.subject).exists():
        return False
    token, secret = provider_secrets.read_given_up(row)
    if provider := OpenIdProvider.objects.filter(issuer=row.issuer, client_id=row.client_id).first():
        secret = provider_secrets.read(provider_secrets.client_name(provider)) or secret  # it may have been replaced
    client.revoke(about, row.client_id, secret, token)
    return True
