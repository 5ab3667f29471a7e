"""Why a virtual machine is interrupted in the way that a confirmation shows."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences
from vms.words.sentences import offline_action

SENTENCES = Sentences(
    {
        "cause-offline-action": lazy("Offline action: %(action)s"),
        "cause-offline-action-unread": lazy("The offline action has not been read"),
        "cause-state-unread": lazy("The state of the machine has not been read"),
        "cause-guest-cannot-shut-down": lazy("The guest cannot be asked to shut down"),
        "cause-low-priority": lazy("Low priority: quick migration"),
        "cause-below-threshold": lazy("Priority below MoveTypeThreshold: quick migration"),
        "cause-default-is-quick": lazy("DefaultMoveType: quick migration"),
        "cause-default-move": lazy("DefaultMoveType: %(action)s"),
    },
    {("cause-offline-action", "action"): offline_action, ("cause-default-move", "action"): offline_action},
)
