"""The state of the directory, from the last check of its people."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.utils.translation import gettext as _

from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory.problems import explanation
from clusters.domain.times import pauses
from clusters.presenters.words.states import StateMark

OVERDUE = timedelta(minutes=5)


@dataclass(frozen=True, slots=True)
class Status:
    """The state, and what is wrong if anything is."""

    mark: StateMark
    text: str = ""


def of(directory: Directory, now: datetime) -> Status:
    """Return the state. Without a recent check it is unknown."""
    if directory.checked_at is None:
        return Status(StateMark("unknown", "unk", _("Not checked yet")))
    if pauses.is_over(OVERDUE, directory.checked_at, now):
        text = _(
            "The people of the directory have not been checked for more than 5 minutes. Check that a controller runs."
        )
        return Status(StateMark("unknown", "unk", _("Unknown")), text)
    if directory.problem:
        return Status(
            StateMark("crit", "crit", _("Check failed")), explanation(directory.problem, directory.problem_detail)
        )
    return Status(StateMark("running", "calm", _("Connected")))
