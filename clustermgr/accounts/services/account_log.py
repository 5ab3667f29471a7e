"""Records who changed tokens and programs in the history of the administration pages."""

from django.contrib.admin.models import ADDITION, CHANGE, DELETION, LogEntry
from django.contrib.auth.models import User

from clusters.models import ApiToken, Program

__all__ = ("ADDITION", "CHANGE", "DELETION", "record")


def record(by: User, subject: ApiToken | Program, action: int, text: str = "") -> None:
    """Record the action of this user. Call it before a deletion, while the object still has its id."""
    LogEntry.objects.log_actions(by.pk, [subject], action, text, single_object=True)
