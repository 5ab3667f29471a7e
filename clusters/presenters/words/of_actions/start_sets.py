"""The texts of the actions for sets of start order."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "add-start-set": ActionText(
        lazy("New set for the start order"),
        lazy("New set for the start order of %(what)s"),
        description=("Create a set of roles for the start order.", say("start-sets-wait")),
        button=lazy("Create set"),
    ),
    "change-start-set": ActionText(
        lazy("Change"),
        lazy("Change the set %(what)s"),
        description=("Change a set of the start order.", say("start-sets-wait")),
        button=lazy("Save set"),
        operation=OperationText(lazy("Change start order")),
    ),
    "remove-start-set": ActionText(
        lazy("Remove"),
        lazy("Remove the set %(what)s"),
        description=("Remove a set from the start order.", say("roles-start-by-priority-only")),
        button=lazy("Remove set"),
        operation=OperationText(lazy("Remove set from the start order")),
    ),
}
