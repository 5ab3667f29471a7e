"""The texts of the actions that move virtual machines."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "cancel-migration": ActionText(
        lazy("Cancel live migration"),
        lazy("Cancel the live migration of %(what)s"),
        description=("Cancel a live migration.", say("stays-where-it-runs")),
        button=lazy("Cancel migration"),
        keep=lazy("Keep migrating"),
    ),
    "live-migrate-best": ActionText(
        lazy("Live migrate to the best node"),
        lazy("Live migrate %(what)s to the best possible node"),
        description=("Live migrate a virtual machine to the best possible node.", say("keeps-running")),
        operation=OperationText(lazy("Live migration")),
    ),
    "live-migrate": ActionText(
        lazy("Live migration"),
        lazy("Live migrate %(what)s"),
        description=("Live migrate a virtual machine to a node that you choose.", say("keeps-running")),
        hint=lazy("Keeps it running. No interruption."),
    ),
    "quick-migrate-best": ActionText(
        lazy("Quick migrate to the best node"),
        lazy("Quick migrate %(what)s to the best possible node"),
        description=(
            "Quick migrate a virtual machine to the best possible node.",
            say("saved-and-restored"),
            say("loses-connections"),
        ),
        operation=OperationText(lazy("Quick migration")),
    ),
    "quick-migrate": ActionText(
        lazy("Quick migration"),
        lazy("Quick migrate %(what)s"),
        description=(
            "Quick migrate a virtual machine to a node that you choose.",
            say("saved-and-restored"),
            say("loses-connections"),
        ),
        hint=lazy("The machine is paused while it is saved and restored on another node."),
    ),
    "move-machine-best": ActionText(
        lazy("Move to the best node"),
        lazy("Move %(what)s to the best possible node"),
        description=(
            "Take a virtual machine offline, and move it to the best possible node.",
            say("loses-connections"),
        ),
    ),
    "move-machine": ActionText(
        lazy("Move"),
        lazy("Move %(what)s"),
        description=(
            "Take a virtual machine offline, and move it to a node that you choose.",
            say("loses-connections"),
        ),
        hint=lazy("Uses the offline action, and starts it on another node"),
    ),
}
