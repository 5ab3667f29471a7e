"""Reads from a backup, before anything is restored, which access it contains and which console made it."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime

from clustermgr.accounts.services.factors.stored import RECOVERY
from clusters.domain.audit.seals import ChainLink

Row = Mapping[str, str]
"""The values of a row as text. A column that is NULL is left out."""


@dataclass(frozen=True, slots=True)
class StoredAccess:
    """`counts` has the number of valid entries by their name. `accounts` are as in `Previous`."""

    counts: dict[str, int]
    accounts: frozenset[tuple[int, datetime]]
    last_audit_link: ChainLink

    def refusal(self) -> str:
        """Return why the backup is not restored without a decision about its access, or "" if it has none."""
        listed = ", ".join(f"{name}: {count}" for name, count in self.counts.items() if count)
        if not listed:
            return ""
        return (
            f"Nothing was changed. The backup contains access that may have been revoked or used since ({listed}), "
            "and no previous database says which. Add --end-access to end it all, or --keep-access if the console "
            "has not run since the backup."
        )


def read(rows: Callable[[str], list[Row]], now: datetime) -> StoredAccess:
    """`rows` returns the rows of a table. The backup may be of any earlier version."""
    tokens = [row for row in rows("clusters_apitoken") if "ended_at" not in row]
    screens = [row for row in rows("clusters_screen") if "revoked_at" not in row]
    codes = [json.loads(row["data"]) for row in rows("mfa_authenticator") if row["type"] == RECOVERY]
    counts = {
        "tokens": sum(_time(row["expires_at"]) > now for row in tokens),
        "wall displays": sum(_time(row["access_until"]) > now for row in screens),
        "recovery codes": sum(len(data["digests"]) for data in codes),
        "silences": sum(_time(row["ends_at"]) > now for row in rows("clusters_silence")),
    }
    accounts = frozenset((int(row["id"]), _time(row["date_joined"])) for row in rows("auth_user"))
    links = (ChainLink(int(row["last_number"]), row["last_seal"]) for row in rows("clusters_auditchain"))
    return StoredAccess(counts, accounts, next(links, ChainLink()))


def _time(text: str) -> datetime:
    time = datetime.fromisoformat(text)
    return time if time.tzinfo else time.replace(tzinfo=UTC)  # SQLite stores no zone
