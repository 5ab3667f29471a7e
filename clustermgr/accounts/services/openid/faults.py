"""Stores why nobody can sign in at a provider. Renewals alone cannot say so, because they end with the last session."""

from collections.abc import Container, Iterator
from contextlib import contextmanager

from django.db.models import Value
from django.db.models.functions import Coalesce
from django.utils import timezone

from clustermgr.accounts.domain.openid_claims import NotConfirmed, Problem
from clustermgr.accounts.models import OpenIdProvider


@contextmanager
def recorded(provider: OpenIdProvider, ignored: Container[Problem] = ()) -> Iterator[None]:
    """Store a problem in the block as the fault of the provider, and raise it again."""
    try:
        yield
    except NotConfirmed as refusal:
        if refusal.problem not in ignored:
            since = Coalesce("failing_since", Value(timezone.now()))
            OpenIdProvider.objects.filter(pk=provider.pk).update(problem=refusal.problem, failing_since=since)
        raise


def clear(provider: OpenIdProvider) -> None:
    OpenIdProvider.objects.filter(pk=provider.pk).exclude(problem="").update(problem="", failing_since=None)


def fault_of(provider: OpenIdProvider) -> Problem | None:
    """Return the fault of a provider that is offered on the sign-in page."""
    if provider.is_enabled and provider.problem:
        return Problem(provider.problem)
    return None
