"""The words for the phases of a cluster that shuts down and starts."""

from collections.abc import Mapping

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext_lazy

from clusters.domain.incidents.conditions.power import PowerStage
from clusters.presenters.words.states import StateMark

WORDS: Mapping[PowerStage, Promise] = {
    PowerStage.STOPPING: pgettext_lazy("state", "Shutting down"),
    PowerStage.OFF: pgettext_lazy("state", "Shut down"),
    PowerStage.OFF_FROM_OUTSIDE: pgettext_lazy("state", "Shut down"),
    PowerStage.STARTING: pgettext_lazy("state", "Starting"),
    PowerStage.STARTED: pgettext_lazy("state", "Started"),
}


def stage_mark(stage: PowerStage, tone: str) -> StateMark:
    return StateMark("moving" if stage is PowerStage.STARTING else "maint", tone, str(WORDS[stage]))


def power_headline(stage: PowerStage, lost: int) -> str:
    """`lost` is the number of roles that did not come back."""
    if lost:
        text = ngettext("%(count)s role did not come back", "%(count)s roles did not come back", lost)
        return text % {"count": lost}
    return _("Shut down from outside") if stage is PowerStage.OFF_FROM_OUTSIDE else str(WORDS[stage])
