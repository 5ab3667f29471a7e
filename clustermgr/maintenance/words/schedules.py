"""The texts of patching schedules and their maintenance windows."""

from django.utils.dates import WEEKDAYS as DAY_NAMES
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching.repetition import Repetition, Weekday, WeekOfMonth
from clusters.presenters.words.sentences import Sentences

WEEKDAYS = {day: DAY_NAMES[number] for number, day in enumerate(Weekday)}
WEEKS = {
    WeekOfMonth.EVERY: (lazy("Every week"), lazy("Every %(day)s")),
    WeekOfMonth.FIRST: (lazy("First of the month"), lazy("The first %(day)s of each month")),
    WeekOfMonth.SECOND: (lazy("Second of the month"), lazy("The second %(day)s of each month")),
    WeekOfMonth.THIRD: (lazy("Third of the month"), lazy("The third %(day)s of each month")),
    WeekOfMonth.FOURTH: (lazy("Fourth of the month"), lazy("The fourth %(day)s of each month")),
    WeekOfMonth.LAST: (lazy("Last of the month"), lazy("The last %(day)s of each month")),
}
"""As a choice, and with the day."""

SENTENCES = Sentences(
    {
        "schedule-needs-method": lazy(
            "A scheduled run cannot wait for your confirmation. Let the console patch or restart the nodes."
        ),
        "schedule-window-too-short": lazy("The maintenance window is too short. One node needs %(count)s minutes."),
        "schedule-needs-all-nodes": lazy("Only a schedule for all nodes can include nodes that are added later."),
        "schedule-changed": lazy("The schedule was changed or stopped meanwhile."),
        "schedule-window-missed": lazy("No run started in the maintenance window of %(day)s. %(why)s"),
        "schedule-clocks-changed": lazy("The change to or from daylight saving time made the window too short."),
        "schedule-not-controlled": lazy("The console was not running, or the cluster was disabled in it."),
        "schedule-run-incomplete": lazy(
            "Nodes that the last scheduled run did not patch: %(count)s. Its report says why."
        ),
        "schedule-does-more": lazy(
            "The next run will refuse steps that do more than was confirmed. %(why)s Remove the cause, or replace "
            "the schedule."
        ),
        "schedule-restored": lazy(
            "The schedule was restored from a backup. No run starts until an operator confirms it."
        ),
        "schedule-token-invalid": lazy(
            "The token %(name)s is no longer valid. No run starts until an operator confirms the schedule."
        ),
        "schedule-read-only": lazy("The console only reads this cluster. No run starts until it may change it again."),
        "schedule-needs-operator": lazy(
            "%(user)s may no longer operate this cluster. No run starts until an operator confirms the schedule."
        ),
        "schedule-needs-approval": lazy(
            "Patching now needs approval. No run starts until the schedule is confirmed and approved."
        ),
        "schedule-needs-second-person": lazy(
            "A schedule always needs the second person. In an emergency, start a single run."
        ),
        "window-too-short-for-node": lazy("The rest of the maintenance window was too short for %(node)s."),
        "window-node-paused": lazy(
            "%(node)s was already paused. A scheduled run does not restart or resume such a node."
        ),
    }
)


def repetition_text(repetition: Repetition, zone: str) -> str:
    """Return a text such as "Every Saturday, from 22:00 to 04:00 (Europe/Amsterdam)"."""
    days = str(WEEKS[repetition.week][1]) % {"day": WEEKDAYS[repetition.weekday]}
    if count := repetition.days_later:
        later = ngettext("%(days)s plus %(count)s day", "%(days)s plus %(count)s days", count)
        days = later % {"days": days, "count": count}
    text = _("%(days)s, from %(opens)s to %(closes)s (%(zone)s)")
    return text % {"days": days, "opens": repetition.opens, "closes": repetition.closes, "zone": zone}
