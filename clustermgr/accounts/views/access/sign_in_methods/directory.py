"""The line about the directory on the page Sign-in."""

from typing import Any

from django.utils import timezone

from clustermgr.accounts.services.directory import configuration, status
from clusters.views.frame import UserRequest


def context(request: UserRequest) -> dict[str, Any]:
    """Return the values for accounts/sign_in_methods/directory.html."""
    directory = configuration.current()
    return {"directory": directory, "directory_status": directory and status.of(directory, timezone.now())}
