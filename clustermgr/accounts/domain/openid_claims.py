"""Decides what the claims of an OpenID provider mean. Their signature has been checked before."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum

Claims = Mapping[str, object]

CLOCK_SECONDS = 60  # the clocks of provider and console may differ by this much
RENEW_EVERY = timedelta(minutes=15)
RETRY_EVERY = timedelta(minutes=1)
MAX_UNCONFIRMED = timedelta(hours=12)  # access ends if the provider has not confirmed a person for this long
MAX_SUBJECT_LENGTH = 255
SIGN_OUT_EVENT = "http://schemas.openid.net/event/backchannel-logout"
# The values of `amr` (RFC 8176), by what they prove: knowledge, possession, a feature of the body
FACTORS = ({"pwd", "pin", "kba"}, {"otp", "hwk", "swk", "sms", "tel", "sc", "pop"}, {"fpt", "face", "iris", "retina"})


class Problem(StrEnum):
    """Why a provider did not confirm a person. The values are stored and written to the audit log."""

    UNREACHABLE = "unreachable"
    CERTIFICATE = "untrusted-certificate"
    BAD_RESPONSE = "unexpected-response"
    OTHER_ISSUER = "other-issuer"
    INSECURE = "insecure-address"
    CLIENT_REFUSED = "client-refused"
    SECRET_UNREADABLE = "secret-unreadable"  # noqa: S105 (no secret)
    GRANT_REFUSED = "grant-refused"
    DENIED = "denied-by-provider"
    EXPIRED = "attempt-expired"
    INVALID_TOKEN = "invalid-token"  # noqa: S105 (no secret)
    CLOCK = "clocks-differ"
    NO_GROUPS_CLAIM = "no-groups-claim"
    TOO_MANY_GROUPS = "too-many-groups"
    NO_MAPPED_GROUP = "no-mapped-group"
    EMAIL_IN_USE = "email-in-use"
    DISABLED = "account-disabled"
    OTHER_PERSON = "other-person"
    NOT_FRESH = "no-new-sign-in"
    NO_RENEWAL = "no-refresh-token"


ENDS_ACCESS = frozenset(
    {
        Problem.GRANT_REFUSED,
        Problem.NO_GROUPS_CLAIM,
        Problem.TOO_MANY_GROUPS,
        Problem.NO_MAPPED_GROUP,
    }
)
"""Answers about the person. All other problems say nothing about the person."""


class NotConfirmed(Exception):
    """The provider did not confirm a person. `detail` is technical text for administrators, without secrets."""

    def __init__(self, problem: Problem, detail: str = "") -> None:
        self.problem = problem
        self.detail = "".join(letter if letter.isprintable() else " " for letter in detail[:300])
        super().__init__(f"{problem}: {self.detail}" if detail else problem.value)


@dataclass(frozen=True, slots=True)
class ProviderPerson:
    """Who signed in. Only `subject` identifies the person."""

    subject: str
    name: str
    email: str
    is_email_verified: bool


def text_of(claims: Claims, name: str) -> str:
    """Return the claim if it is printable text, else ""."""
    value = claims.get(name)
    return value if isinstance(value, str) and value.isprintable() else ""


def seconds_of(claims: Claims, name: str) -> int | None:
    """Return the claim if it is a time."""
    value = claims.get(name)
    return int(value) if isinstance(value, int | float) and 1 < value < 2**40 else None


def person_of(claims: Claims) -> ProviderPerson:
    """Raises NotConfirmed."""
    subject = text_of(claims, "sub")
    email = text_of(claims, "email").strip()
    if not 0 < len(subject) <= MAX_SUBJECT_LENGTH:
        raise NotConfirmed(Problem.INVALID_TOKEN, "sub")
    name = text_of(claims, "preferred_username").strip() or email or text_of(claims, "name").strip() or subject
    return ProviderPerson(subject, name[:150], email if len(email) <= 254 else "", _is_email_verified(claims))


def groups_of(claims: Claims, name: str) -> tuple[str, ...]:
    """Return the values of the groups claim. Unknown groups are never taken for none. Raises NotConfirmed."""
    value = _nested(claims, name)
    if value is None and has_too_many_groups(claims, name):
        raise NotConfirmed(Problem.TOO_MANY_GROUPS)
    if name == "email" and not _is_email_verified(claims):
        raise NotConfirmed(Problem.NO_GROUPS_CLAIM, "email_verified")
    if not isinstance(value, str | list):
        raise NotConfirmed(Problem.NO_GROUPS_CLAIM, name)
    values = [value] if isinstance(value, str) else value
    return tuple(str(group) for group in values if type(group) in (str, int) and str(group).isprintable())


def lacks_groups(claims: Claims, name: str) -> bool:
    """Whether the groups are missing, and may be in the provider's information about the user."""
    return _nested(claims, name) is None and not has_too_many_groups(claims, name)


def has_too_many_groups(claims: Claims, name: str) -> bool:
    """Whether the provider refers to another service instead of listing the groups, as Entra ID does."""
    elsewhere = claims.get("_claim_names")
    return (isinstance(elsewhere, dict) and name in elsewhere) or (name == "groups" and bool(claims.get("hasgroups")))


def has_second_factor(claims: Claims) -> bool:
    """Whether the provider checked two factors. A code alone is only one."""
    listed = claims.get("amr")
    methods = {method for method in listed if isinstance(method, str)} if isinstance(listed, list) else set()
    return "mfa" in methods or sum(bool(methods & kind) for kind in FACTORS) > 1


def is_fresh(claims: Claims, since: int, now: int) -> bool:
    """Whether the person entered credentials at the provider between these times."""
    at = seconds_of(claims, "auth_time")
    return at is not None and since - CLOCK_SECONDS <= at <= now + CLOCK_SECONDS


def is_sign_out(claims: Claims) -> bool:
    """Whether these are the claims of a sign-out message, and not those of an ID token."""
    events = claims.get("events")
    is_event = isinstance(events, dict) and isinstance(events.get(SIGN_OUT_EVENT), dict)
    return is_event and "nonce" not in claims and bool(text_of(claims, "sub") or text_of(claims, "sid"))


def _is_email_verified(claims: Claims) -> bool:
    return claims.get("email_verified") in (True, "true")


def _nested(claims: Claims, name: str) -> object:
    """Return the claim with this name, or the one at a path such as realm_access.roles."""
    if name in claims:
        return claims[name]
    first, _dot, rest = name.partition(".")
    inner = claims.get(first)
    return _nested(inner, rest) if isinstance(inner, dict) else None
