"""Reads from the database that a restore replaces what has happened since the backup."""

from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from allauth.mfa.models import Authenticator
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.db import DatabaseError
from django.db.models import QuerySet

from clustermgr.accounts.services.factors.stored import RECOVERY
from clustermgr.alerts.models import Silence
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule, ValidationRun
from clustermgr.walls.models import Screen
from clusters.domain.requests.approvals import Outcome
from clusters.models import ApiToken, Approval, Retention
from clusters.models.run import StoredRun

DECISION = ("outcome", "decided_by_name", "decided_at", "answer", "is_seen")
ACCOUNT = ("pk", "date_joined")
SILENCE = ("pk", "cluster_id", "node", "begins_at", "ends_at")


@dataclass(frozen=True, slots=True)
class Previous:
    """What the previous database knows. If it is gone or damaged, it knows nothing, and so confirms nothing.

    `tokens` and `screens` say when each has ended, or None. `recovery_codes` are the digests of the unused ones.
    `ended_runs` are by model, id and time of the request, because an id can be used again after a restore.
    """

    sessions: list[Session] = field(default_factory=list)
    tokens: dict[str, datetime | None] = field(default_factory=dict)
    screens: dict[str, datetime | None] = field(default_factory=dict)
    recovery_codes: frozenset[str] = frozenset()
    decisions: dict[str, dict[str, Any]] = field(default_factory=dict)
    ended_runs: dict[tuple[type[StoredRun], int, datetime], dict[str, Any]] = field(default_factory=dict)
    silences: frozenset[tuple[Any, ...]] = frozenset()
    accounts: frozenset[tuple[int, datetime]] = frozenset()
    retention_days: dict[str, int] = field(default_factory=dict)

    def without_access(self) -> Previous:
        """Return the same as if it confirmed no token, screen, recovery code or silence."""
        return replace(self, tokens={}, screens={}, recovery_codes=frozenset(), silences=frozenset())


def read(now: datetime) -> Previous:
    """Read each table by itself, and only the necessary columns: the database may be of another version."""
    codes = _rows(Authenticator.objects.filter(type=RECOVERY).values_list("data", flat=True))
    decided = _rows(Approval.objects.exclude(outcome=Outcome.WAITING).values("key", *DECISION))
    return Previous(
        sessions=_rows(Session.objects.filter(expire_date__gt=now)),
        tokens=dict(_rows(ApiToken.objects.values_list("key", "ended_at"))),
        screens=dict(_rows(Screen.objects.values_list("key_digest", "revoked_at"))),
        recovery_codes=frozenset(digest for data in codes for digest in data["digests"]),
        decisions={row["key"]: {name: row[name] for name in DECISION} for row in decided},
        ended_runs={
            (model, row["pk"], row["requested_at"]): {"run": row["run"], "ended_at": row["ended_at"]}
            for model in (PatchingRun, PatchingSchedule, ValidationRun)
            for row in _rows(model.objects.exclude(ended_at=None).values("pk", "requested_at", "run", "ended_at"))
        },
        silences=frozenset(_rows(Silence.objects.values_list(*SILENCE))),
        accounts=frozenset(_rows(User.objects.values_list(*ACCOUNT))),
        retention_days=dict(_rows(Retention.objects.values_list("name", "days"))),
    )


def _rows(query: QuerySet[Any, Any]) -> list[Any]:
    try:
        return list(query)
    except DatabaseError:
        return []


@dataclass(frozen=True, slots=True)
class Restore:
    """A restore whose backup is in place. With `ends_unconfirmed`, access ends unless the previous database has it."""

    previous: Previous
    now: datetime
    ends_unconfirmed: bool
