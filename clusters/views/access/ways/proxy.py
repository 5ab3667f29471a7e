"""The lines about sign-in by a proxy on the page Sign-in."""

from typing import Any

from clusters.views.frame import UserRequest


def context(request: UserRequest) -> dict[str, Any]:
    """Return the values for access/ways/proxy.html."""
    return {}
