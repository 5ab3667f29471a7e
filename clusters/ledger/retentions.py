"""Says for how many days the history and the audit log are kept.

A setting decides, and is stored. A start without it uses the stored value, so that it deletes nothing sooner.
"""

from django.conf import settings

from clusters.models import Retention

DEFAULT_DAYS = {"HISTORY_DAYS": 90, "AUDIT_DAYS": 400}


def history_days() -> int:
    return _days("HISTORY_DAYS")


def audit_days() -> int:
    return _days("AUDIT_DAYS")


def store() -> None:
    """Store the retentions that are set for this process."""
    for name in DEFAULT_DAYS:
        if days := getattr(settings, name):
            Retention.objects.update_or_create(name=name, defaults={"days": days})


def _days(name: str) -> int:
    configured: int | None = getattr(settings, name)
    if configured:
        return configured
    stored = Retention.objects.filter(name=name).values_list("days", flat=True).first()
    # Never less than the default: whoever can write to the database must not make the console delete its audit log.
    return max(stored or 0, DEFAULT_DAYS[name])
