"""The client secrets of providers and the refresh tokens of their people."""

from django.views.decorators.debug import sensitive_variables

from clusters.connecting import keyring, stored_secrets
from clusters.domain.openid_claims import NotConfirmed, Problem
from clusters.models import CompanyAccount, OpenIdProvider, OpenIdRenewal, Secret

REFRESH_PREFIX = "openid-refresh-"


def client_name(provider: OpenIdProvider) -> str:
    """Return the name of the client secret."""
    return f"openid-client-{provider.pk}"


def refresh_name(account: CompanyAccount) -> str:
    """Return the name of the refresh token."""
    return f"{REFRESH_PREFIX}{account.pk}"


def exists(name: str) -> bool:
    """Whether the secret is stored."""
    return Secret.objects.filter(name=name).exists()


def read(name: str) -> str:
    """Return the secret, or "". Raises NotConfirmed."""
    try:
        return stored_secrets.read(name)
    except keyring.Unreadable as error:
        raise NotConfirmed(Problem.SECRET_UNREADABLE) from error


@sensitive_variables()
def save(name: str, secret: str) -> None:
    """Raises NotConfirmed."""
    try:
        stored_secrets.save(name, secret)
    except keyring.Unreadable as error:
        raise NotConfirmed(Problem.SECRET_UNREADABLE) from error


def delete_unused() -> None:
    """Delete the refresh tokens that are no longer renewed, such as those of deleted users."""
    # Read first, because a sign-in stores its renewal before its token.
    stored = set(Secret.objects.filter(name__startswith=REFRESH_PREFIX).values_list("name", flat=True))
    used = {f"{REFRESH_PREFIX}{number}" for number in OpenIdRenewal.objects.values_list("account_id", flat=True)}
    for name in stored - used:
        stored_secrets.delete(name)
