"""The client secrets of providers and the refresh tokens of their people."""

import json
from contextlib import suppress

from django.db import transaction
from django.utils import timezone
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.domain.openid_claims import MAX_SUBJECT_LENGTH, NotConfirmed, Problem
from clustermgr.accounts.models import OpenIdProvider, OpenIdRenewal, OpenIdRevocation
from clusters.credentials import keyring, stored_secrets
from clusters.models import CompanyAccount, Secret

REFRESH_PREFIX = "openid-refresh-"


def client_name(provider: OpenIdProvider) -> str:
    """Return the name of the client secret."""
    return f"openid-client-{provider.pk}"


def refresh_name(account: CompanyAccount) -> str:
    """Return the name of the refresh token."""
    return f"{REFRESH_PREFIX}{account.pk}"


def revocation_name(revocation: OpenIdRevocation) -> str:
    """Return the name of a refresh token that waits for its revocation."""
    return f"openid-revocation-{revocation.pk}"


def exists(name: str) -> bool:
    """Whether the secret is stored."""
    return Secret.objects.filter(name=name).exists()


def read(name: str) -> str:
    """Return the secret, or "". Raises NotConfirmed."""
    try:
        return stored_secrets.read(name)
    except keyring.UnreadableSecret as error:
        raise NotConfirmed(Problem.SECRET_UNREADABLE) from error


@sensitive_variables()
def save(name: str, secret: str) -> None:
    """Raises NotConfirmed."""
    try:
        stored_secrets.save(name, secret)
    except keyring.UnreadableSecret as error:
        raise NotConfirmed(Problem.SECRET_UNREADABLE) from error


@sensitive_variables()
def give_up(provider: OpenIdProvider, subject: str, token: str) -> None:
    """Keep a refresh token only to revoke it, with the client secret, because the provider may be deleted first."""
    if not token or not provider.offers_revocation:
        return
    with suppress(keyring.UnreadableSecret), transaction.atomic():  # without the key, the token is only forgotten
        names = {"issuer": provider.issuer, "client_id": provider.client_id, "subject": subject[:MAX_SUBJECT_LENGTH]}
        row = OpenIdRevocation.objects.create(**names, created_at=timezone.now())
        stored_secrets.save(revocation_name(row), json.dumps([token, stored_secrets.read(client_name(provider))]))


@sensitive_variables()
def read_given_up(revocation: OpenIdRevocation) -> tuple[str, str]:
    """Return the refresh token and the client secret. Raises NotConfirmed."""
    token, secret = json.loads(read(revocation_name(revocation)) or '["", ""]')
    return token, secret


@transaction.atomic
def give_up_stored(account: CompanyAccount) -> None:
    """Stop using the refresh token of this account, if it has one."""
    name = refresh_name(account)
    provider = next((own for own in OpenIdProvider.objects.all() if own.source == account.source), None)
    if provider:
        with suppress(keyring.UnreadableSecret):
            give_up(provider, account.identifier, stored_secrets.read(name))
    stored_secrets.delete(name)


def give_up_with_account(sender: object, instance: CompanyAccount, **also: object) -> None:
    """Receiver of `pre_delete`, which is also sent when the user is deleted."""
    give_up_stored(instance)


def delete_unused() -> None:
    """Give up the refresh tokens that are no longer renewed."""
    # Read first, because a sign-in stores its renewal before its token.
    stored = set(Secret.objects.filter(name__startswith=REFRESH_PREFIX).values_list("name", flat=True))
    used = {f"{REFRESH_PREFIX}{number}" for number in OpenIdRenewal.objects.values_list("account_id", flat=True)}
    for name in stored - used:
        if account := CompanyAccount.objects.filter(pk=int(name.removeprefix(REFRESH_PREFIX))).first():
            give_up_stored(account)
        else:
            stored_secrets.delete(name)
