"""What a token may be used for. Its owner must have the permission, too."""

from collections.abc import Iterable
from enum import StrEnum


class Scope(StrEnum):
    """Each scope includes those before it."""

    READ = "read"
    ACT = "act"
    DESTROY = "destroy"  # what cannot be undone, also by the content of a request and the state
    ADMIN = "admin"  # what only superusers may do


def included(scopes: Iterable[str]) -> tuple[Scope, ...]:
    """Return these scopes and all that they include. Unknown ones, which a later version has stored, give nothing."""
    ordered = tuple(Scope)
    given = set(scopes)
    return ordered[: max((place + 1 for place, scope in enumerate(ordered) if scope in given), default=0)]
