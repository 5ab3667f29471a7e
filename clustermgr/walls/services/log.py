"""Records who changed walls and screens in the history of the administration pages."""

from collections.abc import Iterable

from django.contrib.admin.models import ADDITION, CHANGE, DELETION, LogEntry
from django.contrib.auth.models import User

from clustermgr.walls.models import Screen, Wall

__all__ = ("ADDITION", "CHANGE", "DELETION", "record")


def record(by: User, subject: Wall | Screen, action: int, fields: Iterable[str] = ()) -> None:
    """Record the action of this user. Call it before a deletion, while the object still has its id."""
    LogEntry.objects.log_actions(by.pk, [subject], action, ", ".join(sorted(fields)), single_object=True)
