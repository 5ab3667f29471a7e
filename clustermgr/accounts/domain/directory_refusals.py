"""Why a directory refuses a sign-in, and who may learn it."""

import re
from collections.abc import Mapping
from enum import StrEnum

DATA_CODE = re.compile(r"\bdata ([0-9a-f]{1,8})\b", re.IGNORECASE)  # a Windows error number, in hexadecimal


class Refusal(StrEnum):
    """The values are written to the audit log."""

    WRONG_PASSWORD = "wrong password"  # noqa: S105 (no password)
    UNKNOWN_PERSON = "the directory does not know the account"
    RESTRICTED = "the account may not sign in with a password, as members of Protected Users"
    HOURS = "outside the logon hours of the account"
    WORKSTATION = "the account may sign in only at certain computers"
    PASSWORD_EXPIRED = "the password has expired in the directory"  # noqa: S105 (no password)
    DISABLED = "the account is disabled or has expired in the directory"
    TOO_MANY_GROUPS = "the account is in too many groups"
    NO_LOGON_RIGHT = "the account may not sign in at the domain controller over the network"
    LOCKED = "the account is locked in the directory"
    OTHER = "the directory does not accept the password"


CODES: Mapping[str, Refusal] = {
    "525": Refusal.UNKNOWN_PERSON,
    "52e": Refusal.WRONG_PASSWORD,
    "52f": Refusal.RESTRICTED,
    "530": Refusal.HOURS,
    "531": Refusal.WORKSTATION,
    "532": Refusal.PASSWORD_EXPIRED,
    "533": Refusal.DISABLED,
    "568": Refusal.TOO_MANY_GROUPS,
    "569": Refusal.NO_LOGON_RIGHT,
    "701": Refusal.DISABLED,
    "773": Refusal.PASSWORD_EXPIRED,
    "775": Refusal.LOCKED,
}

AFTER_RIGHT_PASSWORD = frozenset({Refusal.HOURS, Refusal.WORKSTATION, Refusal.PASSWORD_EXPIRED})
"""What the sign-in page may say. A domain reports a locked or restricted account to anybody who types its name."""


def refusal_of(answer: str) -> tuple[Refusal, str]:
    """Return the cause in the answer of a server, and the code of Active Directory or ""."""
    code = found[1].lower() if (found := DATA_CODE.search(answer)) else ""
    return CODES.get(code, Refusal.OTHER), code
