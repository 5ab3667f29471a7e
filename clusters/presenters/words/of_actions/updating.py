"""The texts of the actions for Cluster-Aware Updating."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "start-updating": ActionText(
        lazy("Start Cluster-Aware Updating"),
        lazy("Start Cluster-Aware Updating"),
        description=(
            "Start Cluster-Aware Updating.",
            say("updating-restarts-nodes"),
            say("updating-cannot-be-stopped"),
        ),
        operation=OperationText(lazy("Start Cluster-Aware Updating")),
    ),
}
