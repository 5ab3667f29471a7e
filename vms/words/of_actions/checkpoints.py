"""The texts of the actions for checkpoints."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText

TEXTS = {
    "create-checkpoint": ActionText(
        lazy("Create a checkpoint"),
        lazy("Create a checkpoint of %(what)s"),
        description=("Create a checkpoint of a virtual machine.", say("checkpoint-takes-space")),
    ),
    "apply-checkpoint": ActionText(
        lazy("Apply a checkpoint"),
        lazy("Apply a checkpoint of %(what)s"),
        button=lazy("Apply checkpoint"),
        description=(
            "Apply a checkpoint of a virtual machine.",
            "The current state is kept as a new checkpoint, unless `keep_as` is empty.",
            say("loses-connections"),
        ),
    ),
    "rename-checkpoint": ActionText(
        lazy("Rename a checkpoint"),
        lazy("Rename a checkpoint of %(what)s"),
        button=lazy("Rename checkpoint"),
        description=("Rename a checkpoint of a virtual machine.",),
    ),
    "delete-checkpoint": ActionText(
        lazy("Delete a checkpoint"),
        lazy("Delete a checkpoint of %(what)s"),
        button=lazy("Delete checkpoint"),
        description=("Delete a checkpoint of a virtual machine.", say("checkpoint-is-deleted")),
    ),
}
