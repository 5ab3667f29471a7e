"""The texts of the actions for Windows' validation report."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText

TEXTS = {
    "create-windows-report": ActionText(
        lazy("Create the report of Windows"),
        lazy("Let Windows validate %(what)s"),
        description=(
            "Let Windows validate the cluster.",
            say("report-interrupts-nothing"),
            say("report-is-on-validation-page"),
        ),
    ),
}
