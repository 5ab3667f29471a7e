"""The lines about the second factor and the sessions on the page Sign-in."""

from typing import Any

from clustermgr.accounts.services.factors import requirement
from clusters.views.frame import UserRequest


def context(request: UserRequest) -> dict[str, Any]:
    """Return the values for accounts/sign_in_methods/factor.html."""
    return {"factor_rule": requirement.rule().value}
