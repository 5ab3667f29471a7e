"""The texts of the actions for Pacemaker's maintenance mode, fencing and failures."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "node-maintenance-on": ActionText(
        lazy("Turn on maintenance mode"),
        lazy("Turn on maintenance mode for %(what)s"),
        description=("Turn on Pacemaker's maintenance mode for a node.", say("node-not-monitored")),
        operation=OperationText(lazy("Maintenance mode")),
    ),
    "node-maintenance-off": ActionText(
        lazy("Turn off maintenance mode"),
        lazy("Turn off maintenance mode for %(what)s"),
        description=("Turn off Pacemaker's maintenance mode for a node.", say("node-roles-managed-again")),
    ),
    "cluster-maintenance-on": ActionText(
        lazy("Turn on maintenance mode for the cluster"),
        lazy("Turn on maintenance mode for %(what)s"),
        description=("Turn on Pacemaker's maintenance mode for the cluster.", say("cluster-not-monitored")),
        operation=OperationText(lazy("Maintenance mode for the cluster")),
    ),
    "cluster-maintenance-off": ActionText(
        lazy("Turn off maintenance mode for the cluster"),
        lazy("Turn off maintenance mode for %(what)s"),
        description=("Turn off Pacemaker's maintenance mode for the cluster.", say("all-roles-managed-again")),
    ),
    "unmanage": ActionText(
        lazy("Unmanage"),
        lazy("Unmanage %(what)s"),
        description=("Let Pacemaker stop managing a role.", say("role-not-managed")),
        hint=lazy("Pacemaker no longer starts, stops or monitors this role"),
        operation=OperationText(lazy("Manage or unmanage")),
    ),
    "manage": ActionText(
        lazy("Manage"),
        lazy("Manage %(what)s"),
        description=("Let Pacemaker start, stop and monitor a role again.",),
        hint=lazy("Pacemaker starts, stops and monitors this role again"),
    ),
    "fence": ActionText(
        lazy("Fence"),
        lazy("Fence %(what)s"),
        description=("Fence a node.", say("power-is-cut")),
        hint=lazy("Cuts the power of the node"),
    ),
    "confirm-off": ActionText(
        lazy("Confirm that the node is off"),
        lazy("Confirm that %(what)s is off"),
        description=("Confirm that a node is off.", say("roles-run-twice-unless-off"), say("roles-start-elsewhere")),
        hint=lazy("Only if you have turned off the node yourself"),
    ),
    "clean-up": ActionText(
        lazy("Clean up failures"),
        lazy("Clean up the failures of %(what)s"),
        description=("Clean up the failures of a role.", say("failures-are-cleared")),
        hint=lazy("Pacemaker forgets the failures and tries again"),
    ),
    "set-failures": ActionText(
        lazy("Failures"),
        lazy("Change the response to failures of %(what)s"),
        description=("Change after how many failures a role moves.", say("limits-on-one-node")),
    ),
    "set-resource-failures": ActionText(
        lazy("Failures"),
        lazy("Change the response to failures of %(what)s"),
        description=("Change after how many failures of a resource its role moves.", say("limits-on-one-node")),
    ),
    "set-apart-always": ActionText(
        lazy("Enforced anti-affinity"),
        lazy("Change the enforced anti-affinity of %(what)s"),
        description=(
            "Change the enforced anti-affinity names of a role.",
            say("anti-affinity-enforced"),
            say("roles-separated-immediately"),
        ),
    ),
}
