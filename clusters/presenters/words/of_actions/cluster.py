"""The texts of the actions of the cluster as a whole."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, FieldWords, OperationText
from clusters.presenters.words.command_fields import as_flag, as_names

TEXTS = {
    "add-node": ActionText(
        lazy("Add node"),
        lazy("Add a node to %(what)s"),
        description=("Add a server to the cluster as a node.",),
        operation=OperationText(
            lazy("Add node"),
            {
                "hardware": FieldWords(lazy("Hardware")),
                "site": FieldWords(lazy("Site")),
                "version": FieldWords(lazy("Version")),
                "without_networks": FieldWords(lazy("Not connected to"), as_names),
                "has_storage": FieldWords(lazy("Connected to the storage"), as_flag),
            },
        ),
    ),
    "set-witness": ActionText(
        lazy("Configure cluster quorum settings"),
        lazy("Configure the quorum of %(what)s"),
        description=("Change the witness of the quorum.", say("quorum-changes-while-running")),
        operation=OperationText(
            lazy("Change quorum settings"),
            {
                "account": FieldWords(lazy("Storage account")),
                "voters": FieldWords(lazy("Nodes with a vote"), as_names),
                "dynamic": FieldWords(lazy("Dynamic quorum"), as_flag),
                "disk_only": FieldWords(lazy("Only the disk decides"), as_flag),
            },
        ),
    ),
    "set-balancer": ActionText(
        lazy("Load balancing"),
        lazy("Change the load balancing of %(what)s"),
        description=("Change when the cluster balances its load.", say("balancer-migrates-live")),
        operation=OperationText(lazy("Change cluster")),
    ),
    "set-cluster": ActionText(
        lazy("Properties"),
        lazy("Change a property of %(what)s"),
        description=("Change a property of the cluster, such as SameSubnetDelay.", say("property-holds-for-all-nodes")),
    ),
    "start-cluster": ActionText(
        lazy("Start cluster"),
        lazy("Start %(what)s"),
        description=("Start the cluster.", say("roles-start-by-priority")),
    ),
    "stop-cluster": ActionText(
        lazy("Shut down cluster"),
        lazy("Shut down %(what)s"),
        description=("Shut down the cluster, with all its roles.", say("all-nodes-stop")),
        hint=lazy("Stops all roles on all nodes"),
    ),
    "set-clock": ActionText(
        lazy("Speed of the cluster clock"),
        description=("Change the speed of the simulated clock.", "The speed 0 pauses it."),
        operation=OperationText(lazy("Simulation speed")),
    ),
    "set-life": ActionText(
        lazy("Random events"),
        description=("Turn the random events of a simulated cluster on or off.",),
        operation=OperationText(lazy("Change random events")),
    ),
}
