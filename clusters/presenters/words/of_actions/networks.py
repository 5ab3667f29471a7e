"""The texts of the actions of networks."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, FieldWords, OperationText
from clusters.presenters.words.command_fields import as_names
from clusters.presenters.words.questions import QUESTIONS

TEXTS = {
    "set-network": ActionText(
        lazy("Properties"),
        lazy("Change the use of %(what)s"),
        description=("Change what the cluster uses a network for.", say("unused-networks-without-traffic")),
        operation=OperationText(
            lazy("Change network"),
            {
                "name": FieldWords(lazy("Name")),
                "metric": FieldWords(
                    lazy("Metric"), lambda value, names: str(value) if str(value) != "0" else _("Automatic")
                ),
            },
        ),
    ),
    "set-migration-networks": ActionText(
        lazy("Live migration settings"),
        lazy("Choose the networks for live migration in %(what)s"),
        description=(
            "Choose the networks for live migration.",
            "A migration uses the first one that connects both nodes.",
        ),
        operation=OperationText(
            lazy("Change networks for live migration"), {"networks": FieldWords(QUESTIONS["networks"].label, as_names)}
        ),
    ),
}
