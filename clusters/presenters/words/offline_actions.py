"""The offline action that an operation used."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.operations import UsedOfflineAction
from clusters.presenters.words.sentences import Sentences

LABELS: dict[str, Promise] = {
    UsedOfflineAction.SAVE: lazy("Save"),
    UsedOfflineAction.SHUT_DOWN: lazy("Shut down"),
    UsedOfflineAction.SHUT_DOWN_FORCED: lazy("Shut down (forced)"),
    UsedOfflineAction.TURN_OFF: lazy("Turn off"),
    UsedOfflineAction.NONE: lazy("not used, because the machine was not running"),
    UsedOfflineAction.UNKNOWN: lazy("unknown"),
}
DONE: dict[str, Promise] = {
    UsedOfflineAction.SAVE: lazy("Saved"),
    UsedOfflineAction.SHUT_DOWN: pgettext_lazy("state", "Shut down"),
    UsedOfflineAction.SHUT_DOWN_FORCED: pgettext_lazy("state", "Shut down (forced)"),
    UsedOfflineAction.TURN_OFF: pgettext_lazy("state", "Turned off"),
    UsedOfflineAction.UNKNOWN: lazy("Stopped by an unknown offline action"),
}


def offline_action_label(action: str) -> str:
    return str(LABELS.get(action, action))


def _done(action: str) -> str:
    return str(DONE.get(action, action))


SENTENCES = Sentences(
    {
        "stopped-and-started": lazy("%(action)s, then started on %(node)s."),
        "stopped-by-offline-action": lazy("%(action)s, and left offline."),
        "moved-while-off": lazy("Moved to %(node)s while it was off."),
        "moved-while-saved": lazy("Moved to %(node)s while it was saved."),
    },
    {("stopped-and-started", "action"): _done, ("stopped-by-offline-action", "action"): _done},
)
