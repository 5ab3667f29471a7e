"""The texts of the actions that change the settings of virtual machines."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "configure-machine": ActionText(
        lazy("Settings"),
        lazy("Change the settings of %(what)s"),
        description=("Change the notes or the tags of a virtual machine.",),
        operation=OperationText(lazy("Change settings")),
    ),
    "set-offline-action": ActionText(
        lazy("Offline action"),
        lazy("Change the offline action of %(what)s"),
        description=("Change the offline action of a virtual machine.", say("offline-action-scope")),
    ),
    "set-machine": ActionText(
        lazy("Memory and processors"),
        lazy("Change memory and processors of %(what)s"),
        description=("Change the memory or the processors of a virtual machine.", say("no-refresh-needed")),
    ),
    "set-monitoring": ActionText(
        lazy("Configure monitoring"),
        lazy("Configure monitoring of %(what)s"),
        description=("Change how the cluster monitors a virtual machine.",),
    ),
    "refresh-configuration": ActionText(
        lazy("Refresh configuration"),
        lazy("Refresh the configuration of %(what)s"),
        description=(
            "Refresh the configuration of a virtual machine.",
            "The cluster takes over the settings that were changed outside it.",
        ),
    ),
    "repair-machine": ActionText(
        lazy("Repair"),
        lazy("Repair %(what)s"),
        description=(
            "Correct the definition of a virtual machine, such as its MAC addresses.",
            say("repair-needs-no-restart"),
        ),
    ),
    "reset-monitored": ActionText(
        lazy("Reset monitored state"),
        lazy("Reset the monitored state of %(what)s"),
        description=("Reset the monitored state of a virtual machine.", say("critical-mark-removed")),
    ),
    "change-outside": ActionText(
        lazy("Change settings outside"),
        lazy("Change settings of %(what)s outside"),
        description=("Change a simulated machine as Hyper-V Manager would.", say("changed-outside-cluster")),
        hint=lazy("as Hyper-V Manager would"),
        operation=OperationText(lazy("Change outside")),
    ),
}
