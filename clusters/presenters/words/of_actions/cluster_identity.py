"""The texts of the actions for the cluster's name and core resources."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "rename-cluster": ActionText(
        lazy("Rename"),
        lazy("Rename %(what)s"),
        description=("Rename the cluster.", say("cluster-keeps-its-address")),
        operation=OperationText(lazy("Rename cluster")),
    ),
    "move-core": ActionText(
        lazy("Move core cluster resources"),
        lazy("Move the core resources of %(what)s"),
        description=("Move the core cluster resources to another node.", say("only-core-resources-move")),
        hint=lazy("The name and address of the cluster, and its witness"),
        button=lazy("Move core resources"),
    ),
}
