"""The texts of the actions of roles and their resources."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "start-role": ActionText(
        lazy("Start"), lazy("Start %(what)s"), description=("Start a role or a virtual machine.", say("role-starts"))
    ),
    "stop-role": ActionText(
        lazy("Stop role"),
        lazy("Stop %(what)s"),
        description=("Stop a role that is not a virtual machine.", say("role-stops"), say("clients-disconnected")),
        operation=OperationText(lazy("Take offline")),
    ),
    "move-role-best": ActionText(
        lazy("Move to the best node"),
        lazy("Move %(what)s to the best possible node"),
        description=(
            "Move a role to the best possible node.",
            say("role-offline-while-moving"),
            say("clients-disconnected"),
        ),
        operation=OperationText(lazy("Move")),
    ),
    "move-role": ActionText(
        lazy("Move"),
        lazy("Move %(what)s"),
        description=(
            "Move a role to a node that you choose.",
            say("role-offline-while-moving"),
            say("clients-disconnected"),
        ),
    ),
    "set-priority": ActionText(
        lazy("Change startup priority"),
        lazy("Change the startup priority of %(what)s"),
        description=("Change the startup priority of a role.", say("priority-orders-starts")),
        operation=OperationText(lazy("Change properties")),
    ),
    "set-preferred-owners": ActionText(
        lazy("Preferred owners"),
        lazy("Change the preferred owners of %(what)s"),
        description=("Change the preferred owners of a role.", say("preferred-is-not-possible")),
    ),
    "set-failover": ActionText(
        lazy("Failover and failback"),
        lazy("Change failover and failback of %(what)s"),
        description=(
            "Change how often a role fails over, and when it fails back.",
            say("failback-needs-preferred-owner"),
        ),
    ),
    "set-anti-affinity": ActionText(
        lazy("Anti-affinity"),
        lazy("Change the anti-affinity of %(what)s"),
        description=("Change the anti-affinity names of a role.", say("anti-affinity-preferred")),
    ),
    "bring-online": ActionText(
        lazy("Bring online"),
        lazy("Bring %(what)s online"),
        description=("Bring a resource online.", say("dependencies-start-first")),
    ),
    "take-offline": ActionText(
        lazy("Take offline"),
        lazy("Take %(what)s offline"),
        description=("Take a resource offline.", "Resources that depend on it also go offline."),
    ),
    "set-possible-owners": ActionText(
        lazy("Possible owners"),
        lazy("Change the possible owners of %(what)s"),
        description=(
            "Change the possible owners of a resource.",
            "Its role never runs on another node, even if all possible owners fail.",
        ),
        operation=OperationText(lazy("Change resource")),
    ),
    "set-policies": ActionText(
        lazy("Policies"),
        lazy("Change the policies of %(what)s"),
        description=("Change how the cluster checks and restarts a resource.",),
    ),
    "simulate-failure": ActionText(
        lazy("Simulate failure"),
        lazy("Simulate a failure of %(what)s"),
        description=("Simulate a failure of a resource.", say("failure-counts-as-real")),
    ),
}
