"""Says whether the console can still act in the name of the user of a patching run."""

from clustermgr.maintenance.models import PatchingRun
from clusters.access import permissions, signin
from clusters.access.permissions import User
from clusters.domain.messages import NOTHING, Message, say
from clusters.models import CompanyAccount

NOT_CONFIRMED = "patching-user-not-confirmed"


def may_continue(row: PatchingRun) -> bool:
    """Return whether the user in whose name operations are requested still exists and may operate the cluster."""
    return row.requested_by is not None and not permissions.refusal(row.requested_by, row.cluster)


def why_not(row: PatchingRun) -> Message:
    """Return why a run is paused whose user may not continue it."""
    return not_confirmed(row) or say("patching-needs-operator", user=row.requested_by_name)


def not_confirmed(row: PatchingRun) -> Message:
    """Return that an OpenID provider has ended the access of the run's user, or NOTHING."""
    user = row.requested_by
    if user is None or user.is_active:
        return NOTHING
    is_removed = CompanyAccount.objects.filter(user=user, disabled_by_removal=True).exists()
    provider = _provider_of(user) if is_removed else ""
    return say("patching-user-not-confirmed", user=user.get_username(), provider=provider) if provider else NOTHING


def warning(user: User) -> Message:
    """Return that a run of this user depends on a sign-in that can expire, or NOTHING."""
    provider = _provider_of(user)
    return say("patching-needs-sign-in", provider=provider) if provider else NOTHING


def _provider_of(user: User) -> str:
    """Return the name of the OpenID provider at which the user signs in, or ""."""
    source = CompanyAccount.objects.filter(user=user.pk).values_list("source", flat=True).first()
    return next(filter(None, (name_of(source) for name_of in signin.PROVIDER_NAMES)), "") if source else ""
