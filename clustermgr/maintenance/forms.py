"""The fields with which a patching run becomes a schedule."""

from collections.abc import Sequence

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.domain.patching.repetition import MAX_DAYS_LATER, Repetition, Weekday, WeekOfMonth
from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.schedule import MAX_NODE_MINUTES, MIN_NODE_MINUTES, PatchingRoutine
from clustermgr.maintenance.words.schedules import WEEKDAYS, WEEKS
from clusters.domain.state import State

REPEATED = "schedule"
"""The choice of these fields as the start of a run."""
SELECT = forms.Select({"class": "input"})
TIME = forms.TimeInput({"class": "input", "type": "time"})


IF_ALL_ARE_SELECTED = "include"
CHECK_BOXES = ("unattended", "fails_back", "sends_report", "live_migrates_all")


class ScheduleForm(forms.Form):
    use_required_attribute = False  # the fields are hidden for a single run

    weekday = forms.ChoiceField(
        label=lazy("Day"), choices=list(WEEKDAYS.items()), initial=Weekday.SATURDAY, widget=SELECT
    )
    week = forms.ChoiceField(
        label=lazy("Repetition"),
        choices=[(week, label) for week, (label, _with_day) in WEEKS.items()],
        initial=WeekOfMonth.SECOND,
        widget=SELECT,
    )
    days_later = forms.IntegerField(
        label=lazy("Days later"),
        required=False,
        initial=0,
        min_value=0,
        max_value=MAX_DAYS_LATER,
        widget=forms.TextInput({"class": "input", "inputmode": "numeric", "size": 4}),
    )
    opens = forms.TimeField(label=lazy("Window opens"), initial="22:00", widget=TIME)
    closes = forms.TimeField(label=lazy("Window closes"), initial="06:00", widget=TIME)
    node_minutes = forms.IntegerField(
        label=lazy("Minutes for each node"),
        min_value=MIN_NODE_MINUTES,
        max_value=MAX_NODE_MINUTES,
        widget=forms.TextInput({"class": "input", "inputmode": "numeric", "size": 4}),
    )
    later_nodes = forms.ChoiceField(
        label=lazy("Nodes that are added later"),
        required=False,
        choices=[(IF_ALL_ARE_SELECTED, lazy("Include if all are selected")), ("", lazy("Leave out"))],
        initial=IF_ALL_ARE_SELECTED,
        widget=SELECT,
    )

    def repetition(self) -> Repetition:
        entered = self.cleaned_data
        hours = f"{entered['opens']:%H:%M}", f"{entered['closes']:%H:%M}"
        return Repetition(WeekOfMonth(entered["week"]), Weekday(entered["weekday"]), *hours, entered["days_later"] or 0)

    def routine(self, run: Run, state: State) -> PatchingRoutine:
        entered = self.cleaned_data
        has_all = {work.node for work in run.nodes} >= {node.id for node in state.nodes()}
        return PatchingRoutine(
            run, self.repetition(), entered["node_minutes"], has_all and bool(entered["later_nodes"])
        )

    def error_text(self) -> str:
        return " ".join(f"{field.label}: {error}" for field in self for error in field.errors)


def entries_of(routine: PatchingRoutine, nodes: Sequence[str], reason: str) -> QueryDict:
    """Return what the page Patching posts for this schedule."""
    run, repetition = routine.run, routine.repetition
    entries = QueryDict(mutable=True)
    entries.update(
        {
            "delay": REPEATED,
            "reason": reason,
            "how": _how(run),
            "at_once": str(run.at_once),
            "return_minutes": str(run.return_minutes),
            "weekday": str(repetition.weekday),
            "week": str(repetition.week),
            "days_later": str(repetition.days_later),
            "opens": repetition.opens,
            "closes": repetition.closes,
            "node_minutes": str(routine.node_minutes),
            "later_nodes": IF_ALL_ARE_SELECTED if routine.includes_later_nodes else "",
        }
    )
    entries.update({name: "on" for name in CHECK_BOXES if getattr(run, name)})
    entries.setlist("node", list(nodes))
    entries.setlist("shut_down", [machine.role for machine in run.may_shut_down])
    return entries


def _how(run: Run) -> str:
    if run.runs_command:
        return "command"
    return "restart" if run.restarts else "wait"
