"""The text for the account that requested an operation or started a run."""

from django.utils.translation import gettext as _

from clusters.models import Operation
from clusters.models.run import StoredRun


def requester(work: Operation | StoredRun) -> str:
    """Return the name of the user or program, with that of the token if the request came through the API."""
    return with_token(work.requested_by_name, work.token_name)


def with_token(account: str, token: str) -> str:
    """Return the name of an account, with that of the token if there is one."""
    return _("%(account)s (token %(token)s)") % {"account": account, "token": token} if token else account
