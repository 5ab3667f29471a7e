"""The words for the phases of a cluster that shuts down and starts."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext_lazy

from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.items import Node, Role
from clusters.presenters.words.durations import MINUTE, duration
from clusters.presenters.words.states import StateMark

MAX_NAMES = 4
WORDS: Mapping[PowerStage, Promise] = {
    PowerStage.STOPPING: pgettext_lazy("state", "Shutting down"),
    PowerStage.OFF: pgettext_lazy("state", "Shut down"),
    PowerStage.OFF_FROM_OUTSIDE: pgettext_lazy("state", "Shut down"),
    PowerStage.STARTING: pgettext_lazy("state", "Starting"),
    PowerStage.STARTED: pgettext_lazy("state", "Started"),
}


@dataclass(frozen=True, slots=True)
class Progress:
    """How far a shutdown or a start is: the `figure` "29 of 58", and the `label` "roles run"."""

    done: int
    total: int
    label: str

    @property
    def figure(self) -> str:
        return _("%(done)s of %(total)s") % {"done": self.done, "total": self.total}

    @property
    def text(self) -> str:
        return f"{self.figure} {self.label}"


def stage_mark(stage: PowerStage, tone: str) -> StateMark:
    return StateMark("moving" if stage is PowerStage.STARTING else "power", tone, str(WORDS[stage]))


def power_headline(stage: PowerStage, lost: int) -> str:
    """`lost` is the number of roles that did not come back."""
    if lost:
        text = ngettext("%(count)s role did not come back", "%(count)s roles did not come back", lost)
        return text % {"count": lost}
    return _("Shut down from outside") if stage is PowerStage.OFF_FROM_OUTSIDE else str(WORDS[stage])


def stop_progress(stopped: int, total: int) -> Progress:
    return Progress(stopped, total, ngettext("role has stopped", "roles have stopped", total))


def start_progress(back: int, total: int) -> Progress:
    return Progress(back, total, ngettext("role runs", "roles run", total))


def by_whom_wording(who: str, reason: str) -> str:
    """Return who began the phase, when and why, with placeholders. Masked walls leave `who` and `reason` empty."""
    if not who:
        return _("At %(time)s.")
    return _("By %(name)s at %(time)s: “%(reason)s”") if reason else _("By %(name)s at %(time)s.")


def roles_back(back: int, expected: int) -> str:
    """Return the result of a start; "" if no role was expected."""
    if back < expected:
        text = ngettext("%(back)s of %(count)s runs again.", "%(back)s of %(count)s run again.", back)
        return text % {"back": back, "count": expected}
    text = ngettext("%(count)s role runs again.", "All %(count)s roles run again.", expected)
    return text % {"count": expected} if expected else ""


def not_back(lost: Sequence[Role]) -> str:
    text = ngettext("%(names)s did not come back.", "%(names)s did not come back.", len(lost))
    return text % {"names": first_names(lost)}


def first_names(items: Sequence[Role | Node]) -> str:
    """Return "A, B and C", or the first names and how many others there are."""
    if len(items) > MAX_NAMES:
        names = [item.name for item in items[: MAX_NAMES - 1]]
        return _("%(names)s and %(count)s more") % {"names": ", ".join(names), "count": len(items) - len(names)}
    names = [item.name for item in items]
    if len(names) > 1:
        return _("%(names)s and %(last)s") % {"names": ", ".join(names[:-1]), "last": names[-1]}
    return "".join(names)


def rough_duration(span: timedelta) -> str:
    """Return whole minutes, or whole seconds below a minute."""
    seconds = span.total_seconds()
    return duration(round(seconds / MINUTE) * MINUTE if seconds >= MINUTE else max(round(seconds), 1))
